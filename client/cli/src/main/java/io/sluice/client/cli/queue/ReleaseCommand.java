package io.sluice.client.cli.queue;

import com.google.common.primitives.Ints;
import io.sluice.api.v1.ChangeMessageVisibilityRequest;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Spans;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "release",
        mixinStandardHelpOptions = true,
        description =
                "Returns received messages to the queue, visible at once or after a delay, with an optional reason.")
public final class ReleaseCommand implements Callable<Integer> {
    @Mixin
    private Cluster cluster;

    @Mixin
    private NamedQueue queue;

    @Parameters(index = "1..*", arity = "1..*", paramLabel = "RECEIPT", description = "Receipt handle from 'receive'.")
    private List<String> receipts;

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            defaultValue = "",
            description = "What went wrong; shown in traces and dead letters.")
    private String reason;

    @Option(
            names = "--after",
            paramLabel = "SPAN",
            defaultValue = "0s",
            description =
                    "Delay until they are visible again, whatever the queue's RetryPolicy (default: ${DEFAULT-VALUE}).")
    private String after;

    @Option(
            names = "--reject",
            description = "Makes them dead letters at once. In a queue without a dead-letter queue, they return after"
                    + " the delay of its RetryPolicy, or else of --after.")
    private boolean reject;

    @Override
    public Integer call() {
        Duration hidden = Spans.parse(after);
        return cluster.run((client, out) -> {
            for (String receipt : receipts) {
                client.services()
                        .call(
                                QueueServiceGrpc.getChangeMessageVisibilityMethod(),
                                ChangeMessageVisibilityRequest.newBuilder()
                                        .setQueueUrl(queue.nameOrUrl())
                                        .setReceiptHandle(receipt)
                                        .setVisibilityTimeout(Ints.saturatedCast(hidden.toSeconds()))
                                        .setReason(reason)
                                        .setReject(reject)
                                        .build());
            }
            String done = reject ? "rejected" : "released";
            out.print(() -> Fields.of("queue", queue.name(), done, receipts.size()), () -> done);
        });
    }
}
