package io.sluice.node.edge.rebalance;

import com.google.common.collect.Comparators;
import com.google.common.primitives.ImmutableLongArray;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.QueueCount;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Measures the load of a tablet by reading its counters twice. What only one of the samples has counts as idle: a queue
 * that has just relocated brings old counters along. Blocks.
 *
 * @param leaders answers a query at the leader of a tablet
 */
record LoadSurvey(BiFunction<TabletId, Query, Reply> leaders, LongSupplier clockNanos) {
    static final int PAGE = 1_000;

    private static final int JOURNALS_MAX = 10_000;

    /**
     * The counters of a tablet. Takes 16 bytes for each queue.
     *
     * @param queues their ids, ascending
     * @param passed for each of them, the messages that have entered it plus those that have left it
     * @param appended the records that the journals of topics and streams have got
     */
    record Sample(
            TabletId tablet,
            long nanos,
            ImmutableLongArray queues,
            ImmutableLongArray passed,
            Map<Journal, Long> appended) {}

    record Journal(ResourceId resource, int index) {}

    Sample sample(TabletId tablet) {
        long nanos = clockNanos.getAsLong();
        Map<Journal, Long> appended = new HashMap<>();
        Stream.concat(
                        read(tablet, new TopicQuery.Statistics(JOURNALS_MAX), TopicReply.Statistics.class)
                                .journals()
                                .stream(),
                        read(tablet, new StreamQuery.Statistics(JOURNALS_MAX), StreamReply.Statistics.class)
                                .journals()
                                .stream())
                .forEach(one -> appended.put(new Journal(one.resource(), one.index()), one.appended()));
        ImmutableLongArray.Builder queues = ImmutableLongArray.builder();
        ImmutableLongArray.Builder passed = ImmutableLongArray.builder();
        long after = 0;
        List<QueueCount> page;
        do {
            page = read(tablet, new QueueQuery.CountMessages(after, PAGE), QueueReply.Counted.class)
                    .queues();
            for (QueueCount count : page) {
                after = count.queue().value();
                queues.add(after);
                passed.add(count.added() + (count.added() - count.stored()));
            }
        } while (page.size() == PAGE);
        return new Sample(
                tablet, nanos, queues.build().trimmed(), passed.build().trimmed(), appended);
    }

    /** The load of a sample's tablet from then until now. */
    Load since(Sample first) {
        Sample second = sample(first.tablet());
        double seconds = (double) (second.nanos() - first.nanos()) / 1e9;
        long fixed = second.appended().entrySet().stream()
                .mapToLong(now ->
                        Math.max(0, now.getValue() - first.appended().getOrDefault(now.getKey(), now.getValue())))
                .sum();
        Map<ResourceId, Long> passed = passedBetween(first, second);
        long total = fixed + passed.values().stream().mapToLong(Long::longValue).sum();
        List<Load.Queue> busiest = passed.entrySet().stream()
                .collect(Comparators.greatest(Rebalancing.CANDIDATES_MAX, Map.Entry.comparingByValue()))
                .stream()
                .flatMap(queue -> relocatable(queue.getKey(), first.tablet()).stream()
                        .map(name -> new Load.Queue(name, (long) (queue.getValue() / seconds))))
                .toList();
        return new Load(first.tablet(), (long) (total / seconds), (long) (fixed / seconds), busiest);
    }

    /** Has only the queues that were in use. */
    private static Map<ResourceId, Long> passedBetween(Sample first, Sample second) {
        Map<ResourceId, Long> passed = new HashMap<>();
        for (int now = 0; now < second.queues().length(); now++) {
            long id = second.queues().get(now);
            int before = Collections.binarySearch(first.queues().asList(), id);
            long more =
                    before < 0 ? 0 : second.passed().get(now) - first.passed().get(before);
            if (more > 0) {
                passed.put(new ResourceId(id), more);
            }
        }
        return passed;
    }

    /** Empty for a hidden queue of another resource, and for one that is deleted or is only a copy here. */
    private Optional<ResourceName> relocatable(ResourceId queue, TabletId tablet) {
        return read(TabletId.CATALOG, new CatalogQuery.GetName(queue), CatalogReply.Names.class).names().stream()
                .filter(name -> name.kind() == ResourceKind.QUEUE
                        && leaders.apply(TabletId.CATALOG, new CatalogQuery.Locate(name))
                                instanceof CatalogReply.Placed placed
                        && placed.resource().equals(queue)
                        && placed.tablet().equals(tablet))
                .findFirst();
    }

    <R extends Reply> R read(TabletId tablet, Query query, Class<R> type) {
        Reply reply = leaders.apply(tablet, query);
        if (!type.isInstance(reply)) {
            throw ProposeFailure.overloaded(tablet + " cannot tell its load now");
        }
        return type.cast(reply);
    }
}
