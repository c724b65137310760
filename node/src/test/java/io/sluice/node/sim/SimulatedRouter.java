package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.codec.QueryCodec;
import io.sluice.node.fixture.StateDigest;
import io.sluice.node.machine.ApplyResult;
import io.sluice.node.machine.Effect;
import io.sluice.node.machine.Machine;
import io.sluice.node.model.Format;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A catalog and two data tablets of three replicas each, so that the real edge and leader code runs in a simulation.
 */
final class SimulatedRouter implements Router, ReplyChecker {
    static final String ACCOUNT = "000000000000";
    private static final int RETRY_MILLIS = 500;

    /** What the nodes are told that all of them understand. */
    int format = Format.NEWEST;

    /** Whether the nodes that start from now on evaluate policies for their pipes. */
    boolean checksPipes;

    /** How far the nodes' own clocks are ahead. */
    long clockAheadMillis;

    final DeterministicTasks tasks = new DeterministicTasks(1_700_000_000_000L);
    final SeededRandom random;

    /** Only reported; the tablets serve all the same, as they may when a report is stale. */
    List<TabletId> unavailable = List.of();

    /** Changes what the nodes read from their own replicas. */
    UnaryOperator<Reply> localReplies = reply -> reply;

    /** Queries that no leader answers. */
    Predicate<Query> failingQueries = query -> false;

    /** How many queries were sent to the leaders of data tablets. */
    int dataQueries;

    private final History history = new History(tasks);
    private final List<SimulatedCluster> tablets = new ArrayList<>();
    private final Set<RequestId> applied = new HashSet<>();
    private final Observer observer;
    private final List<CompletableFuture<?>> started = new ArrayList<>();
    private boolean faulty;

    /** Sees each command in the order of its log, without the retries of a request. */
    interface Observer {
        void applied(Command command, Reply reply, ReplicaStore rows);
    }

    SimulatedRouter(long seed, Supplier<Machine> machines, Supplier<ReplicaStore> stores, Observer observer) {
        this.random = new SeededRandom(seed);
        this.observer = observer;
        for (int i = 0; i < 3; i++) {
            List<SimulatedReplica> replicas = Stream.generate(() -> new SimulatedReplica(machines, stores.get()))
                    .limit(3)
                    .toList();
            tablets.add(new SimulatedCluster(this, tasks, random, history, replicas));
        }
    }

    void form() {
        tablets.forEach(SimulatedCluster::depose);
        NodeId node = new NodeId("n1");
        await(send(TabletId.CATALOG, new CatalogCommand.Form("c", "00", List.of(node), 2)));
        for (int i = 1; i < tablets.size(); i++) {
            await(send(TabletId.CATALOG, new CatalogCommand.ConfirmReplica(new TabletId(i), node)));
        }
    }

    /** Runs until nothing is left to do. */
    <T> T await(CompletableFuture<T> future) {
        tasks.run();
        assertThat(future).isDone();
        return future.join();
    }

    /** Repeats each actor's step among crashes and elections, then heals and lets the last steps end. */
    void underFaults(int millis, List<Supplier<CompletableFuture<?>>> actors) {
        tasks.after(millis, beginFaults());
        actors.forEach(this::repeat);
        tasks.run();
        started.forEach(this::await);
        started.clear();
    }

    /** Lets replicas crash and leaders change, until the result is run. */
    Runnable beginFaults() {
        faulty = true;
        List<Nemesis> all = tablets.stream()
                .map(tablet -> new Nemesis(tasks, random, history, tablet))
                .toList();
        for (Nemesis nemesis : all) {
            nemesis.skewMillisMax = 300; // A jump of minutes would end the window of request ids.
            nemesis.begin();
        }
        return () -> {
            faulty = false;
            for (Nemesis nemesis : all) {
                nemesis.end();
                nemesis.snapshots.forEach(kept -> kept.store().close());
            }
        };
    }

    private void repeat(Supplier<CompletableFuture<?>> actor) {
        if (faulty) {
            started.add(actor.get().thenRun(() -> tasks.after(1 + random.below(200), () -> repeat(actor))));
        }
    }

    CompletableFuture<Reply> send(TabletId tablet, Command command) {
        return execute(
                tablet,
                new RequestId(random.below(Integer.MAX_VALUE), tasks.nowMillis()),
                command,
                0,
                OptionalLong.empty());
    }

    SimulatedCluster tablet(TabletId tablet) {
        return tablets.get(tablet.value());
    }

    CompletableFuture<Void> pause(long millis) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        tasks.after(millis, () -> over.complete(null));
        return over;
    }

    /** Checks that the replicas of each tablet are equal, closes them, and returns their digests. */
    List<String> finish() {
        List<String> digests = new ArrayList<>();
        for (SimulatedCluster tablet : tablets) {
            tablet.replicas.forEach(tablet::catchUp);
            tablet.replicas.stream()
                    .map(replica -> replica.store().read(StateDigest::of))
                    .distinct()
                    .forEach(digests::add);
            tablet.replicas.forEach(replica -> replica.store().close());
        }
        Rule.C2_REPLICAS_EQUAL.holds(digests.size() == tablets.size(), digests);
        return digests;
    }

    @Override
    public CompletableFuture<Reply> execute(
            TabletId tablet, RequestId id, Command command, long deadlineNanos, OptionalLong waitMillis) {
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        Runnable propose = () -> tablet(tablet).propose(new Entry.Item(id, command), reply::complete);
        retry(reply, propose);
        if (faulty && random.percent(10)) {
            tasks.after(random.below(3_000), propose);
        }
        return reply;
    }

    @Override
    public CompletableFuture<Reply> query(TabletId tablet, Query query, long deadlineNanos) {
        if (failingQueries.test(query)) {
            return CompletableFuture.failedFuture(
                    new ApiFailure(ErrorShape.SERVICE_UNAVAILABLE, "There is no leader."));
        }
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        dataQueries += tablet.equals(TabletId.CATALOG) ? 0 : 1;
        Query sent = QueryCodec.decode(QueryCodec.encode(query));
        retry(
                reply,
                () -> tablet(tablet)
                        .leader()
                        .ifPresent(leader -> reply.complete(leader.query(sent, tasks.nowMillis() + clockAheadMillis))));
        return reply;
    }

    private void retry(CompletableFuture<Reply> reply, Runnable attempt) {
        if (!reply.isDone()) {
            tasks.after(1 + random.below(5), attempt);
            tasks.after(RETRY_MILLIS, () -> retry(reply, attempt));
        }
    }

    @Override
    public Optional<CatalogReply.Placed> known(ResourceName name) {
        return stale(TabletId.CATALOG, new CatalogQuery.Locate(name))
                .filter(CatalogReply.Placed.class::isInstance)
                .map(CatalogReply.Placed.class::cast);
    }

    @Override
    public CompletableFuture<Reply> locate(ResourceName name, long deadlineNanos) {
        return known(name)
                .map(CompletableFuture::<Reply>completedFuture)
                .orElseGet(() -> query(TabletId.CATALOG, new CatalogQuery.Locate(name), deadlineNanos));
    }

    @Override
    public List<TabletId> unavailable() {
        return unavailable;
    }

    @Override
    public TabletId decoyTablet(ResourceName name) {
        return TabletId.CATALOG;
    }

    @Override
    public int format(TabletId tablet) {
        return format;
    }

    @Override
    public Optional<NodeId> leaderOf(TabletId tablet) {
        return Optional.empty();
    }

    @Override
    public void applied(Entry entry, ApplyResult result, List<Reply> filled, ReplicaStore rows) {
        for (int i = 0; i < filled.size(); i++) {
            Entry.Item item = entry.items().get(i);
            if (item.requestId().equals(RequestId.NONE) || applied.add(item.requestId())) {
                observer.applied(item.command(), filled.get(i), rows);
            }
        }
    }

    @Override
    public void asked(Query query, Reply reply, long clockMillis) {}

    @Override
    public void level(Effect.Level level, long atMillis) {}

    CompletableFuture<CatalogReply.Placed> create(ResourceName name, Function<ResourceId, Command> create) {
        return send(TabletId.CATALOG, new CatalogCommand.Reserve(name, true))
                .thenApply(CatalogReply.Placed.class::cast)
                .thenCompose(placed -> send(placed.tablet(), create.apply(placed.resource()))
                        .thenCompose(created -> send(TabletId.CATALOG, new CatalogCommand.Activate(placed.resource())))
                        .thenApply(active -> placed));
    }

    private Optional<Reply> stale(TabletId tablet, Query query) {
        return Optional.of(random.one(tablet(tablet).replicas))
                .filter(SimulatedReplica::up)
                .map(replica -> replica.query(query, tasks.nowMillis() + clockAheadMillis));
    }
}
