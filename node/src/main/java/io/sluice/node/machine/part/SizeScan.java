package io.sluice.node.machine.part;

import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletQuery;
import io.sluice.node.command.TabletReply;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.quota.QueueLimits;
import io.sluice.node.model.quota.ResourceSize;
import io.sluice.node.model.quota.SizePosition;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.View;
import io.sluice.node.state.journal.JournalTables;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.queue.ScheduleTables;
import io.sluice.node.state.topic.TopicTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Reads one page of the sizes of a tablet's resources, from the counters that each kind keeps. */
public final class SizeScan {
    static final int ROWS_MAX = 1_000;

    private static final int TABLES = 5;

    private final View view;
    private final ResourceId end;
    private final List<ResourceSize> sizes = new ArrayList<>();
    private int rows;
    private Optional<SizePosition> next = Optional.empty();

    private SizeScan(View view, ResourceId end) {
        this.view = view;
        this.end = end;
    }

    public static Reply page(TabletQuery.Sizes query, View view) {
        ResourceId first = query.only().orElse(Keys.OfResource.FIRST.resource());
        SizeScan scan = new SizeScan(
                view,
                query.only().map(only -> new ResourceId(only.value() + 1)).orElse(Keys.OfResource.END.resource()));
        SizePosition from = query.from().equals(SizePosition.FIRST) ? new SizePosition(0, first, 0) : query.from();
        for (; from.table() < TABLES && scan.next.isEmpty(); from = new SizePosition(from.table() + 1, first, 0)) {
            scan.read(from);
        }
        return new TabletReply.Sizes(scan.sizes, scan.next);
    }

    private void read(SizePosition from) {
        switch (from.table()) {
            case 0 ->
                readWhole(
                        QueueTables.STATES,
                        from,
                        (queue, row) -> QueueSizes.of(queue, row, limits(queue, row.messages()))
                                .withKeys(row.keys().count()));
            case 1 ->
                readWhole(
                        ScheduleTables.STATES,
                        from,
                        (queue, row) -> QueueSizes.of(queue, row, limits(queue, row.count())));
            case 2 ->
                readParts(
                        JournalTables.JOURNALS,
                        from,
                        (resource, row) ->
                                ResourceSize.of(resource, row.next() - row.first(), row.bytes(), row.oldestMillis()));
            case 3 ->
                readParts(
                        TopicTables.BACKLOGS,
                        from,
                        (topic, row) -> ResourceSize.of(
                                topic,
                                (long) row.waiting() + row.failed(),
                                row.waitingBytes() + row.failedBytes(),
                                Long.MAX_VALUE));
            default ->
                readWhole(
                        TopicTables.STATES,
                        from,
                        (topic, row) -> ResourceSize.of(topic, 0, 0, Long.MAX_VALUE)
                                .withKeys(row.keys().count()));
        }
    }

    private <V> void readWhole(
            Table<Keys.OfResource, V> table, SizePosition from, BiFunction<ResourceId, V, ResourceSize> size) {
        view.scan(
                table,
                new Keys.OfResource(from.resource()),
                new Keys.OfResource(end),
                (key, row) -> add(new SizePosition(from.table(), key.resource(), 0), size.apply(key.resource(), row)));
    }

    private <V> void readParts(
            Table<Keys.InResource, V> table, SizePosition from, BiFunction<ResourceId, V, ResourceSize> size) {
        view.scan(
                table,
                new Keys.InResource(from.resource(), from.number()),
                new Keys.InResource(end, 0),
                (key, row) -> add(
                        new SizePosition(from.table(), key.resource(), key.number()), size.apply(key.resource(), row)));
    }

    /** Returns false if the page is full. */
    private boolean add(SizePosition position, ResourceSize size) {
        if (rows++ == ROWS_MAX) {
            next = Optional.of(position);
        } else if (size.messages() > 0 || size.keyBytes() > 0) {
            sizes.add(size);
        }
        return next.isEmpty();
    }

    /** An empty queue is left out anyway, so its settings are not read. */
    private QueueLimits limits(ResourceId queue, long messages) {
        return messages == 0
                ? QueueLimits.NONE
                : view.get(QueueTables.SETTINGS, new Keys.OfResource(queue))
                        .map(settings -> QueueLimits.of(settings.attributes()))
                        .orElse(QueueLimits.NONE);
    }
}
