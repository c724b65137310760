package io.sluice.node.leader.quota;

import io.sluice.node.cluster.routing.TabletSizes;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.Relocation;
import io.sluice.node.model.quota.ResourceSize;
import io.sluice.node.model.quota.ResourceUsage;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Collects the sizes of all resources from their tablets. Nothing of it is logged: a new leader of the catalog begins
 * anew. Blocks; for one thread at a time.
 */
final class UsageSurvey {
    /** So many of the largest resources are kept. The sums of accounts cover all. */
    static final int LARGEST_MAX = 10_000;

    /** For so long a silent tablet counts with what it last stored, and then as empty, so that it blocks nobody. */
    static final long SILENCE_MILLIS = 60_000;

    /** Growth is measured over one to two such periods. */
    private static final long GROWTH_MILLIS = 60_000;

    private final ClusterReader cluster;
    private final Map<TabletId, Heard> heard = new HashMap<>();

    /** The bytes of the largest resources at two earlier moments, the older one first. */
    private final Deque<Sample> samples = new ArrayDeque<>();

    /** The resource of the last relocation, and the first tablet on which this survey has met it. */
    private Optional<ResourceId> relocating = Optional.empty();

    private Optional<TabletId> relocatingOn = Optional.empty();

    /** The sums by account that a tablet last gave; absent if it has been silent since it was first asked. */
    private record Heard(long millis, Optional<Map<String, ResourceSize>> byAccount) {}

    private record Sample(long millis, Map<ResourceId, Long> bytes) {}

    UsageSurvey(ClusterReader cluster) {
        this.cluster = cluster;
    }

    Usage take(long nowMillis) {
        Largest largest = new Largest();
        SortedMap<String, ResourceSize> byAccount = new TreeMap<>();
        boolean complete = true;
        boolean settled = true;
        int furtherPages = 0;
        relocating = cluster.query(TabletId.CATALOG, new CatalogQuery.GetRelocation())
                .flatMap(reply -> ((CatalogReply.LastRelocation) reply).relocation())
                .map(Relocation::resource);
        relocatingOn = Optional.empty();
        List<TabletId> tablets = cluster.dataTablets();
        heard.keySet().retainAll(tablets);
        for (TabletId tablet : tablets) {
            int read = read(tablet, largest, nowMillis);
            furtherPages += Math.max(0, read - 1);
            complete &= read > 0;
            Heard last = heard.computeIfAbsent(tablet, any -> new Heard(nowMillis, Optional.empty()));
            if (nowMillis - last.millis < SILENCE_MILLIS) {
                settled &= last.byAccount.isPresent();
                last.byAccount.ifPresent(
                        sums -> sums.forEach((id, sum) -> byAccount.merge(id, sum, ResourceSize::plus)));
            }
        }
        List<ResourceUsage> resources = withGrowth(largest.sorted(), nowMillis);
        if (complete) {
            sample(resources, nowMillis);
        }
        return new Usage(resources, !largest.dropped, byAccount, complete, settled, furtherPages);
    }

    /** Returns the number of pages; 0 if the tablet does not answer. */
    private int read(TabletId tablet, Largest largest, long nowMillis) {
        Map<String, ResourceSize> byAccount = new HashMap<>();
        try {
            int pages = TabletSizes.forEach(
                    query -> cluster.query(tablet, query),
                    size -> cluster.name(size.resource())
                            .filter(any -> counts(size.resource(), tablet))
                            .ifPresent(name -> {
                                byAccount.merge(name.account(), size.forAccount(), ResourceSize::plus);
                                if (size.messages() > 0) {
                                    largest.add(new ResourceUsage(name, size, 0));
                                }
                            }));
            heard.put(tablet, new Heard(nowMillis, Optional.of(byAccount)));
            return pages;
        } catch (ProposeFailure silent) {
            return 0;
        }
    }

    /** A survey can meet a relocating resource on two tablets, and its account would then seem to be over its quota. */
    private boolean counts(ResourceId resource, TabletId tablet) {
        if (!relocating.equals(Optional.of(resource))) {
            return true;
        }
        relocatingOn = relocatingOn.or(() -> Optional.of(tablet));
        return relocatingOn.equals(Optional.of(tablet));
    }

    private List<ResourceUsage> withGrowth(List<ResourceUsage> resources, long nowMillis) {
        Sample before = samples.peekFirst();
        if (before == null || before.millis >= nowMillis) {
            return resources;
        }
        double minutes = (nowMillis - before.millis) / 60_000.0;
        return resources.stream()
                .map(one -> new ResourceUsage(
                        one.name(),
                        one.size(),
                        Math.round((one.size().bytes()
                                        - before.bytes.getOrDefault(one.size().resource(), 0L))
                                / minutes)))
                .toList();
    }

    private void sample(List<ResourceUsage> resources, long nowMillis) {
        if (samples.isEmpty() || nowMillis - samples.getLast().millis >= GROWTH_MILLIS) {
            Map<ResourceId, Long> bytes = new HashMap<>();
            resources.forEach(one -> bytes.put(one.size().resource(), one.size().bytes()));
            samples.add(new Sample(nowMillis, bytes));
        }
        if (samples.size() > 2) {
            samples.removeFirst();
        }
    }

    /** Adds up the parts of resources, and drops the smaller resources whenever it holds too many. */
    private static final class Largest {
        private final Map<ResourceId, ResourceUsage> resources = new HashMap<>();
        private boolean dropped;

        void add(ResourceUsage part) {
            resources.merge(
                    part.size().resource(),
                    part,
                    (sum, more) -> new ResourceUsage(sum.name(), sum.size().plus(more.size()), 0));
            if (resources.size() == 2 * LARGEST_MAX) {
                List<ResourceUsage> kept = sorted();
                resources.clear();
                kept.forEach(one -> resources.put(one.size().resource(), one));
            }
        }

        List<ResourceUsage> sorted() {
            dropped |= resources.size() > LARGEST_MAX;
            return resources.values().stream()
                    .sorted(Comparator.comparing(ResourceUsage::size, ResourceSize.BY_BYTES))
                    .limit(LARGEST_MAX)
                    .toList();
        }
    }
}
