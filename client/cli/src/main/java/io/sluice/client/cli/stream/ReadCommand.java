package io.sluice.client.cli.stream;

import io.sluice.client.StartPosition;
import io.sluice.client.StreamClient;
import io.sluice.client.StreamReader;
import io.sluice.client.StreamRecord;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.Spans;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sluice stream get} and {@code tail}. */
@Command(
        name = "get",
        mixinStandardHelpOptions = true,
        description = {
            "Prints the records of a stream, each key in order, up to the newest.",
            "With -o json, prints one object per line. Data that is not UTF-8 is shown in base64."
        })
public class ReadCommand implements Callable<Integer> {
    public static final String POSITIONS = "oldest, latest, an age such as 10m, or a time such as 2027-01-31T08:00:00Z";

    private static final int RECORDS_MAX = 10_000;
    private static final long POLL_MILLIS = 200;
    private static final Duration WAIT = Duration.ofSeconds(10);

    @Mixin
    private Cluster cluster;

    @Parameters(index = "0", paramLabel = "STREAM", description = "Name of the stream.")
    private String stream;

    @Option(names = "--shard", paramLabel = "ID", description = "Read only this shard.")
    private String shard = "";

    @Option(
            names = "--from",
            paramLabel = "POSITION",
            description =
                    "oldest (for get), latest (for tail), an age such as 10m, a time such as 2027-01-31T08:00:00Z,"
                            + " or with --shard at:SEQUENCE or after:SEQUENCE.")
    String from = "oldest";

    @Option(names = "--max", paramLabel = "N", description = "Stop after this many records.")
    private long remaining = Long.MAX_VALUE;

    @Option(names = "--follow", description = "Wait for new records until interrupted.")
    boolean follow;

    @Command(name = "tail", mixinStandardHelpOptions = true, description = "Prints new records until interrupted.")
    static final class Tail extends ReadCommand {
        Tail() {
            from = "latest";
            follow = true;
        }
    }

    @Override
    public Integer call() throws InterruptedException {
        StartPosition position = position(from, shard);
        return cluster.run((client, out) -> {
            IntFunction<List<StreamRecord>> reader = reader(client.streams(), position);
            while (remaining > 0) {
                List<StreamRecord> records = reader.apply((int) Math.min(remaining, RECORDS_MAX));
                records.forEach(record -> print(record, out));
                remaining -= records.size();
                if (records.isEmpty()) {
                    if (!follow) {
                        return;
                    }
                    TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
                }
            }
        });
    }

    private IntFunction<List<StreamRecord>> reader(StreamClient streams, StartPosition position) {
        if (!shard.isEmpty()) {
            return streams.read(stream, shard, position)::poll;
        }
        StreamReader all = streams.read(stream, position);
        return follow ? recordsMax -> all.poll(recordsMax, WAIT) : all::poll;
    }

    public static StartPosition position(String from, String shard) {
        if (from.matches("(at|after):.*")) {
            if (shard.isEmpty()) {
                throw new IllegalArgumentException("a sequence number requires --shard");
            }
            String sequenceNumber = from.substring(from.indexOf(':') + 1);
            return from.startsWith("at:") ? StartPosition.at(sequenceNumber) : StartPosition.after(sequenceNumber);
        }
        try {
            return switch (from) {
                case "oldest" -> StartPosition.oldest();
                case "latest" -> StartPosition.latest();
                default ->
                    StartPosition.at(
                            from.matches("[0-9]+[smhd]")
                                    ? Instant.now().minus(Spans.parse(from))
                                    : Instant.parse(from));
            };
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(
                    "a position is oldest, latest, an age, a time or a sequence, not " + from, e);
        }
    }

    static void print(StreamRecord record, Output out) {
        String text = record.text();
        boolean isText = Arrays.equals(text.getBytes(StandardCharsets.UTF_8), record.bytes());
        String data = isText ? text : Base64.getEncoder().encodeToString(record.bytes());
        Map<String, Object> fields = Fields.of(
                "shard", record.id().shardId(), "sequence_number", record.id().sequenceNumber());
        fields.put("arrival", record.arrival().toString());
        fields.put("key", record.partitionKey());
        fields.put(isText ? "data" : "data_base64", data);
        if (out.json()) {
            out.object(fields);
        } else {
            out.line(isText ? data : "base64:" + data);
        }
    }
}
