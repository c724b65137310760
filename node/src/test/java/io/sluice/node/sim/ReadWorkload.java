package io.sluice.node.sim;

import io.sluice.node.command.Query;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.browse.BrowseCursor;
import io.sluice.node.model.queue.browse.BrowseFilter;
import io.sluice.node.model.queue.browse.BrowsedState;
import io.sluice.node.model.queue.browse.Selection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** What clients ask for that changes nothing, drawn from chance. */
final class ReadWorkload {
    private static final int BYTES_MAX = 1 << 20;

    private final SeededRandom random;

    ReadWorkload(SeededRandom random) {
        this.random = random;
    }

    Query one(ResourceId queue) {
        int what = random.below(100);
        if (what < 30) {
            return new QueueQuery.DescribeQueue(queue);
        }
        if (what < 55) {
            return new QueueQuery.Peek(queue);
        }
        if (what < 75) {
            return browse(queue);
        }
        if (what < 80) {
            return new QueueQuery.Trace(queue, queue, 1 + random.below(60));
        }
        if (what < 85) {
            return new QueueQuery.ListGroups(queue, Optional.empty(), 0, 1 + random.below(10));
        }
        if (what < 90) {
            return new QueueQuery.DescribeDelivery(queue);
        }
        return what < 95 ? new QueueQuery.ListTags(queue) : new QueueQuery.CountDeadLetters(browse(queue));
    }

    private QueueQuery.Browse browse(ResourceId queue) {
        List<BrowsedState> states =
                random.percent(50) ? List.of() : List.of(random.one(List.of(BrowsedState.values())));
        BrowseFilter filter = new BrowseFilter(
                states,
                random.percent(70) ? "" : random.one(Workload.GROUPS),
                random.percent(80) ? 0 : random.below(20_000),
                Long.MAX_VALUE,
                "",
                random.percent(90) ? Optional.empty() : Optional.of(Selection.DEAD));
        return new QueueQuery.Browse(
                queue,
                filter,
                BrowseCursor.START,
                random.percent(70) ? OptionalLong.empty() : OptionalLong.of(1 + random.below(20)),
                1 + random.below(20),
                BYTES_MAX,
                1 + random.below(100));
    }
}
