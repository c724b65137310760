package io.sluice.node.worker.enqueue;

import io.sluice.api.v1.ShardRecord;
import io.sluice.node.api.stream.RecordMessages;
import io.sluice.node.leader.DeliveryBatches;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.DeliveryBatch;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.worker.pipe.KplAggregates;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.ListIterator;
import java.util.function.Predicate;

/**
 * Makes the deliveries for one page of a shard, in steps: a page of aggregates can hold hundreds of thousands of user
 * records. Those have a cursor of their own, and the order holds because every sender delivers in order.
 */
final class PipedRecords {
    private static final int STEP_RECORDS = 1_000;

    private final Iterator<ShardRecord> records;
    private final RecordMessages messages;
    private final Predicate<ShardRecord> filter;

    /** Those of an aggregate, or a single record that becomes several messages. */
    private ListIterator<ShardRecord> userRecords = Collections.emptyListIterator();

    private boolean ofAggregate;
    private int nextSubNumber;

    PipedRecords(List<ShardRecord> records, RecordMessages messages, Predicate<ShardRecord> filter) {
        this.records = records.iterator();
        this.messages = messages;
        this.filter = filter;
    }

    boolean hasMore() {
        return records.hasNext() || userRecords.hasNext();
    }

    /** The next commands, to be applied in order. */
    List<DeliveryBatch> next(ResourceId stream, ResourceId queue, Pipe.Cursor whole) {
        Pipe.Cursor aggregated = new Pipe.Cursor(whole.group(), whole.shard(), true);
        DeliveryBatches batches = new DeliveryBatches(stream);
        for (int left = STEP_RECORDS; left > 0 && hasMore(); ) {
            Pipe.Cursor cursor = userRecords.hasNext() ? aggregated : whole;
            List<DeliveryItem> run = new ArrayList<>();
            for (; left > 0 && hasMore() && userRecords.hasNext() == cursor.aggregated(); left--) {
                run.addAll(cursor.aggregated() ? nextUserRecord(cursor) : nextRecord());
            }
            if (!run.isEmpty()) {
                batches.add(queue, cursor.number(), Bytes.EMPTY, true, run);
            }
        }
        return batches.finish();
    }

    private List<DeliveryItem> nextRecord() {
        ShardRecord record = records.next();
        List<ShardRecord> unpacked = KplAggregates.unpack(record);
        ofAggregate = !unpacked.isEmpty();
        if (!ofAggregate && messages.partsOf(record) == 1) {
            return filter.test(record) ? messages.items(record) : List.of();
        }
        userRecords = (ofAggregate ? unpacked : List.of(record)).listIterator();
        nextSubNumber = 0;
        return List.of();
    }

    /** Each part has a number of its own, which does not depend on the filter. */
    private List<DeliveryItem> nextUserRecord(Pipe.Cursor cursor) {
        int index = userRecords.nextIndex();
        ShardRecord record = userRecords.next();
        int first = nextSubNumber;
        nextSubNumber += messages.partsOf(record);
        if (!filter.test(record)) {
            return List.of();
        }
        List<DeliveryItem> numbered = new ArrayList<>();
        for (DeliveryItem part : ofAggregate ? messages.userItems(record, index) : messages.items(record)) {
            long number = cursor.firstItemOf(part.number()) + first + numbered.size();
            numbered.add(new DeliveryItem(number, part.payload(), part.groupId()));
        }
        return numbered;
    }
}
