package io.sluice.client.cli.stream;

import io.sluice.client.ShardInfo;
import io.sluice.client.StreamClient;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands of {@code sluice stream} that list and change shards. Each prints the shards when it is done. */
abstract class ShardCommands implements Callable<Integer> {
    @Parameters(index = "0", paramLabel = "STREAM", description = "Name of the stream.")
    String stream = "";

    @Mixin
    private Cluster cluster;

    void change(StreamClient streams) {}

    @Override
    public Integer call() {
        return cluster.run((client, out) -> {
            change(client.streams());
            List<ShardInfo> shards = client.streams().shards(stream);
            List<List<String>> rows = shards.stream()
                    .map(shard -> List.of(
                            shard.id(),
                            shard.open() ? "open" : "closed",
                            shard.firstHashKey().toString(),
                            shard.lastHashKey().toString()))
                    .toList();
            out.print(
                    () -> Map.of(
                            "shards", shards.stream().map(ShardCommands::fields).toList()),
                    () -> Output.table(List.of("SHARD", "STATE", "FIRST HASH KEY", "LAST HASH KEY"), rows));
        });
    }

    private static Map<String, Object> fields(ShardInfo shard) {
        Map<String, Object> fields = Fields.of("id", shard.id(), "open", shard.open(), "parents", shard.parents());
        fields.put("first_hash_key", shard.firstHashKey().toString());
        fields.put("last_hash_key", shard.lastHashKey().toString());
        return fields;
    }

    @Command(name = "shards", mixinStandardHelpOptions = true, description = "Lists the shards of a stream.")
    static final class ListAll extends ShardCommands {}

    @Command(name = "split", mixinStandardHelpOptions = true, description = "Replaces a shard with two.")
    static final class Split extends ShardCommands {
        @Parameters(index = "1", paramLabel = "SHARD", description = "Its id or number.")
        private String shard;

        @Option(
                names = "--at",
                paramLabel = "HASH_KEY",
                description = "Where the second begins (default: in the middle).")
        private @Nullable BigInteger at;

        @Override
        void change(StreamClient streams) {
            streams.split(stream, shard, at != null ? at : middle(streams));
        }

        private BigInteger middle(StreamClient streams) {
            return streams.shards(stream).stream()
                    .filter(one -> one.id().matches("(shardId-0*)?" + Pattern.quote(shard)))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(stream + " has no shard " + shard))
                    .middle();
        }
    }

    @Command(name = "merge", mixinStandardHelpOptions = true, description = "Replaces two adjacent shards with one.")
    static final class Merge extends ShardCommands {
        @Parameters(
                index = "1",
                paramLabel = "LOWER",
                description = "Id or number of the one with the lower hash keys.")
        private String lower;

        @Parameters(index = "2", paramLabel = "UPPER", description = "Id or number of the other.")
        private String upper;

        @Override
        void change(StreamClient streams) {
            streams.merge(stream, lower, upper);
        }
    }

    @Command(
            name = "reshard",
            mixinStandardHelpOptions = true,
            description = "Gives a stream a number of shards of equal width.")
    static final class Reshard extends ShardCommands {
        @Parameters(index = "1", paramLabel = "COUNT", description = "From half to twice the open shards.")
        private int count;

        @Override
        void change(StreamClient streams) {
            streams.reshard(stream, count);
        }
    }

    @Command(
            name = "spread",
            mixinStandardHelpOptions = true,
            description = "Spreads the shards evenly over the tablets. Those that move get new ids.")
    static final class Spread extends ShardCommands {
        @Option(names = "--dedicated", paramLabel = "TABLETS", description = "Gives it so many tablets of its own.")
        private int dedicated;

        @Override
        void change(StreamClient streams) {
            streams.spread(stream, dedicated);
        }
    }
}
