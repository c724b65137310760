package io.sluice.node.machine.topic;

import io.sluice.node.machine.ApplyContext;
import io.sluice.node.model.Limits;
import io.sluice.node.model.topic.Publication;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.topic.DeduplicationRow;
import io.sluice.node.state.topic.TopicIndexRow;
import io.sluice.node.state.topic.TopicTables;
import java.util.Optional;
import java.util.function.LongSupplier;

/** Remembers the deduplication ids of a FIFO topic for five minutes. */
final class Deduplication {
    private final StoredTopic topic;
    private final ApplyContext context;
    private final Tx tx;

    Deduplication(StoredTopic topic, ApplyContext context) {
        this.topic = topic;
        this.context = context;
        this.tx = context.tx();
    }

    /** Returns the number of the message's original, or appends the message if it has none. */
    long once(Publication message, LongSupplier append) {
        String key =
                (topic.settings().deduplicatesByGroup() ? message.groupId() : "") + " " + message.deduplicationId();
        Optional<TopicIndexRow> original = tx.get(TopicTables.DEDUPLICATION, topic.key(key));
        if (original.isPresent() && expired(original.get().number()).isEmpty()) {
            return original.get().number();
        }
        long number = append.getAsLong();
        tx.put(TopicTables.DEDUPLICATION, topic.key(key), new TopicIndexRow(number));
        tx.insert(TopicTables.DEDUPLICATION_LOG, topic.key(number), new DeduplicationRow(key, context.nowMillis()));
        if (number == topic.state().deduplicationFloor()) {
            topic.scheduleSweep(context);
        }
        return number;
    }

    void forgetExpired() {
        long floor = topic.state().deduplicationFloor();
        for (long end = floor + context.cleanup().limit(); floor < end; floor++) {
            Optional<DeduplicationRow> row = expired(floor);
            if (row.isEmpty()) {
                break;
            }
            Keys.TextIn key = topic.key(row.get().key());
            // A later message may have reused the id.
            if (tx.get(TopicTables.DEDUPLICATION, key).orElseThrow().number() == floor) {
                tx.delete(TopicTables.DEDUPLICATION, key);
            }
            tx.delete(TopicTables.DEDUPLICATION_LOG, topic.key(floor));
        }
        long reached = floor;
        context.cleanup().spend(reached - topic.state().deduplicationFloor());
        topic.update(tx, state -> state.withDeduplicationFloor(reached));
    }

    private Optional<DeduplicationRow> expired(long number) {
        return tx.get(TopicTables.DEDUPLICATION_LOG, topic.key(number))
                .filter(row ->
                        context.downtimes().after(row.millis(), Limits.FIFO_MEMORY_MILLIS) <= context.nowMillis());
    }
}
