package io.sluice.node.edge.output;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.sluice.api.v1.Output;
import io.sluice.node.api.access.Action;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Failures;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.topic.Publications;
import io.sluice.node.api.topic.TopicErrors;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.edge.call.AuditLog;
import io.sluice.node.edge.queue.message.MessageValidator;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.edge.resource.ServiceParts;
import io.sluice.node.edge.topic.settings.TopicRouting;
import io.sluice.node.leader.quota.QuotaGuard;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.quota.AccountState;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Finds the targets of outputs for callers who may send to them. What a target's leader has told is used for a second,
 * so that a deletion costs no further round trip. Thread-safe.
 */
final class OutputTargets {
    private static final Action SEND = Action.of(ResourceKind.QUEUE, "SendMessage");
    private static final Action PUBLISH = Action.of(ResourceKind.TOPIC, "Publish");
    private static final int KEPT_MAX = 10_000;
    private static final long KEPT_MILLIS = 1_000;

    /** Enough for an election, and below the 5 s after which a worker takes its node for silent and leaves it. */
    private static final long ASK_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final ServiceParts parts;
    private final QueueRouting queues;
    private final TopicRouting topics;
    private final MessageValidator validator;
    private final Publications publications;
    private final Cache<ResourceId, Kept> kept =
            CacheBuilder.newBuilder().maximumSize(KEPT_MAX).build();

    private record Kept(CompletableFuture<OutputTarget> target, long millis) {}

    OutputTargets(ServiceParts parts, QueueRouting queues, MessageValidator validator) {
        this.parts = parts;
        this.queues = queues;
        this.topics = new TopicRouting(parts);
        this.validator = validator;
        this.publications = new Publications(parts.cipher());
    }

    /**
     * Never fails: an error concerns only the entries with this target.
     *
     * @param address any output with that target
     * @param anew true to ask the target's leader, whatever is kept
     */
    CompletableFuture<Validated<OutputTarget>> find(ApiCall call, Output address, boolean anew) {
        ApiCall part = call.as(address.hasTopicArn() ? PUBLISH : SEND);
        return CompletableFuture.completedFuture(address)
                .thenCompose(any -> locate(part, address))
                .thenApply(this::withinQuota)
                .thenCompose(found -> read(found, anew))
                .thenApply(Validated::good)
                .exceptionally(thrown -> {
                    if (!anew) {
                        AuditLog.partFailed(part, address, thrown);
                    }
                    return Validated.bad(Failures.error(thrown));
                });
    }

    private CompletableFuture<LocatedResource> locate(ApiCall call, Output address) {
        OutputTarget.require(!name(address).isEmpty(), "An output needs a queue or a topic.");
        return address.hasTopicArn()
                ? topics.locate(call, address.getTopicArn())
                : queues.locate(call, address.getQueueUrl());
    }

    private LocatedResource withinQuota(LocatedResource target) {
        Optional<AccountState> owner = parts.router().ownerOf(target.id()).filter(AccountState::isOverQuota);
        if (owner.isPresent()) {
            throw new ApiFailure(
                    ErrorShape.OVER_LIMIT, QuotaGuard.refusal(owner.get()).detail());
        }
        return target;
    }

    /** The target as the sender has written it. */
    static String name(Output output) {
        return output.hasTopicArn() ? output.getTopicArn() : output.getQueueUrl();
    }

    private CompletableFuture<OutputTarget> read(LocatedResource resource, boolean anew) {
        long nowMillis = parts.clockMillis().getAsLong();
        Kept known = kept.getIfPresent(resource.id());
        if (anew || known == null || Math.abs(nowMillis - known.millis()) >= KEPT_MILLIS) {
            known = new Kept(
                    resource.name().kind() == ResourceKind.TOPIC ? readTopic(resource) : readQueue(resource),
                    nowMillis);
            kept.put(resource.id(), known);
        }
        return known.target();
    }

    private CompletableFuture<OutputTarget> readQueue(LocatedResource queue) {
        return ask(queue, new QueueQuery.DescribeQueue(queue.id()))
                .thenApply(reply -> QueueRouting.expect(QueueReply.QueueDescribed.class, reply, queue.name()))
                .thenApply(found -> new QueueTarget(queue, found, validator, parts.clockMillis()));
    }

    private CompletableFuture<OutputTarget> readTopic(LocatedResource topic) {
        return ask(topic, new TopicQuery.Describe(topic.id()))
                .thenApply(reply ->
                        new TopicTarget(topic, TopicErrors.expect(TopicReply.Described.class, reply), publications));
    }

    private CompletableFuture<Reply> ask(LocatedResource resource, Query query) {
        return parts.router().query(resource.tablet(), query, System.nanoTime() + ASK_NANOS);
    }
}
