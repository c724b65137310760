package io.sluice.client.cli.relocation;

import io.sluice.api.v1.CancelRelocationRequest;
import io.sluice.api.v1.PlacementServiceGrpc;
import io.sluice.api.v1.RelocateQueueRequest;
import io.sluice.client.SluiceClient;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sluice queue relocate}. */
@Command(
        name = "relocate",
        mixinStandardHelpOptions = true,
        description = {
            "Takes a queue to another tablet while it runs.",
            "Give one of --dedicated, --shared, --tablet and --cancel. One queue relocates at a time."
        })
public final class RelocateCommand implements Callable<Integer> {
    @Mixin
    private Cluster cluster;

    @Parameters(paramLabel = "QUEUE", description = "Name, URL or ARN of the queue.")
    private String queue;

    @Option(names = "--dedicated", description = "To a tablet of its own.")
    private boolean dedicated;

    @Option(names = "--shared", description = "From its own tablet to the shared one with the fewest resources.")
    private boolean shared;

    @Option(names = "--tablet", paramLabel = "N", description = "To this shared tablet.")
    private @Nullable Integer tablet;

    @Option(names = "--cancel", description = "Ends its relocation, so that it stays where it is.")
    private boolean cancel;

    @Option(names = "--no-wait", description = "Returns when the change is recorded; 'sluice status' shows the rest.")
    private boolean noWait;

    @Mixin
    private RelocationWait wait;

    @Override
    public Integer call() {
        if (Stream.of(dedicated, shared, tablet != null, cancel)
                        .filter(given -> given)
                        .count()
                != 1) {
            throw new IllegalArgumentException("give one of --dedicated, --shared, --tablet and --cancel");
        }
        return cluster.run(RelocationWait.CALL, (client, out) -> {
            Optional<RelocationView> result = cancel ? cancel(client) : relocate(client);
            String name = Output.name(queue).replaceFirst(".*:", "");
            result.ifPresentOrElse(
                    view -> out.print(view::object, view::text),
                    () -> out.print(
                            () -> Fields.of("name", name, "state", "unchanged"),
                            () -> "queue " + name + (cancel ? " is not relocating" : " is there already")));
        });
    }

    private Optional<RelocationView> relocate(SluiceClient client) {
        var request = RelocateQueueRequest.newBuilder().setQueue(nameOrArn(client));
        if (tablet != null) {
            request.setTabletId(tablet);
        } else if (dedicated) {
            request.setDedicated(true);
        } else {
            request.setShared(true);
        }
        Relocations relocations = wait.relocations(client, cluster);
        return noWait ? relocations.begin(request.build()) : relocations.relocate(request.build());
    }

    private Optional<RelocationView> cancel(SluiceClient client) {
        var request = CancelRelocationRequest.newBuilder().setQueue(nameOrArn(client));
        var response = client.services().call(PlacementServiceGrpc.getCancelRelocationMethod(), request.build());
        if (!response.hasRelocation()) {
            return Optional.empty();
        }
        RelocationView asked = new RelocationView(response.getRelocation());
        RelocationView now = noWait ? asked : wait.relocations(client, cluster).await(asked);
        if (now.isCompleted()) {
            throw new CommandFailure(ExitCode.CONDITION, "it was too late to cancel: " + now.text());
        }
        return Optional.of(now);
    }

    /** A URL may be of another account, so its name alone could mean another queue. */
    private String nameOrArn(SluiceClient client) {
        return queue.contains("/") && !queue.startsWith("arn:")
                ? client.queues().attributes(queue, List.of("QueueArn")).getOrDefault("QueueArn", queue)
                : queue;
    }
}
