package io.sluice.node.edge.rebalance;

import com.google.common.collect.Comparators;
import io.sluice.node.model.Limits;
import io.sluice.node.model.TabletId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Chooses the relocations that even out the load of shared tablets. Pure.
 *
 * <p>A tablet gives up queues only if afterwards it, and each tablet that takes one, has at most {@link #RELIEVED} of
 * the load that it had. So every plan lowers the loads in their descending order, and no series of plans leads back to
 * an earlier placement. The margin also keeps the noise of a measurement from causing a plan.
 *
 * @param planned the load of each tablet after the steps
 */
record Rebalancing(List<Step> steps, SortedMap<TabletId, Long> planned) {
    static final int STEPS_MAX = 16;

    /** Of each tablet, only so many of the busiest queues are considered. */
    static final int CANDIDATES_MAX = 32;

    /** Messages per second below which a tablet needs no relief. */
    static final long BUSY = 100;

    private static final double RELIEVED = 0.8;

    /** The share of a tablet's load by which a single step must lower the peak, to be worth a copy. */
    private static final double GAIN_MIN = 0.02;

    record Step(Load.Queue queue, TabletId from, TabletId to) {}

    /** Relieves the busiest tablet first. No queue relocates twice. */
    static Rebalancing of(List<Load> shared) {
        SortedMap<TabletId, Long> loads = new TreeMap<>();
        shared.forEach(one -> loads.put(one.tablet(), one.total()));
        Rebalancing plan = new Rebalancing(List.of(), loads);
        for (Load source : shared.stream()
                .filter(one -> one.total() >= BUSY)
                .sorted(Comparator.comparingLong(Load::total).reversed())
                .toList()) {
            plan = plan.relieving(source);
        }
        return plan;
    }

    /** How many of so many further shared tablets would get a queue. */
    static int usefulTablets(List<Load> shared, int further) {
        List<TabletId> imagined = IntStream.range(0, further)
                .mapToObj(index -> new TabletId(Limits.TABLETS_MAX + index))
                .toList();
        Rebalancing plan = of(Stream.concat(shared.stream(), imagined.stream().map(Load::idle))
                .toList());
        return (int) imagined.stream().filter(tablet -> plan.load(tablet) > 0).count();
    }

    /** The tablets that stay far busier than another one, mostly because of their topics and streams. */
    List<TabletId> heldByFixedLoad(List<Load> shared) {
        return shared.stream()
                .filter(one ->
                        one.fixed() >= BUSY && 2 * one.fixed() > load(one.tablet()) && one.fixed() > 2 * load(idlest()))
                .map(Load::tablet)
                .toList();
    }

    /** Returns this plan if the tablet cannot be relieved enough. */
    private Rebalancing relieving(Load source) {
        long before = load(source.tablet());
        List<Load.Queue> candidates = new ArrayList<>(source.queues().stream()
                .collect(Comparators.greatest(CANDIDATES_MAX, Comparator.comparingLong(Load.Queue::load))));
        Rebalancing plan = this;
        while (plan.steps.size() < STEPS_MAX) {
            Optional<Step> step = plan.bestStep(source.tablet(), candidates, before);
            if (step.isEmpty()) {
                break;
            }
            candidates.remove(step.get().queue());
            plan = plan.with(step.get());
        }
        return plan.load(source.tablet()) <= RELIEVED * before ? plan : this;
    }

    /** Of two queues that even out equally well, the quieter one goes. */
    private Optional<Step> bestStep(TabletId from, List<Load.Queue> candidates, long before) {
        TabletId to = idlest();
        long gap = load(from) - load(to);
        return candidates.stream()
                .filter(queue -> load(to) + queue.load() <= RELIEVED * before && gain(queue, gap) >= GAIN_MIN * before)
                .min(Comparator.comparingLong((Load.Queue queue) -> -gain(queue, gap))
                        .thenComparingLong(Load.Queue::load))
                .map(queue -> new Step(queue, from, to));
    }

    /** By how much the higher load of two tablets falls, if the queue goes to the one that has {@code gap} less. */
    private static long gain(Load.Queue queue, long gap) {
        return Math.min(queue.load(), gap - queue.load());
    }

    private Rebalancing with(Step step) {
        SortedMap<TabletId, Long> loads = new TreeMap<>(planned);
        loads.merge(step.from(), -step.queue().load(), Long::sum);
        loads.merge(step.to(), step.queue().load(), Long::sum);
        return new Rebalancing(Stream.concat(steps.stream(), Stream.of(step)).toList(), loads);
    }

    private TabletId idlest() {
        return Collections.min(planned.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    private long load(TabletId tablet) {
        return planned.getOrDefault(tablet, 0L);
    }
}
