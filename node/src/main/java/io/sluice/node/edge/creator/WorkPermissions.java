package io.sluice.node.edge.creator;

import io.sluice.node.api.access.Action;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.access.Policy;
import io.sluice.node.api.access.PolicyEvaluator;
import io.sluice.node.api.access.PolicyEvaluator.Verdict;
import io.sluice.node.api.access.RequestContext;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.edge.resource.PolicyCache;
import io.sluice.node.model.Creator;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.browse.MoveEntry;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.PipeRoute;
import io.sluice.node.model.stream.PipeTarget;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.TopicSettings;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Decides by resource policies whether work may go on. Within the creator's account, only an explicit denial of what
 * the work does stops it. In another account, the policy must also still allow the call that set it up.
 *
 * <p>Each result is a <em>refusal</em>: the text of the work's last error, or empty if it may go on. A future fails if
 * a policy cannot be read, and the work must then wait. Thread-safe.
 */
public final class WorkPermissions {
    public static final Action SEND = Action.of(ResourceKind.QUEUE, "SendMessage");
    public static final CompletableFuture<Optional<String>> NO_REFUSAL =
            CompletableFuture.completedFuture(Optional.empty());

    private static final Action RECEIVE = Action.of(ResourceKind.QUEUE, "ReceiveMessage");
    private static final Action DELETE = Action.of(ResourceKind.QUEUE, "DeleteMessage");
    private static final Action READ = Action.of(ResourceKind.STREAM, "GetRecords");
    private static final Action BE_NOTIFIED = Action.of(ResourceKind.TOPIC, "Receive");

    private static final String REFUSED = "not permitted: ";
    private static final String UNREADABLE = REFUSED + "a policy cannot be read at the moment";
    private static final long ASK_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Router router;
    private final String region;
    private final LongSupplier clockMillis;
    private final PolicyCache policies;

    /** @param policies those of queues and streams, or those of topics */
    public WorkPermissions(Router router, String region, LongSupplier clockMillis, PolicyCache.Source policies) {
        this.router = router;
        this.region = region;
        this.clockMillis = clockMillis;
        this.policies = new PolicyCache(router, policies);
    }

    /**
     * For whom a piece of work runs.
     *
     * @param recorded false if the work was stored without a creator, so that most of {@code creator} is missing
     */
    private record Principal(Creator creator, boolean recorded) {
        static Principal of(Optional<Creator> creator, String account) {
            return new Principal(
                    creator.orElseGet(() -> new Creator(account, "", "", "", "", "")), creator.isPresent());
        }

        /** A subscription has always had the ARN of its user or role. */
        static Principal of(Subscriber subscriber) {
            String arn = subscriber.principal();
            return new Principal(
                    subscriber
                            .creator()
                            .orElseGet(() -> new Creator(
                                    subscriber.owner(),
                                    arn.substring(arn.indexOf('/') + 1),
                                    arn.contains(":role/") ? "unknown" : "",
                                    "",
                                    "",
                                    "Subscribe")),
                    subscriber.creator().isPresent());
        }
    }

    /** Whether a last error is a refusal. */
    public static boolean isRefusal(String error) {
        return error.startsWith(REFUSED);
    }

    /** Never fails: a policy that cannot be read is a refusal too. */
    public static CompletableFuture<Optional<String>> orUnreadable(CompletableFuture<Optional<String>> refusal) {
        return refusal.exceptionally(thrown -> Optional.of(UNREADABLE));
    }

    /** Like {@link #orUnreadable}, for a listing, which must not wait for a tablet that is down. */
    public static CompletableFuture<String> shown(CompletableFuture<Optional<String>> refusal) {
        return orUnreadable(refusal)
                .thenApply(found -> found.orElse(""))
                .completeOnTimeout(UNREADABLE, 1, TimeUnit.SECONDS);
    }

    /** A dead-letter queue is asked only when a record goes there: see {@link #ofSend}. */
    public CompletableFuture<Optional<String>> ofPipe(Pipe pipe, LocatedResource source) {
        Principal principal = Principal.of(pipe.creator(), pipe.account());
        CompletableFuture<Optional<String>> ofSource = switch (pipe.route()) {
            case PipeRoute.FromStream _ -> pipe.ownsSource() ? NO_REFUSAL : refusal(principal, source, READ);
            case PipeRoute.FromQueue _ ->
                pipe.takesMessages() ? refusal(principal, source, RECEIVE, DELETE) : refusal(principal, source, SEND);
        };
        return pipe.target() instanceof PipeTarget.Queue queue
                ? either(
                        ofSource, ofSend(principal, new ResourceName(ResourceKind.QUEUE, pipe.account(), queue.name())))
                : ofSource;
    }

    /** Of a schedule, or of a pipe's dead letter. */
    public CompletableFuture<Optional<String>> ofSend(Optional<Creator> creator, LocatedResource queue) {
        return refusal(Principal.of(creator, queue.name().account()), queue, SEND);
    }

    public CompletableFuture<Optional<String>> ofMove(MoveEntry move, LocatedResource source) {
        String account = source.name().account();
        Principal principal = Principal.of(move.creator(), account);
        List<String> targets = move.destination().isEmpty() ? move.sources() : List.of(move.destination());
        return targets.stream()
                .map(target -> ofSend(principal, new ResourceName(ResourceKind.QUEUE, account, target)))
                .reduce(refusal(principal, source, RECEIVE, DELETE), WorkPermissions::either);
    }

    /**
     * Of a subscription's live messages, its replay, and what waits for its endpoint.
     *
     * @param subscriber with its endpoint in the clear
     * @param settings the topic's present ones
     */
    public CompletableFuture<Optional<String>> ofSubscription(
            Subscriber subscriber, TopicSettings settings, ResourceId topic, TabletId tablet) {
        String text = settings.attribute(TopicSettings.POLICY);
        if (text.isEmpty() && subscriber.owner().equals(settings.account())) {
            return NO_REFUSAL;
        }
        ResourceName name = new ResourceName(ResourceKind.TOPIC, settings.account(), settings.name());
        Map<String, List<String>> keys =
                Map.of("sns:protocol", List.of(subscriber.protocol()), "sns:endpoint", List.of(subscriber.endpoint()));
        // A deleted topic has no policy to read, but still delivers its last messages.
        return policies.of(new LocatedResource(name, topic, tablet))
                .thenApply(read -> read.or(() -> Policy.of(text, Map.of())))
                .thenApply(policy -> judge(Principal.of(subscriber), name, policy, BE_NOTIFIED, keys));
    }

    /** A missing queue refuses nothing: the work reports that by itself. */
    private CompletableFuture<Optional<String>> ofSend(Principal principal, ResourceName queue) {
        return router.locate(queue, System.nanoTime() + ASK_NANOS)
                .thenCompose(reply -> reply instanceof CatalogReply.Placed placed
                        ? refusal(principal, LocatedResource.of(queue, placed), SEND)
                        : NO_REFUSAL);
    }

    private static CompletableFuture<Optional<String>> either(
            CompletableFuture<Optional<String>> one, CompletableFuture<Optional<String>> other) {
        return one.thenCombine(other, (first, second) -> first.or(() -> second));
    }

    private CompletableFuture<Optional<String>> refusal(
            Principal principal, LocatedResource resource, Action... actions) {
        return policies.of(resource)
                .thenApply(policy -> Stream.of(actions)
                        .flatMap(action -> judge(principal, resource.name(), policy, action, Map.of()).stream())
                        .findFirst());
    }

    private Optional<String> judge(
            Principal principal,
            ResourceName resource,
            Optional<Policy> stored,
            Action action,
            Map<String, List<String>> keys) {
        Creator creator = principal.creator();
        boolean own = creator.account().equals(resource.account());
        if (own && stored.isEmpty()) {
            return Optional.empty();
        }
        Optional<Policy> policy = principal.recorded()
                ? stored
                : stored.map(one -> one.forUnknownCaller(!creator.name().isEmpty()));
        Caller caller = Creators.caller(creator);
        String arn = Arn.of(region, resource);
        Instant now = Instant.ofEpochMilli(clockMillis.getAsLong());
        Function<Action, Verdict> verdict = asked -> PolicyEvaluator.evaluate(
                new RequestContext(caller, asked, arn, resource.account(), now, "", keys), policy);
        if (verdict.apply(action) == Verdict.DENIED) {
            return Optional.of(text(creator, action, arn));
        }
        Action setUp = Action.of(resource.kind(), creator.operation());
        return own || verdict.apply(setUp) == Verdict.ALLOWED
                ? Optional.empty()
                : Optional.of(text(creator, setUp, arn));
    }

    /** Other accounts read it too, so it does not tell a denial from a missing permission. */
    private static String text(Creator creator, Action action, String arn) {
        return REFUSED + "the policy of " + arn + " does not allow " + action.name() + " to "
                + (creator.name().isEmpty() ? "account " + creator.account() : creator.arn());
    }
}
