package io.sluice.client.cli.stream;

import io.sluice.client.ShardReport;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.Spans;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sluice stream doctor}. */
@Command(
        name = "doctor",
        mixinStandardHelpOptions = true,
        description = "Names hot shards and hot keys, and the splits that help.")
final class DoctorCommand implements Callable<Integer> {
    private static final double DOMINANT_SHARE = 0.5;

    @Mixin
    private Cluster cluster;

    @Parameters(index = "0", paramLabel = "STREAM", description = "Name of the stream.")
    private String stream;

    @Option(names = "--window", paramLabel = "SPAN", description = "How far to look back, up to 24h (default: 1m).")
    private String window = "1m";

    @Override
    public Integer call() {
        return cluster.run((client, out) -> {
            List<ShardReport> shards = client.streams().diagnose(stream, Spans.parse(window));
            out.print(
                    () -> Map.of(
                            "shards", shards.stream().map(DoctorCommand::fields).toList()),
                    () -> text(shards));
        });
    }

    private String text(List<ShardReport> shards) {
        List<List<String>> rows = shards.stream()
                .map(shard -> List.of(
                        shard.shardId(),
                        whole(shard.recordsPerSecond()),
                        whole(shard.bytesPerSecond() / 1024),
                        shard.hottestKey().replaceAll("\\p{Cc}", "?"),
                        whole(100 * shard.hottestKeyShare()) + " %"))
                .toList();
        String advice = shards.stream()
                .filter(ShardReport::hot)
                .map(shard -> shard.shardId() + " is hot. " + advice(shard))
                .collect(Collectors.joining("\n"));
        return Output.table(List.of("SHARD", "RECORDS/S", "KIB/S", "HOTTEST KEY", "ITS SHARE"), rows) + "\n"
                + (advice.isEmpty() ? "No shard is hot." : advice);
    }

    private String advice(ShardReport shard) {
        if (shard.splitAt().isPresent()) {
            return "This divides its load: sluice stream split " + stream + " " + shard.shardId() + " --at "
                    + shard.splitAt().get();
        }
        return shard.hottestKeyShare() > DOMINANT_SHARE
                ? "No split helps: one key has most of the load. Use more keys for its records."
                : "Its records have explicit hash keys, so only their producer knows where to split.";
    }

    private static Map<String, Object> fields(ShardReport shard) {
        Map<String, Object> fields =
                Fields.of("id", shard.shardId(), "hot", shard.hot(), "hottest_key", shard.hottestKey());
        fields.put("hottest_key_share", shard.hottestKeyShare());
        fields.put("records_per_second", shard.recordsPerSecond());
        fields.put("bytes_per_second", shard.bytesPerSecond());
        shard.splitAt().ifPresent(key -> fields.put("split_at", key.toString()));
        return fields;
    }

    private static String whole(double value) {
        return String.format(Locale.ROOT, "%,.0f", value);
    }
}
