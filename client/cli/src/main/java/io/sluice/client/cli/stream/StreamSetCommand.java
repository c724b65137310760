package io.sluice.client.cli.stream;

import io.sluice.client.StreamClient;
import io.sluice.client.StreamInfo;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Spans;
import java.time.Duration;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code sluice stream set}. */
@Command(name = "set", mixinStandardHelpOptions = true, description = "Changes one setting of a stream.")
final class StreamSetCommand implements Callable<Integer> {
    @Mixin
    private Cluster cluster;

    @Parameters(index = "0", paramLabel = "STREAM", description = "Name of the stream.")
    private String stream;

    @Parameters(
            index = "1",
            paramLabel = "SETTING",
            description = {
                "retention: 24h to 365d, or unlimited. Older records are gone at once.",
                "local-retention: 1s to 365d, or off. Older records move to the tier.",
                "record-kib-max: 1024 to 10240.",
                "on-demand: whether shards split and merge by themselves.",
                "rate-limits: whether shards have the limits of Kinesis.",
                "permanent-iterators: whether iterators never expire."
            })
    private String setting;

    @Parameters(index = "2", paramLabel = "VALUE", description = "Its value; true or false for the last three.")
    private String value;

    @Override
    public Integer call() {
        return cluster.run((client, out) -> {
            StreamClient streams = client.streams();
            switch (setting) {
                case "retention" ->
                    streams.setRetention(stream, value.equals("unlimited") ? StreamInfo.UNLIMITED : Spans.parse(value));
                case "local-retention" ->
                    streams.setLocalRetention(stream, value.equals("off") ? Duration.ZERO : Spans.parse(value));
                case "record-kib-max" ->
                    streams.setRecordKibMax(stream, Integer.parseInt(value("[0-9]{1,9}", "a number")));
                case "on-demand" -> streams.setOnDemand(stream, flag());
                case "rate-limits" -> streams.setRateLimits(stream, flag());
                case "permanent-iterators" -> streams.setPermanentIterators(stream, flag());
                default -> throw new IllegalArgumentException("unknown setting " + setting + "; --help lists them");
            }
            out.print(() -> Fields.of("name", stream, "setting", setting, "value", value), () -> "set");
        });
    }

    private boolean flag() {
        return Boolean.parseBoolean(value("true|false", "true or false"));
    }

    private String value(String pattern, String expected) {
        if (!value.matches(pattern)) {
            throw new IllegalArgumentException(setting + " must be " + expected + ", not " + value);
        }
        return value;
    }
}
