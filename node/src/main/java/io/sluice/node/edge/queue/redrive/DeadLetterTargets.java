package io.sluice.node.edge.queue.redrive;

import io.sluice.node.api.access.Action;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.resource.Names;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueCommand.Redrive;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.queue.policy.QueueDocuments;
import io.sluice.node.edge.queue.policy.RedrivePolicy;
import io.sluice.node.edge.queue.routing.QueueAddresses;
import io.sluice.node.edge.queue.routing.QueueArn;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.model.QueueAttribute;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Finds the dead-letter queue of a RedrivePolicy and checks that it accepts the source queue. */
public final class DeadLetterTargets {
    private static final long RETRY_MILLIS = 20;
    private static final int READS_MAX = 100;
    /** Setting a RedrivePolicy requires permission to send to the dead-letter queue. */
    private static final Action SEND = Action.of(ResourceKind.QUEUE, "SendMessage");

    private final QueueRouting routing;
    private final QueueAddresses addresses;
    private final ScheduledExecutorService timer;

    public DeadLetterTargets(QueueRouting routing, QueueAddresses addresses, ScheduledExecutorService timer) {
        this.routing = routing;
        this.addresses = addresses;
        this.timer = timer;
    }

    /** Finds the dead-letter queue that validated attributes name; empty if they have no RedrivePolicy. */
    public CompletableFuture<Optional<Redrive>> find(
            ApiCall call, Map<String, String> attributes, ResourceName source) {
        String text = attributes.getOrDefault(QueueAttribute.REDRIVE_POLICY.awsName(), "");
        if (text.isEmpty()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        return RedrivePolicy.parse(text).compose(policy -> find(call, policy, source));
    }

    private CompletableFuture<Optional<Redrive>> find(ApiCall call, RedrivePolicy policy, ResourceName source) {
        QueueArn arn = QueueArn.parse(policy.targetArn()).orElseThrow();
        if (!arn.account().equals(source.account())) {
            return bad(policy, "Dead-letter target owner should be same as the source.");
        }
        Optional<ResourceName> target = arn.resource(addresses);
        if (target.isEmpty()) {
            return bad(policy, "Dead letter target does not exist.");
        }
        // Such a policy has no effect. SQS accepts it, so AWS's protocols do.
        if (call.isGrpc() && target.get().equals(source)) {
            return bad(policy, "A queue cannot be its own dead-letter queue.");
        }
        if (arn.isFifo() != source.name().endsWith(Names.FIFO_SUFFIX)) {
            return bad(policy, "Dead-letter queue must be same type of queue as the source.");
        }
        return routing.find(call, SEND, target.get())
                .thenCompose(queue -> queue.isEmpty()
                        ? bad(policy, "Dead letter target does not exist.")
                        : allowed(call, policy, source, queue.get()));
    }

    private CompletableFuture<Optional<Redrive>> allowed(
            ApiCall call, RedrivePolicy policy, ResourceName source, LocatedResource target) {
        return routing.query(call, target.tablet(), new QueueQuery.DescribeQueue(target.id()))
                .thenCompose(reply -> {
                    if (reply instanceof Reply.Rejected rejected && rejected.code() == RejectionCode.RESOURCE_MISSING) {
                        return bad(policy, "Dead letter target does not exist.");
                    }
                    QueueReply.QueueDescribed described =
                            QueueRouting.expect(QueueReply.QueueDescribed.class, reply, target.name());
                    String allow =
                            described.attributes().getOrDefault(QueueAttribute.REDRIVE_ALLOW_POLICY.awsName(), "");
                    return QueueDocuments.allows(allow, addresses.arn(source))
                            ? CompletableFuture.completedFuture(Optional.of(new Redrive(
                                    target.id(),
                                    target.tablet(),
                                    policy.receivesMax(),
                                    target.name().name())))
                            : bad(policy, "The dead-letter queue's RedriveAllowPolicy does not allow this queue.");
                });
    }

    private static CompletableFuture<Optional<Redrive>> bad(RedrivePolicy policy, String reason) {
        return ApiFailure.future(RedrivePolicy.error(policy.text(), reason));
    }

    /**
     * Waits for at most two seconds until the catalog lists the queue as a source of its dead-letter queue. The queue's
     * tablet reports this asynchronously, and a ListDeadLetterSourceQueues that follows should include it.
     */
    public CompletableFuture<Void> awaitCatalog(ApiCall call, Optional<Redrive> redrive, ResourceName source) {
        return redrive.isEmpty()
                ? CompletableFuture.completedFuture(null)
                : read(call, redrive.get().target(), source, READS_MAX);
    }

    private CompletableFuture<Void> read(ApiCall call, ResourceId target, ResourceName source, int reads) {
        Query query = new CatalogQuery.ListSources(target, before(source.name()), 1);
        return routing.query(call, TabletId.CATALOG, query)
                .handle((reply, thrown) -> reply)
                .thenCompose(reply -> {
                    boolean known = reply instanceof CatalogReply.Names names
                            && names.names().stream().anyMatch(source::equals);
                    return known || reads == 0 || System.nanoTime() - call.deadlineNanos() > 0
                            ? CompletableFuture.completedFuture(null)
                            : later().thenCompose(waited -> read(call, target, source, reads - 1));
                });
    }

    private CompletableFuture<Void> later() {
        CompletableFuture<Void> later = new CompletableFuture<>();
        try {
            var unused = timer.schedule(() -> later.complete(null), RETRY_MILLIS, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            // The node is shutting down. The attributes are already set, so skip the wait.
            later.complete(null);
        }
        return later;
    }

    /**
     * A text that sorts directly before this name and after all smaller ones; '~' is greater than every character of a
     * name.
     */
    private static String before(String name) {
        int last = name.length() - 1;
        return name.substring(0, last) + (char) (name.charAt(last) - 1) + "~";
    }
}
