package io.sluice.node.sim;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import io.sluice.node.cluster.placement.RelocationDuty;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Entry;
import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.fixture.StateDigest;
import io.sluice.node.machine.Effect;
import io.sluice.node.machine.Machine;
import io.sluice.node.machine.catalog.Relocations;
import io.sluice.node.machine.part.Hashes;
import io.sluice.node.machine.relocation.CopiedTables;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.model.catalog.Relocation;
import io.sluice.node.state.tablet.RelocationRow;
import io.sluice.node.state.tablet.RelocationRow.Stage;
import io.sluice.node.state.tablet.RelocationTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Relocates busy queues again and again, while tablets crash, clocks differ and channels stall. Even seeds have FIFO
 * queues. In the second half of a seed its {@link Disaster} strikes a relocation.
 */
final class RelocationSimulation {
    private static final int HALF_MILLIS = 7_000;

    /** Longer than replies are kept, and shorter than deduplication ids are. */
    private static final int JUMP_MILLIS = 130_000;

    private static final CompletableFuture<?> NOTHING = CompletableFuture.allOf();

    /** What an entry can do to a relocation: the steps of ADR 0041, and the ways out of them. */
    enum Step {
        RECORD,
        COPY,
        HOLD_FLOOD,
        CLOSE,
        REOPEN,
        OFFER,
        OPEN,
        LEAVE,
        END,
        CANCEL,
        TAKE_OFFER_BACK,
        DISCARD
    }

    enum Disaster {
        ABANDONED_TARGET,
        ABANDONED_SOURCE,
        DELETION,
        /** The source comes back only afterwards, and may still have its offer open. */
        ABANDONED_TARGET_OF_A_SILENT_SOURCE
    }

    /** @param struck absent if no relocation gave the opportunity */
    record Result(
            Multiset<Step> steps,
            Multiset<Step> crashes,
            Optional<Disaster> struck,
            List<String> digests,
            int outputs) {}

    private final RelocationCluster cluster;
    private final RelocationChecker checker;
    private final SeededRandom random;
    private final boolean fifo;
    private final Disaster disaster;
    private final Step disasterStep;
    private final Multiset<Step> steps = EnumMultiset.create(Step.class);
    private final Multiset<Step> crashes = EnumMultiset.create(Step.class);
    private final Map<TabletId, RelocationRow> stages = new TreeMap<>();
    private Optional<Relocation> recorded = Optional.empty();
    private Optional<RelocationWorkload> users = Optional.empty();
    private Optional<Disaster> struck = Optional.empty();
    private boolean faulty;
    private boolean mayStrike;
    private Optional<TabletId> abandoning = Optional.empty();
    private int floodsLeft = 1;

    RelocationSimulation(long seed, Supplier<Machine> machines) {
        cluster = new RelocationCluster(Hashes.mix(seed), machines, this::applied);
        fifo = seed % 2 == 0;
        checker = new RelocationChecker(cluster, fifo);
        random = cluster.random;
        disaster = Disaster.values()[(int) ((seed + seed / 4) % Disaster.values().length)];
        disasterStep = random.one(List.of(Step.RECORD, Step.COPY, Step.CLOSE, Step.OFFER, Step.OPEN, Step.LEAVE));
    }

    Result run() {
        cluster.form();
        cluster.repeat(200, () -> true, this::stepRelocation);
        cluster.repeat(500, () -> true, this::dropRetired);
        RelocationWorkload workload = new RelocationWorkload(cluster, checker, fifo);
        users = Optional.of(workload);
        faulty = true;
        cluster.faultsPercent = 5;
        workload.begin(() -> faulty);
        cluster.repeat(
                300,
                () -> faulty,
                () -> relocateOrCancel(random.one(workload.queues).id()));
        cluster.repeat(500, () -> faulty, this::disturb);
        cluster.tasks.runUntil(() -> false, HALF_MILLIS);
        cluster.tablets.forEach(tablet -> tablet.skewMillis += JUMP_MILLIS);
        cluster.tasks.runUntil(() -> false, HALF_MILLIS / 2);
        mayStrike = true;
        cluster.tasks.runUntil(() -> false, HALF_MILLIS / 2);
        faulty = false;
        cluster.faultsPercent = 0;
        cluster.tasks.runUntil(() -> false, RelocationCluster.LATE_MILLIS_MAX);
        awaitRest();
        checker.checkEnd(
                workload.queues.stream().map(RelocationWorkload.Queue::id).toList());
        return new Result(
                steps,
                crashes,
                struck,
                cluster.tablets.stream()
                        .map(tablet -> tablet.read(StateDigest::of))
                        .toList(),
                checker.outputCount());
    }

    /** No tablet crashes any more, so this also shows that the effects of a relocation wake all duties. */
    private void awaitRest() {
        for (int seconds = 0; !unfinished().isEmpty(); seconds++) {
            Rule.RELOCATION.holds(seconds < 60, "never ends: ", unfinished());
            cluster.tasks.runUntil(() -> false, 1_000);
        }
    }

    private List<Object> unfinished() {
        List<Object> work = new ArrayList<>(cluster.activeRelocation().stream().toList());
        work.addAll(retired());
        for (RelocationTablet tablet : cluster.tablets) {
            tablet.hints().stream()
                    .filter(hint -> switch (hint) {
                        case Effect.Level level -> level.dueMillis() < tablet.clockMillis();
                        case Effect.Scheduled scheduled -> scheduled.nextMillis() != Long.MAX_VALUE;
                        case Effect.Outgoing _, Effect.Moving _, Effect.Undelivered _ -> true;
                        default -> false;
                    })
                    .forEach(work::add);
        }
        work.addAll(cluster.unavailable());
        return work;
    }

    private CompletableFuture<?> stepRelocation() {
        return cluster.activeRelocation()
                .<CompletableFuture<?>>map(
                        active -> new RelocationDuty(cluster, any -> Optional.empty()).step(active, 0))
                .orElse(NOTHING);
    }

    /** As {@code CatalogDuties} does. */
    private CompletableFuture<?> dropRetired() {
        return Futures.each(
                retired(),
                one -> cluster.send(one.tablet(), new TabletCommand.DropResource(one.resource()))
                        .thenCompose(
                                dropped -> cluster.send(TabletId.CATALOG, new CatalogCommand.Forget(one.resource()))));
    }

    private List<CatalogReply.Retired> retired() {
        return ((CatalogReply.Cluster) cluster.catalog().ask(new CatalogQuery.DescribeCluster())).retired();
    }

    private CompletableFuture<?> relocateOrCancel(ResourceId queue) {
        Optional<Relocation> active = cluster.activeRelocation();
        if (active.isPresent() && random.percent(3)) {
            return cluster.send(
                    TabletId.CATALOG,
                    new CatalogCommand.CancelRelocation(active.get().number(), "why not"));
        }
        Optional<TabletId> target =
                Optional.of(random.one(RelocationCluster.SHARED)).filter(any -> random.percent(80));
        return cluster.send(
                TabletId.CATALOG,
                new CatalogCommand.BeginRelocation(queue, target.isEmpty(), target, OptionalLong.of(0)));
    }

    /** One fault for a while: a slow tablet, a clock that is ahead, or a channel that stalls. */
    private CompletableFuture<?> disturb() {
        RelocationTablet tablet = random.one(cluster.tablets);
        TabletId sender = cluster.activeRelocation().map(Relocation::source).orElse(tablet.id);
        long aheadMillis = random.percent(50) ? random.one(List.of(300L, 900L, 1_500L)) : 0;
        int commitMillisMax = tablet.commitMillisMax;
        tablet.skewMillis += aheadMillis;
        tablet.commitMillisMax = random.one(List.of(10, 60, 150));
        if (random.percent(70)) {
            TabletId receiver = random.one(RelocationCluster.SHARED);
            cluster.isCutOff = (to, command) -> to.equals(receiver)
                    && command instanceof TabletCommand.Accept accept
                    && accept.from().equals(sender);
        }
        return cluster.pause(random.below(3_500)).thenRun(() -> {
            tablet.skewMillis -= aheadMillis;
            tablet.commitMillisMax = commitMillisMax;
            cluster.isCutOff = (to, command) -> false;
        });
    }

    private void applied(RelocationTablet tablet, Entry entry, List<Reply> replies, List<Reply> filled) {
        Optional<Step> step = tablet.id.equals(TabletId.CATALOG) ? stepOfCatalog() : stepOf(tablet);
        if (step.equals(Optional.of(Step.OPEN)) && endsWithOffer(entry)) {
            checker.checkCopy(recorded.orElseThrow());
        }
        if (step.equals(Optional.of(Step.COPY))
                && tablet.read(RelocationTables::last).orElseThrow().isSource()) {
            Rule.RELOCATION.holds(cluster.activeRelocation().isPresent(), "the catalog knows of no relocation");
        }
        checker.applied(tablet, entry, replies, filled);
        step.ifPresent(steps::add);
        if (faulty) {
            step.ifPresent(taken -> after(taken, tablet));
        }
    }

    private static boolean endsWithOffer(Entry entry) {
        return entry.items().getLast().command() instanceof TabletCommand.Accept accept
                && accept.messages().getLast() instanceof OutboxMessage.CopyPart part
                && part.last()
                && entry.items().stream()
                                .filter(entry.items().getLast()::equals)
                                .count()
                        == 1;
    }

    private void after(Step step, RelocationTablet tablet) {
        if (step == disasterStep && mayStrike && struck.isEmpty() && random.percent(step == Step.COPY ? 20 : 100)) {
            strike(recorded.orElseThrow(), users.orElseThrow());
        }
        if (step == Step.COPY && floodsLeft > 0 && random.percent(1)) {
            floodsLeft--;
            users.orElseThrow().flood(recorded.orElseThrow().resource());
        }
        if (tablet.isUp() && random.percent(step == Step.COPY ? 1 : crashes.contains(step) ? 10 : 60)) {
            crashes.add(step);
            crash(tablet, random.below(random.percent(90) ? 300 : 3_000));
        }
    }

    private void crash(RelocationTablet tablet, int millis) {
        tablet.crash();
        cluster.tasks.after(millis, () -> {
            if (!tablet.isUp() && !abandoning.equals(Optional.of(tablet.id))) {
                tablet.start();
            }
        });
    }

    private void strike(Relocation relocation, RelocationWorkload workload) {
        TabletId lost = disaster == Disaster.ABANDONED_SOURCE ? relocation.source() : relocation.target();
        if (disaster != Disaster.DELETION && lost.equals(workload.topic.tablet())) {
            return;
        }
        struck = Optional.of(disaster);
        switch (disaster) {
            case DELETION -> workload.delete(relocation.resource());
            case ABANDONED_TARGET -> lose(lost);
            case ABANDONED_SOURCE -> {
                lose(lost);
                crash(cluster.tablet(relocation.target()), random.below(2 * RelocationCluster.LATE_MILLIS_MAX));
            }
            case ABANDONED_TARGET_OF_A_SILENT_SOURCE -> {
                crash(cluster.tablet(relocation.source()), 2 * RelocationCluster.LATE_MILLIS_MAX);
                cluster.tasks.after(random.below(2_000), () -> lose(lost));
            }
        }
    }

    private void lose(TabletId lost) {
        abandoning = Optional.of(lost);
        cluster.tablet(lost).crash();
        cluster.tasks.after(
                RelocationCluster.LATE_MILLIS_MAX,
                () -> cluster.repeat(50, () -> abandoning.isPresent(), () -> abandon(lost)));
    }

    /** An operator gives a tablet up when it has long had no leader. */
    private CompletableFuture<?> abandon(TabletId lost) {
        Placement placement = cluster.placement();
        if (placement.generation(lost) == 0) {
            return cluster.send(
                    TabletId.CATALOG,
                    new CatalogCommand.AbandonTablet(
                            placement.epoch(), placement.find(lost).orElseThrow(), new ResourceId(0)));
        }
        abandoning = Optional.empty();
        stages.remove(lost);
        cluster.tablet(lost).empty();
        checker.abandoned(cluster.tablet(lost));
        cluster.tablet(lost).start();
        return NOTHING;
    }

    private Optional<Step> stepOfCatalog() {
        Optional<Relocation> before = recorded;
        recorded = cluster.catalog().read(Relocations::last);
        return recorded.filter(now -> !before.equals(recorded) && now.state() != Relocation.State.CANCELLING)
                .map(now -> now.isActive() ? Step.RECORD : Step.END);
    }

    private Optional<Step> stepOf(RelocationTablet tablet) {
        return tablet.read(RelocationTables::last).flatMap(now -> {
            RelocationRow before =
                    Objects.requireNonNullElse(stages.put(tablet.id, now), RelocationRow.ended(0, now.resource(), ""));
            boolean present = tablet.read(view -> CopiedTables.hasQueue(view, now.resource()));
            return now.equals(before) ? Optional.empty() : step(before.stage(), now, present);
        });
    }

    private Optional<Step> step(Stage before, RelocationRow now, boolean present) {
        return Optional.ofNullable(
                switch (now.stage()) {
                    case COPYING ->
                        before == Stage.CLOSED
                                ? Step.REOPEN
                                : now.heldUntilMillis() > cluster.tasks.nowMillis() ? Step.HOLD_FLOOD : Step.COPY;
                    case CLOSED -> Step.CLOSE;
                    case OFFERED -> Step.OFFER;
                    case RECEIVING -> Step.COPY;
                    case ENDED ->
                        switch (before) {
                            case COPYING, CLOSED -> Step.CANCEL;
                            case OFFERED -> present ? Step.TAKE_OFFER_BACK : Step.LEAVE;
                            case RECEIVING -> present ? Step.OPEN : Step.DISCARD;
                            case ENDED -> null;
                        };
                });
    }
}
