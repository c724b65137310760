package io.sluice.node.leader.topic;

import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.memory.MemoryBudget.Reservation;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.topic.AttemptReport;
import io.sluice.node.model.topic.DeliveryAttempt;
import io.sluice.node.model.topic.DeliveryProgress;
import io.sluice.node.model.topic.Replay;
import java.lang.ref.SoftReference;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers the journal of one topic, one round at a time. Its state is only a cache: a new instance begins at the front
 * of the journal, or at the recorded {@link DeliveryProgress}. Discard it after a failure, unless it
 * {@link #hasLaggingSubscribers}.
 */
public final class TopicDelivery {
    private static final Logger LOG = LoggerFactory.getLogger(TopicDelivery.class);
    private static final long ADVANCE_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final long REPORT_MILLIS = 10_000;
    private static final int REPORTS_MAX = 1_000;
    private static final int ADVANCING_MAX = 8;

    /** While subscribers catch up, one round in so many is a live one. */
    private static final int LIVE_ROUND_EVERY = 3;

    /** Deliveries have a share of the memory budget like an account, so that publishers cannot starve them. */
    private static final String ACCOUNT = "deliveries";

    private static final Duration MEMORY_WAIT = Duration.ofSeconds(30);

    private final Parts parts;
    private final ResourceId topic;
    private final Map<Long, DeliveryAttempt> reported = new HashMap<>();
    private final LaggingSubscribers lagging;
    private final FormerVersions liveVersions;
    private final FormerVersions catchUpVersions;
    private long rounds;
    private long turns;
    /**
     * The current versions. The memory budget counts them during a round; between rounds the collector may take them,
     * so that many topics with large filters do not fill the heap.
     */
    private SoftReference<Fanout> fanout = new SoftReference<>(null);

    private long fanoutBytes;
    private boolean begun;
    private long revision;
    private String name = "";
    private long next;
    private final Deque<CompletableFuture<Reply>> advancing = new ArrayDeque<>();

    /**
     * What the deliveries of one tablet share.
     *
     * @param replica reads this node's replica of the tablet
     * @param executor runs a round that had to wait for memory
     */
    public record Parts(
            TabletId tablet,
            Function<Query, Reply> replica,
            Router router,
            Fanout.Factory fanouts,
            DeliveryMeters meters,
            MemoryBudget memory,
            Executor executor) {}

    public TopicDelivery(Parts parts, ResourceId topic) {
        this.parts = parts;
        this.topic = topic;
        this.lagging = new LaggingSubscribers(parts.tablet());
        this.liveVersions = new FormerVersions(parts.replica(), topic);
        this.catchUpVersions = new FormerVersions(parts.replica(), topic);
    }

    /** Runs one round; completes with false if there was nothing to deliver. Reads rows and evaluates filters. */
    public CompletableFuture<Boolean> step() {
        Reservation memory = parts.memory().open(ACCOUNT);
        return CompletableFuture.completedFuture(memory)
                .thenCompose(this::step)
                .whenComplete((more, thrown) -> memory.close())
                .exceptionallyCompose(this::failed);
    }

    /** A round that has met an unavailable tablet or a full queue is repeated at once without those subscribers. */
    private CompletableFuture<Boolean> failed(Throwable thrown) {
        advancing.clear(); // the trim after the last round of catching up covers these
        report(lagging.fullQueues().takeReports());
        return lagging.leaveBehind(next)
                ? CompletableFuture.completedFuture(true)
                : CompletableFuture.failedFuture(thrown);
    }

    /** Whether further steps are needed even if nothing is published. */
    public boolean hasLaggingSubscribers() {
        return !lagging.isEmpty() || hasRefusals();
    }

    /** Whether {@link #checkForRoom} is needed. Thread-safe. */
    boolean hasRefusals() {
        return lagging.hasRefusals();
    }

    /** To be called now and then. Completes with true if a step is worthwhile, as when a queue has room again. */
    public CompletableFuture<Boolean> checkForRoom() {
        boolean retries = lagging.retryNow();
        return lagging.fullQueues().checkForRoom(parts.router()).thenApply(room -> room || retries);
    }

    /** One of the full queues that this topic waits for. Thread-safe. */
    Optional<ResourceName> fullQueue() {
        return lagging.fullQueues().any();
    }

    /** The number of the first message that this instance has not delivered; 0 before its first round. */
    long next() {
        return next;
    }

    /** Keeps neither messages nor memory while it waits, but reads them again. */
    private CompletableFuture<Boolean> withMemory(
            Reservation memory, long bytes, Supplier<CompletableFuture<Boolean>> round) {
        if (memory.tryGrowTo(bytes)) {
            return round.get();
        }
        memory.shrinkTo(0);
        return memory.growTo(bytes, MEMORY_WAIT).thenComposeAsync(reserved -> step(memory), parts.executor());
    }

    /** What a round reserves for its routes. With more than half of the budget it could wait for ever. */
    private long routeBytes(long bytes) {
        return Math.min(bytes, parts.memory().limitBytes() / 2);
    }

    private CompletableFuture<Boolean> step(Reservation memory) {
        Reply read = parts.replica().apply(new TopicQuery.Undelivered(topic, next));
        if (!(read instanceof TopicReply.Undelivered work)
                || (work.messages().isEmpty() && work.replays().isEmpty() && lagging.isEmpty())) {
            return rest();
        }
        Fanout compiled = fanout.get();
        if (compiled == null || revision != work.revision()) {
            return compileRoutes(memory);
        }
        lagging.beginRound(parts.router().unavailable(), work);
        lagging.followRelocations(parts.router()::known);
        Optional<Replay> replay = replayInTurn(compiled, work);
        if (replay.isPresent()) {
            return replay(compiled, replay.get(), memory);
        }
        OptionalLong from = lagging.catchUpFrom();
        if (from.isPresent() && (work.messages().isEmpty() || ++turns % LIVE_ROUND_EVERY != 0)) {
            return catchUp(compiled, from.getAsLong(), memory);
        }
        return work.messages().isEmpty()
                ? rest()
                : withVersions(
                        compiled,
                        liveVersions,
                        work.messages(),
                        memory,
                        (applying, round) -> deliver(applying, lagging::isLive, round, reached -> next = reached));
    }

    /** Runs a round with the versions of its first message, or only reads a page of them if they are not known yet. */
    private CompletableFuture<Boolean> withVersions(
            Fanout current,
            FormerVersions former,
            List<JournalBatch> messages,
            Reservation memory,
            BiFunction<Fanout, List<JournalBatch>, CompletableFuture<Boolean>> round) {
        long first = messages.get(0).first();
        if (!former.find(first)) {
            return CompletableFuture.completedFuture(true);
        }
        long end = former.end(first);
        List<JournalBatch> covered =
                messages.stream().takeWhile(message -> message.first() < end).toList();
        long routeBytes = routeBytes(fanoutBytes + former.heapBytes(first));
        return withMemory(memory, routeBytes, () -> {
            Fanout applying = former.addTo(current, first);
            return withMemory(
                    memory,
                    routeBytes + DeliveryRound.heapBytes(applying.routes(), covered),
                    () -> round.apply(applying, covered));
        });
    }

    private CompletableFuture<Boolean> rest() {
        return Futures.each(advancing, advance -> advance).thenApply(advanced -> false);
    }

    private CompletableFuture<Boolean> catchUp(Fanout compiled, long from, Reservation memory) {
        List<JournalBatch> messages =
                parts.replica().apply(new TopicQuery.Undelivered(topic, from)) instanceof TopicReply.Undelivered work
                        ? work.messages().stream()
                                .filter(message -> message.first() < next)
                                .toList()
                        : List.of();
        if (messages.isEmpty()) {
            lagging.caughtUp(from, next, next);
            trim(compiled);
            return CompletableFuture.completedFuture(true);
        }
        return withVersions(
                compiled,
                catchUpVersions,
                lagging.fullQueues().roundOf(messages),
                memory,
                (applying, round) -> deliver(
                        applying,
                        route -> lagging.catchesUp(route, from),
                        round,
                        reached -> lagging.caughtUp(from, reached, next)));
    }

    /** Replays take every other round. One whose subscription is live again must end before live messages go on. */
    private Optional<Replay> replayInTurn(Fanout compiled, TopicReply.Undelivered work) {
        List<Replay> replays = work.replays().stream()
                .filter(replay -> compiled.routes().stream()
                        .noneMatch(route -> route.subscription().id() == replay.subscription()
                                && (precedesLive(replay) ? lagging.waits(route) : !lagging.isReady(route))))
                .toList();
        rounds++;
        return replays.stream()
                .filter(TopicDelivery::precedesLive)
                .findFirst()
                .or(() -> replays.isEmpty()
                                || (rounds % 2 == 0 && !work.messages().isEmpty())
                        ? Optional.empty()
                        : Optional.of(replays.get(Math.floorMod(rounds / 2, replays.size()))));
    }

    /** Whether its subscription is live again. */
    private static boolean precedesLive(Replay replay) {
        return replay.resumes() && replay.end() != Long.MAX_VALUE;
    }

    private CompletableFuture<Boolean> deliver(
            Fanout compiled, Predicate<Fanout.Route> included, List<JournalBatch> messages, LongConsumer reached) {
        JournalBatch first = messages.getFirst();
        List<Fanout.Route> routes = compiled.routes().stream()
                .filter(route -> route.subscription().appliesTo(first.first()) && included.test(route))
                .toList();
        return refusedRoutes(compiled)
                .run(routes, first, passedOver -> deliver(compiled, included, passedOver, messages, reached));
    }

    private RefusedRoutes refusedRoutes(Fanout compiled) {
        return new RefusedRoutes(compiled, parts.tablet(), lagging, parts.executor());
    }

    private CompletableFuture<Boolean> deliver(
            Fanout compiled,
            Predicate<Fanout.Route> included,
            Map<Integer, String> passedOver,
            List<JournalBatch> messages,
            LongConsumer reached) {
        DeliveryRound round = DeliveryRound.live(
                new Destinations(parts.router(), parts.tablet(), topic, compiled, 0, lagging),
                included,
                passedOver,
                messages);
        // Earlier rounds are trimmed meanwhile. That may take longer than a round, because it waits behind publishes.
        CompletableFuture<?> room = advancing.size() < ADVANCING_MAX ? CompletableFuture.allOf() : advancing.remove();
        return round.run(parts.meters()).thenCombine(room, (refused, advanced) -> {
            report(refused);
            reached.accept(round.next());
            trim(compiled);
            return true;
        });
    }

    private void trim(Fanout compiled) {
        long first = lagging.firstNeeded(next);
        Optional<DeliveryProgress> progress = lagging.progress(compiled.routes(), next);
        if (first > 0 || progress.isPresent()) {
            advancing.add(execute(new TopicCommand.Advance(topic, first, progress)));
        }
    }

    private CompletableFuture<Boolean> replay(Fanout compiled, Replay replay, Reservation memory) {
        if (!precedesLive(replay)) {
            lagging.readOnlyArchive();
        }
        List<JournalBatch> messages = parts.replica().apply(new TopicQuery.Archived(topic, replay.next()))
                        instanceof TopicReply.Undelivered archived
                ? archived.messages().stream()
                        .filter(message -> message.first() < replay.end())
                        .toList()
                : List.of();
        List<Fanout.Route> route = compiled.routes().stream()
                .filter(one -> one.subscription().id() == replay.subscription()
                        && one.subscription().until() == Long.MAX_VALUE)
                .toList();
        return withMemory(
                memory,
                routeBytes(fanoutBytes) + DeliveryRound.heapBytes(route, messages),
                () -> messages.isEmpty()
                        ? replay(compiled, replay, route, Map.of(), messages)
                        : refusedRoutes(compiled)
                                .run(
                                        route,
                                        messages.getFirst(),
                                        passedOver -> replay(compiled, replay, route, passedOver, messages)));
    }

    private CompletableFuture<Boolean> replay(
            Fanout compiled,
            Replay replay,
            List<Fanout.Route> route,
            Map<Integer, String> passedOver,
            List<JournalBatch> messages) {
        DeliveryRound round = new DeliveryRound(
                new Destinations(parts.router(), parts.tablet(), topic, compiled, replay.id(), lagging),
                route,
                passedOver,
                messages);
        if (!route.isEmpty() && round.unreadable().isPresent()) {
            Fanout.Message unreadable = round.unreadable().get();
            String reason = "Message " + unreadable.id() + " of " + Instant.ofEpochMilli(unreadable.millis()) + ": "
                    + unreadable.unreadable().orElseThrow();
            // Live rounds must not use the routes from before, so this waits for the change.
            return execute(new TopicCommand.FailReplay(
                            topic,
                            replay.subscription(),
                            replay.id(),
                            reason + ". Nothing is delivered until the ReplayPolicy is set again or cleared"))
                    .thenApply(failed -> true);
        }
        return round.run(parts.meters())
                .thenAccept(this::report)
                .thenCompose(reported -> execute(
                        new TopicCommand.AdvanceReplay(topic, replay.subscription(), replay.id(), round.next())))
                .thenApply(advanced -> true);
    }

    private CompletableFuture<Reply> execute(Command command) {
        return parts.router()
                .execute(
                        parts.tablet(),
                        RequestId.NONE,
                        command,
                        System.nanoTime() + ADVANCE_NANOS,
                        OptionalLong.empty());
    }

    /** The next step reads the messages again, because the position or the revision may have changed. */
    private CompletableFuture<Boolean> compileRoutes(Reservation memory) {
        fanout.clear();
        if (!(parts.replica().apply(new TopicQuery.Routes(topic)) instanceof TopicReply.Routes routes)) {
            return CompletableFuture.completedFuture(true);
        }
        fanoutBytes = routes.subscriptions().stream()
                .mapToLong(FormerVersions::heapBytes)
                .sum();
        return withMemory(memory, routeBytes(fanoutBytes), () -> {
            compile(routes);
            return CompletableFuture.completedFuture(true);
        });
    }

    private void compile(TopicReply.Routes routes) {
        Fanout compiled = parts.fanouts().create(topic, routes);
        Optional<DeliveryProgress> progress = begun ? Optional.empty() : routes.progress();
        if (progress.isPresent() && lagging.resume(progress.get(), compiled.routes())) {
            next = progress.get().next();
        }
        begun = true;
        fanout = new SoftReference<>(compiled);
        liveVersions.revised();
        catchUpVersions.revised();
        lagging.fullQueues().clear();
        lagging.retryNow();
        revision = routes.revision();
        name = routes.settings().name();
        reported.clear();
    }

    /** Lists a sample of the refusals with their subscriptions. Losing one does no harm. */
    private void report(List<AttemptReport> refusals) {
        List<AttemptReport> fresh = new ArrayList<>();
        for (AttemptReport refusal : refusals) {
            DeliveryAttempt last = reported.get(refusal.subscription());
            DeliveryAttempt attempt = refusal.attempt();
            boolean repeated = last != null && last.answer().equals(attempt.answer());
            if (fresh.size() < REPORTS_MAX
                    && (last == null || !repeated || attempt.millis() - last.millis() > REPORT_MILLIS)) {
                reported.put(refusal.subscription(), attempt);
                fresh.add(refusal);
                if (!repeated) {
                    LOG.warn("a subscriber refuses messages topic={} reason={}", name, attempt.answer());
                }
            }
        }
        if (!fresh.isEmpty()) {
            var unused = execute(new TopicCommand.ReportAttempts(topic, fresh));
        }
    }
}
