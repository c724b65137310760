package io.sluice.client.cli.stream;

import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.StreamConsumer;
import io.sluice.client.StreamConsumerOptions;
import io.sluice.client.StreamRecord;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Output;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code sluice stream consume}. */
@Command(
        name = "consume",
        mixinStandardHelpOptions = true,
        description = {
            "Prints records as a member of a consumer group, until interrupted.",
            "Members share the shards. The group remembers what was printed."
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
                    }
                });
        return cluster.run((client, out) -> {
            if (!from.isEmpty() && groupExists(client)) {
                cluster.err()
                        .println("sluice: warning: the consumer group exists, so --from has no effect;"
                                + " see: sluice stream group reset");
            }
            consumer.complete(client.consumerGroups().consume(options, lease -> record -> print(record, out)));
            Runtime.getRuntime().addShutdownHook(new Thread(consumer.join()::close, "sluice-consume-stop"));
            consumer.join().await();
        });
    }

    /** Throws for a record that was not printed, which keeps the checkpoint before it. */
    private synchronized void print(StreamRecord record, Output out) {
        if (remaining-- > 0) {
            ReadCommand.print(record, out);
        }
        if (remaining <= 0 || out.isClosed()) {
            consumer.join().stop();
        }
        if (remaining < 0 || out.isClosed()) {
            throw new CancellationException();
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
