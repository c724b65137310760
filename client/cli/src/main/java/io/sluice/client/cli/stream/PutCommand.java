package io.sluice.client.cli.stream;

import io.sluice.client.OutgoingRecord;
import io.sluice.client.RecordId;
import io.sluice.client.SluiceClient;
import io.sluice.client.cli.saved.SavedLines;
import io.sluice.client.cli.saved.SavedStreamRecord;
import io.sluice.client.cli.support.BodyText;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.InputBatches;
import io.sluice.client.cli.support.Output;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sluice stream put}. */
@Command(
        name = "put",
        mixinStandardHelpOptions = true,
        description = {
            "Puts each DATA as a record, or else each line of stdin that is not blank.",
            "With -o json, prints one line with the shard and sequence number of each record."
        })
final class PutCommand implements Callable<Integer> {
    private static final int BATCH_MAX = 500;
    private static final int BATCH_BYTES_MAX = 1 << 20;

    @Mixin
    private Cluster cluster;

    @Parameters(index = "0", paramLabel = "STREAM", description = "Name of the stream.")
    private String stream;

    @Parameters(index = "1..*", arity = "0..*", paramLabel = "DATA", description = "Text in UTF-8. " + BodyText.HELP)
    private List<String> texts = new ArrayList<>();

    @Option(
            names = "--key",
            paramLabel = "KEY",
            description = "Partition key; records with one key keep their order (default: a random key for each).")
    private @Nullable String key;

    @Option(names = "--base64", description = "The input is binary data in base64.")
    private boolean base64;

    @Option(
            names = "--records",
            description = "The input is what 'stream get -o json' writes; each record keeps its key and its data.")
    private boolean saved;

    private long read;

    @Override
    public Integer call() throws IOException {
        if (saved && (key != null || base64)) {
            throw new IllegalArgumentException("--records excludes --key and --base64");
        }
        return cluster.run((client, out) -> {
            long count = new InputBatches(BATCH_MAX, BATCH_BYTES_MAX, batch -> put(client, out, batch))
                    .sendAll(texts, cluster.err());
            if (!out.json()) {
                out.text(count + " put");
            }
        });
    }

    private void put(SluiceClient client, Output out, List<String> batch) {
        List<OutgoingRecord> records = batch.stream().map(this::toRecord).toList();
        for (RecordId id : client.streams().putAll(stream, records)) {
            out.print(() -> Fields.of("shard", id.shardId(), "sequence_number", id.sequenceNumber()), () -> "");
        }
    }

    private OutgoingRecord toRecord(String text) {
        read++;
        if (saved) {
            try {
                return SavedStreamRecord.parse(text);
            } catch (IllegalArgumentException e) {
                throw new CommandFailure(ExitCode.ERROR, "record " + read + " of the input: " + e.getMessage());
            }
        }
        if (read == 1 && SavedLines.isStreamRecord(text)) {
            cluster.err()
                    .println("sluice: this looks like saved records, and each is put with all its JSON as the data;"
                            + " to get them back as they were, add --records");
        }
        String partitionKey = key == null ? UUID.randomUUID().toString() : key;
        return base64
                ? OutgoingRecord.of(partitionKey, Base64.getDecoder().decode(text.replaceAll("\\s", "")))
                : OutgoingRecord.of(partitionKey, text);
    }
}
