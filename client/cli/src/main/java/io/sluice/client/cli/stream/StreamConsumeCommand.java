package io.sluice.client.cli.stream;

import io.sluice.client.ConsumerGroupInfo;
import io.sluice.client.RecordProcessor;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.StreamConsumer;
import io.sluice.client.StreamConsumerOptions;
import io.sluice.client.StreamRecord;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.Output;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code sluice stream consume}. */
@Command(
        name = "consume",
        mixinStandardHelpOptions = true,
        description = {
            "Prints records as a member of a consumer group, until interrupted.",
            "Members share the shards. "
                    + "The group remembers what the reader of a pipe has read, or a file has on its disk."
        })
final class StreamConsumeCommand implements Callable<Integer> {
    @Mixin
    private Cluster cluster;

    @Mixin
    private ConsumerGroupCommands.Named named;

    @Option(names = "--name", description = "Unique name of this member (default: random).")
    private String name = "";

    @Option(
            names = "--from",
            paramLabel = "POSITION",
            description = "Where a new group begins: " + ReadCommand.POSITIONS + " (default: oldest).")
    private String from = "";

    @Option(names = "--max", paramLabel = "N", description = "Stop after this many records.")
    private long remaining = Long.MAX_VALUE;

    @Option(
            names = "--session-timeout",
            paramLabel = "SECONDS",
            description = "A member that is silent for so long loses its shards; 3 (the default) to 300.")
    private int timeoutSeconds = 3;

    private final CompletableFuture<StreamConsumer> consumer = new CompletableFuture<>();
    private final CompletableFuture<CommandFailure> outputFailure = new CompletableFuture<>();

    /** The sequence number of the last record that was printed, for each shard. */
    private final Map<String, BigInteger> printed = new ConcurrentHashMap<>();

    @Override
    public Integer call() {
        if (remaining < 1) {
            throw new IllegalArgumentException("--max is at least 1");
        }
        StreamConsumerOptions options = StreamConsumerOptions.of(named.stream, named.group)
                .withName(name)
                .withStart(ReadCommand.position(from.isEmpty() ? "oldest" : from, ""))
                .withTimeout(Duration.ofSeconds(timeoutSeconds))
                .withErrors(error -> {
                    if (error instanceof SluiceException.Unavailable) {
                        cluster.err().println(error.getMessage());
                        cluster.err().flush();
                    } else if (error instanceof CommandFailure failure) {
                        outputFailure.complete(failure);
                        consumer.join().stop();
                    }
                });
        return cluster.run((client, out) -> {
            if (!from.isEmpty() && groupExists(client)) {
                cluster.err()
                        .println("sluice: warning: the consumer group exists, so --from has no effect;"
                                + " see: sluice stream group reset");
            }
            consumer.complete(client.consumerGroups().consume(options, lease -> new Printer(out)));
            Runtime.getRuntime().addShutdownHook(new Thread(consumer.join()::close, "sluice-consume-stop"));
            consumer.join().await();
            if (outputFailure.isDone()) {
                throw outputFailure.join();
            }
            requireCheckpoints(client);
        });
    }

    /** What it throws keeps the checkpoint before the record, or before the batch. */
    private final class Printer implements RecordProcessor {
        private final Output out;

        Printer(Output out) {
            this.out = out;
        }

        @Override
        public void process(StreamRecord record) throws InterruptedException {
            print(record, out);
        }

        @Override
        public void flush() {
            out.sync();
        }
    }

    private synchronized void print(StreamRecord record, Output out) throws InterruptedException {
        if (remaining == 0) {
            throw new CancellationException();
        }
        ReadCommand.print(record, out);
        out.awaitReader();
        printed.put(record.id().shardId(), new BigInteger(record.id().sequenceNumber()));
        if (--remaining == 0) {
            consumer.join().stop();
        }
    }

    /** A member that leaves does not learn whether its last checkpoints were stored. */
    private void requireCheckpoints(SluiceClient client) {
        List<ConsumerGroupInfo.Shard> shards;
        try {
            shards = client.consumerGroups().describe(named.stream, named.group).shards();
        } catch (SluiceException.Rejected mayNotDescribe) {
            return;
        }
        for (ConsumerGroupInfo.Shard shard : shards) {
            BigInteger last = printed.get(shard.id());
            if (last != null
                    && !shard.state().equals("DONE")
                    && (shard.checkpoint().isEmpty() || new BigInteger(shard.checkpoint()).compareTo(last) < 0)) {
                throw new CommandFailure(
                        ExitCode.ERROR,
                        "the last checkpoint of " + shard.id() + " was not stored; printed records will come again");
            }
        }
    }

    private boolean groupExists(SluiceClient client) {
        try {
            return client.consumerGroups().list(named.stream).contains(named.group);
        } catch (SluiceException.Rejected mayNotList) {
            return false;
        }
    }
}
