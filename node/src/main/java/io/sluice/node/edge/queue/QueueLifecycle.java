package io.sluice.node.edge.queue;

import io.sluice.api.v1.CreateQueueRequest;
import io.sluice.api.v1.CreateQueueResponse;
import io.sluice.api.v1.DeleteQueueRequest;
import io.sluice.api.v1.DeleteQueueResponse;
import io.sluice.api.v1.PurgeQueueRequest;
import io.sluice.api.v1.PurgeQueueResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.resource.Names;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.queue.policy.RedrivePolicy;
import io.sluice.node.edge.queue.redrive.DeadLetterTargets;
import io.sluice.node.edge.queue.routing.QueueAddresses;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.edge.resource.DedicatedTag;
import io.sluice.node.edge.resource.Deletions;
import io.sluice.node.model.Format;
import io.sluice.node.model.QueueAttribute;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Creates, deletes and purges queues. Creating and deleting take several commands on two tablets. Each command's
 * request id is derived from that of the call, so a retry repeats the same steps and nothing is executed twice.
 */
final class QueueLifecycle {
    private static final int FIRST = 0;
    private static final int SECOND = 1;
    private static final int THIRD = 2;
    private static final long RETRY_MILLIS = 100;
    /** A creation that waits for a deletion gives up so long before its deadline, to tell the cause. */
    private static final long LAST_ATTEMPT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private static final Reply NAME_HELD = new Reply.Rejected(RejectionCode.NAME_HELD);

    private final QueueRouting routing;
    private final QueueAddresses addresses;
    private final CallIds ids;
    private final DeadLetterTargets targets;
    private final Pauses pauses;
    private final ScheduledExecutorService timer;

    QueueLifecycle(
            QueueRouting routing,
            QueueAddresses addresses,
            CallIds ids,
            DeadLetterTargets targets,
            Pauses pauses,
            ScheduledExecutorService timer) {
        this.timer = timer;
        this.routing = routing;
        this.addresses = addresses;
        this.ids = ids;
        this.targets = targets;
        this.pauses = pauses;
    }

    /**
     * The validated parameters of a new queue.
     *
     * @param id empty after a wait for a deletion, because the kept replies name the former queue. The commands can be
     *     repeated without one.
     */
    private record Plan(
            ResourceName name,
            SortedMap<String, String> attributes,
            SortedMap<String, String> tags,
            Optional<CallId> id) {
        RequestId step(int step) {
            return id.map(call -> call.step(step)).orElse(RequestId.NONE);
        }
    }

    CompletableFuture<CreateQueueResponse> create(ApiCall call, CreateQueueRequest request) {
        // Tools for ElasticMQ send all properties of a template's queue as attributes.
        boolean lenient = call.caller().identity().trusted() && !call.isGrpc();
        return plan(
                        call,
                        lenient
                                ? request.toBuilder()
                                        .removeAttributes("QueueName")
                                        .build()
                                : request)
                .compose(plan -> routing.permit(call, plan.name())
                        .thenCompose(allowed -> targets.find(call, plan.attributes(), plan.name()))
                        .thenCompose(redrive -> reserveAndMake(call, plan, redrive)
                                .thenCompose(made -> targets.awaitCatalog(call, redrive, plan.name())))
                        .thenApply(known -> CreateQueueResponse.newBuilder()
                                .setQueueUrl(addresses.url(call, plan.name()))
                                .build()));
    }

    SortedMap<String, String> check(ApiCall call, CreateQueueRequest request) {
        return plan(call, request).orThrow().attributes();
    }

    private Validated<Plan> plan(ApiCall call, CreateQueueRequest request) {

        Validated<Plan> plan = name(call.account(), request)
                .then(name -> QueueAttributes.forCreate(request.getAttributesMap(), Names.isFifo(name.name()))
                        .then(attributes -> QueueTags.check(request.getTagsMap(), name)
                                .then(tags -> ids.of(call, request.getRequestId(), ApiOperation.CREATE_QUEUE, name)
                                        .then(id ->
                                                Validated.good(new Plan(name, attributes, tags, Optional.of(id)))))));
        if (plan instanceof Validated.Good) {
            QueueAttributes.requireEffect(call, request.getAttributesMap(), routing);
        }
        return plan;
    }

    private Validated<ResourceName> name(String account, CreateQueueRequest request) {
        String name = request.getQueueName();
        if (name.isEmpty()) {
            return Validated.bad(QueueErrors.missing("QueueName"));
        }
        boolean wanted = "true".equalsIgnoreCase(request.getAttributesMap().get(QueueAttribute.FIFO_QUEUE.awsName()));
        return wanted ? addresses.creatableFifo(account, name) : addresses.creatable(account, name);
    }

    private CompletableFuture<Void> reserveAndMake(ApiCall call, Plan plan, Optional<QueueCommand.Redrive> redrive) {
        return reserve(call, plan)
                .thenCompose(reply -> reply.equals(NAME_HELD)
                        ? retryAfterDeletion(call, plan, redrive)
                        : make(
                                call,
                                plan,
                                QueueRouting.expect(CatalogReply.Placed.class, reply, plan.name()),
                                redrive));
    }

    /** A consumer that starts again just as its queue expires gets a new queue, and no error. */
    private CompletableFuture<Void> retryAfterDeletion(
            ApiCall call, Plan plan, Optional<QueueCommand.Redrive> redrive) {
        if (call.deadlineNanos() - System.nanoTime() < LAST_ATTEMPT_NANOS) {
            QueueRouting.expect(Reply.class, NAME_HELD, plan.name());
        }
        CompletableFuture<Plan> later = new CompletableFuture<>();
        Plan again = new Plan(plan.name(), plan.attributes(), plan.tags(), Optional.empty());
        var unused = timer.schedule(() -> later.complete(again), RETRY_MILLIS, TimeUnit.MILLISECONDS);
        return call.await(later).thenCompose(next -> reserveAndMake(call, next, redrive));
    }

    private CompletableFuture<Reply> reserve(ApiCall call, Plan plan) {

        var reserve = new CatalogCommand.Reserve(plan.name(), !pauses.afterDeletion());
        int dedicated = DedicatedTag.tablets(plan.tags(), 1, ErrorShape.INVALID_PARAMETER_VALUE);
        return routing.reserve(call, reserve, dedicated, plan.step(FIRST));
    }

    /**
     * Creates the queue on its tablet first and makes it visible in the catalog last, so that nobody finds a queue that
     * does not exist yet.
     */
    private CompletableFuture<Void> make(
            ApiCall call, Plan plan, CatalogReply.Placed placed, Optional<QueueCommand.Redrive> redrive) {
        call.concerns(placed.tablet());
        CompletableFuture<Reply> made = create(call, plan, placed, plan.attributes(), redrive)
                .thenCompose(reply -> differsByRedrivePolicy(reply)
                        ? create(call, plan, placed, withTextCount(plan.attributes()), redrive)
                        : CompletableFuture.completedFuture(reply));
        CompletableFuture<Reply> visible = placed.active()
                ? made
                : made.thenCompose(reply -> isThere(reply) ? activate(call, plan, placed, reply) : made);
        return visible.thenCompose(reply -> {
            if (reply instanceof Reply.Rejected rejected && rejected.code() == RejectionCode.RESOURCE_MISSING) {
                return retryAfterDeletion(call, plan, redrive);
            }
            QueueRouting.expect(Reply.class, reply, plan.name());
            return new QueuePlacements(routing)
                    .refuseLateWish(call, LocatedResource.of(plan.name(), placed), plan.tags());
        });
    }

    /** Whether the tablet has the queue, possibly with other attributes from an interrupted call. */
    private static boolean isThere(Reply reply) {
        return !(reply instanceof Reply.Rejected rejected) || rejected.code() == RejectionCode.ATTRIBUTES_DIFFER;
    }

    /**
     * Makes the queue visible, even if its attributes differ; otherwise nobody could delete it, and its name would be
     * blocked forever.
     */
    private CompletableFuture<Reply> activate(ApiCall call, Plan plan, CatalogReply.Placed placed, Reply made) {
        return routing.execute(call, TabletId.CATALOG, plan.step(THIRD), new CatalogCommand.Activate(placed.resource()))
                .thenApply(reply -> {
                    QueueRouting.expect(Reply.class, reply, plan.name());
                    return made;
                });
    }

    private CompletableFuture<Reply> create(
            ApiCall call,
            Plan plan,
            CatalogReply.Placed placed,
            SortedMap<String, String> attributes,
            Optional<QueueCommand.Redrive> redrive) {
        var create = new QueueCommand.Create(
                placed.resource(),
                plan.name().name(),
                placed.defaultLimits().asDefaultsOf(withoutDisabledEncryption(attributes)),
                plan.tags(),
                redrive,
                placed.active() && routing.format(placed.tablet()) >= Format.QUEUE_EXPIRY);
        return routing.execute(call, placed.tablet(), plan.step(SECOND), create);
    }

    /** It is the default, but the rules would find it different from an existing queue that never chose. */
    private static SortedMap<String, String> withoutDisabledEncryption(SortedMap<String, String> attributes) {
        SortedMap<String, String> rest = new TreeMap<>(attributes);
        if (QueueAttribute.KMS_MASTER_KEY_ID.in(attributes).isEmpty()) {
            rest.remove(QueueAttribute.SQS_MANAGED_SSE_ENABLED.awsName(), "false");
        }
        return rest;
    }

    private static boolean differsByRedrivePolicy(Reply reply) {
        return reply instanceof Reply.Rejected rejected
                && rejected.code() == RejectionCode.ATTRIBUTES_DIFFER
                && rejected.detail().equals(QueueAttribute.REDRIVE_POLICY.awsName());
    }

    /**
     * The same attributes as the first release stored them, with the receive count of the RedrivePolicy as a string.
     */
    private static SortedMap<String, String> withTextCount(SortedMap<String, String> attributes) {
        SortedMap<String, String> stored = new TreeMap<>(attributes);
        stored.computeIfPresent(
                QueueAttribute.REDRIVE_POLICY.awsName(),
                (name, text) -> RedrivePolicy.parse(text).match(RedrivePolicy::textWithTextCount, error -> text));
        return stored;
    }

    CompletableFuture<DeleteQueueResponse> delete(ApiCall call, DeleteQueueRequest request) {
        ResourceName name =
                addresses.parse(call.account(), request.getQueueUrl()).orThrow();
        CallId id = ids.of(call, request.getRequestId(), ApiOperation.DELETE_QUEUE, name)
                .orThrow();
        Deletions deletions = new Deletions(routing);
        CompletableFuture<Reply> attempt = routing.locate(call, name)
                .thenCompose(queue -> deletions.delete(call, queue, id))
                .thenApply(reply -> QueueRouting.expect(Reply.class, reply, name));
        return deletions
                .succeedIfRetried(call, id, attempt)
                .thenApply(done -> DeleteQueueResponse.getDefaultInstance());
    }

    CompletableFuture<PurgeQueueResponse> purge(ApiCall call, PurgeQueueRequest request) {
        return routing.locate(call, request.getQueueUrl())
                .thenCompose(queue -> ids.of(call, request.getRequestId(), ApiOperation.PURGE_QUEUE, queue.name())
                        .compose(id -> routing.execute(
                                call, queue, id.only(), new QueueCommand.Purge(queue.id(), !pauses.afterPurge())))
                        .thenApply(reply -> {
                            QueueRouting.expect(Reply.class, reply, queue.name());
                            return PurgeQueueResponse.getDefaultInstance();
                        }));
    }
}
