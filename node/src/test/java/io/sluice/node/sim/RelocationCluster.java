package io.sluice.node.sim;

import com.google.common.base.Throwables;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.Query;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.Machine;
import io.sluice.node.machine.catalog.Relocations;
import io.sluice.node.machine.part.StoredPlacement;
import io.sluice.node.model.Format;
import io.sluice.node.model.Invariant;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.DedicatedTablet;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.model.catalog.Relocation;
import io.sluice.node.model.catalog.ReplicaSet;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * A catalog, three shared tablets and a spare one, behind a router that follows queues as {@code TabletRouter} does.
 * Other simulations test replication, so these tablets commit by themselves.
 */
final class RelocationCluster implements Router {
    /** No attempt of a call arrives later than this after the call began. */
    static final int LATE_MILLIS_MAX = 4_000;

    static final List<TabletId> SHARED = List.of(new TabletId(1), new TabletId(2), new TabletId(3));

    private static final TabletId SPARE = new TabletId(4);
    private static final int CALL_MILLIS = LATE_MILLIS_MAX / 2;
    private static final List<PeerId> VOTERS = List.of(new PeerId(new NodeId("n1"), ""));

    final DeterministicTasks tasks = new DeterministicTasks(1_700_000_000_000L);
    final SeededRandom random;
    final Supplier<Machine> machines;
    final Observer observer;
    final List<RelocationTablet> tablets = new ArrayList<>();

    /** How many attempts lose their reply, and how many arrive once more, late. */
    int faultsPercent;

    /** Commands that do not reach a tablet. */
    BiPredicate<TabletId, Command> isCutOff = (tablet, command) -> false;

    /** Sees each entry before anybody gets its replies or effects. */
    interface Observer {
        void applied(RelocationTablet tablet, Entry entry, List<Reply> replies, List<Reply> filled);
    }

    RelocationCluster(long seed, Supplier<Machine> machines, Observer observer) {
        this.random = new SeededRandom(seed);
        this.machines = machines;
        this.observer = observer;
        IntStream.rangeClosed(0, SPARE.value())
                .forEach(id -> tablets.add(new RelocationTablet(new TabletId(id), this)));
    }

    void form() {
        tablets.forEach(RelocationTablet::start);
        await(send(
                TabletId.CATALOG,
                new CatalogCommand.Form("c", "00", List.of(VOTERS.getFirst().node()), SPARE.value())));
        Placement placement = placement().with(DedicatedTablet.spare(SPARE));
        for (int id = 1; id <= SPARE.value(); id++) {
            placement = placement.with(new ReplicaSet(new TabletId(id), 0, VOTERS, VOTERS, VOTERS));
        }
        await(send(TabletId.CATALOG, new CatalogCommand.SetPlacement(placement, 0)));
    }

    CatalogReply.Placed create(ResourceName name, Function<ResourceId, Command> create) {
        var placed = (CatalogReply.Placed) await(send(TabletId.CATALOG, new CatalogCommand.Reserve(name, true)));
        await(send(placed.tablet(), create.apply(placed.resource())));
        await(send(TabletId.CATALOG, new CatalogCommand.Activate(placed.resource())));
        return placed;
    }

    <T> T await(CompletableFuture<T> future) {
        Invariant.check(tasks.runUntil(future::isDone, 60_000), "a call ends");
        return future.join();
    }

    RelocationTablet tablet(TabletId id) {
        return tablets.get(id.value());
    }

    RelocationTablet catalog() {
        return tablet(TabletId.CATALOG);
    }

    Placement placement() {
        return catalog().read(StoredPlacement::get);
    }

    Optional<Relocation> activeRelocation() {
        return catalog().read(Relocations::last).filter(Relocation::isActive);
    }

    CompletableFuture<Reply> send(TabletId tablet, Command command) {
        return call(tablet, RequestId.NONE, command);
    }

    CompletableFuture<Reply> call(TabletId tablet, RequestId id, Command command) {
        return execute(tablet, id, command, 0, OptionalLong.empty());
    }

    @Override
    public CompletableFuture<Reply> execute(
            TabletId tablet, RequestId id, Command command, long deadlineNanos, OptionalLong waitMillis) {
        return route(tablet, command.addressee(), tasks.nowMillis() + CALL_MILLIS, at -> {
            if (isCutOff.test(at.id, command)) {
                return CompletableFuture.failedFuture(ProposeFailure.unknown("cut off"));
            }
            if (random.percent(faultsPercent)) {
                tasks.after(random.below(CALL_MILLIS), () -> {
                    var unused = at.propose(id, command);
                });
            }
            return at.propose(id, command).thenApply(reply -> {
                if (random.percent(faultsPercent)) {
                    throw ProposeFailure.unknown("the reply is lost");
                }
                return reply;
            });
        });
    }

    @Override
    public CompletableFuture<Reply> query(TabletId tablet, Query query, long deadlineNanos) {
        return route(
                tablet,
                query.addressee(),
                tasks.nowMillis() + CALL_MILLIS,
                at -> at.isUp()
                        ? CompletableFuture.completedFuture(at.ask(query))
                        : CompletableFuture.failedFuture(ProposeFailure.unknown("no leader")));
    }

    private CompletableFuture<Reply> route(
            TabletId tablet,
            Optional<ResourceId> addressee,
            long endMillis,
            Function<RelocationTablet, CompletableFuture<Reply>> attempt) {
        if (tasks.nowMillis() > endMillis) {
            return CompletableFuture.failedFuture(ProposeFailure.timedOut("no answer from " + tablet));
        }
        return pause(random.below(3))
                .thenCompose(sent -> attempt.apply(tablet(tablet)))
                .exceptionally(thrown -> new Reply.Rejected(RejectionCode.RELOCATING)) // both are retried
                .thenCompose(reply -> switch (reply) {
                    case Reply.Rejected(var code, var _)
                    when code == RejectionCode.RELOCATING ->
                        pause(1 + random.below(80)).thenCompose(over -> route(tablet, addressee, endMillis, attempt));
                    case Reply.Rejected(var code, var to)
                    when code == RejectionCode.RELOCATED ->
                        addressee.isPresent()
                                ? route(new TabletId(Integer.parseInt(to)), addressee, endMillis, attempt)
                                : CompletableFuture.failedFuture(ProposeFailure.unknown("a queue has left"));
                    default -> pause(random.below(3)).thenApply(over -> reply);
                });
    }

    CompletableFuture<Void> pause(long millis) {
        CompletableFuture<Void> over = new CompletableFuture<>();
        tasks.after(millis, () -> over.complete(null));
        return over;
    }

    /** Repeats a step for as long as it is wanted. Only failures of the cluster are expected. */
    void repeat(int pauseMillisMax, BooleanSupplier wanted, Supplier<CompletableFuture<?>> step) {
        tasks.after(1 + random.below(pauseMillisMax), () -> {
            if (wanted.getAsBoolean()) {
                var unused = step.get()
                        .whenComplete((done, thrown) -> tasks.after(0, () -> {
                            if (thrown != null && !(Throwables.getRootCause(thrown) instanceof ProposeFailure)) {
                                throw new AssertionError("a step has failed", thrown);
                            }
                            repeat(pauseMillisMax, wanted, step);
                        }));
            }
        });
    }

    @Override
    public Optional<CatalogReply.Placed> known(ResourceName name) {
        return catalog().ask(new CatalogQuery.Locate(name)) instanceof CatalogReply.Placed placed
                ? Optional.of(placed)
                : Optional.empty();
    }

    @Override
    public CompletableFuture<Reply> locate(ResourceName name, long deadlineNanos) {
        return query(TabletId.CATALOG, new CatalogQuery.Locate(name), deadlineNanos);
    }

    @Override
    public List<TabletId> unavailable() {
        return tablets.stream()
                .filter(tablet -> !tablet.isUp())
                .map(tablet -> tablet.id)
                .toList();
    }

    @Override
    public TabletId decoyTablet(ResourceName name) {
        return TabletId.CATALOG;
    }

    @Override
    public int format(TabletId tablet) {
        return Format.NEWEST;
    }

    @Override
    public Optional<NodeId> leaderOf(TabletId tablet) {
        return Optional.empty();
    }
}
