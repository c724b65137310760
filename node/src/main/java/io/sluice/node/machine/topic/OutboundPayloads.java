package io.sluice.node.machine.topic;

import io.sluice.node.machine.ApplyContext;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.ResourceId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.topic.TopicTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The payloads of a topic's deliveries to outside endpoints. What the deliveries of one message have in common is
 * stored once, with a count of its uses, so that dead endpoints take the room of one.
 */
record OutboundPayloads(ResourceId topic) {
    /** Below this, a copy is about as small as a reference and its count. */
    private static final int SHARED_BYTES_MIN = 256;

    /** Forms of one message that can be shared: raw, signed, replayed, or for another protocol. */
    private static final int VARIANTS = 8;

    void store(ApplyContext context, Keys.InLine delivery, Bytes payload) {
        context.tx()
                .insert(
                        TopicTables.OUTBOUND_MESSAGES,
                        delivery,
                        new JournalBatch(delivery.number(), 1, context.nowMillis(), payload));
    }

    void storeShared(ApplyContext context, Keys.InLine delivery, DeliveryItem item, Bytes suffix) {
        boolean shared = item.payload().size() >= SHARED_BYTES_MIN && share(context.tx(), delivery, item);
        store(context, delivery, shared ? suffix : item.payload().concat(suffix));
    }

    JournalBatch read(View view, Keys.InLine delivery) {
        JournalBatch own = view.get(TopicTables.OUTBOUND_MESSAGES, delivery).orElseThrow();
        return view.get(TopicTables.PAYLOAD_REFERENCES, delivery)
                .map(reference -> new JournalBatch(
                        own.first(), 1, own.millis(), shared(view, reference).concat(own.records())))
                .orElse(own);
    }

    void delete(Tx tx, Keys.InLine delivery) {
        tx.delete(TopicTables.OUTBOUND_MESSAGES, delivery);
        release(tx, delivery);
    }

    /** The first deliveries of a subscription that have a shared payload, up to a number. */
    List<Keys.InLine> sharing(View view, long subscription, long last, int countMax) {
        List<Keys.InLine> found = new ArrayList<>();
        view.scan(
                TopicTables.PAYLOAD_REFERENCES,
                new Keys.InLine(topic, subscription, 0),
                new Keys.InLine(topic, subscription, last + 1),
                (key, reference) -> found.add(key) && found.size() < countMax);
        return found;
    }

    void release(Tx tx, Keys.InLine delivery) {
        tx.get(TopicTables.PAYLOAD_REFERENCES, delivery).map(this::key).ifPresent(key -> {
            tx.delete(TopicTables.PAYLOAD_REFERENCES, delivery);
            long uses = tx.get(TopicTables.PAYLOAD_USES, key).orElseThrow();
            if (uses > 1) {
                tx.put(TopicTables.PAYLOAD_USES, key, uses - 1);
            } else {
                tx.delete(TopicTables.PAYLOAD_USES, key);
                tx.delete(TopicTables.SHARED_PAYLOADS, key);
            }
        });
    }

    private boolean share(Tx tx, Keys.InLine delivery, DeliveryItem item) {
        for (int variant = 0; variant < VARIANTS; variant++) {
            long reference = item.number() * VARIANTS + variant;
            Optional<Long> uses = tx.get(TopicTables.PAYLOAD_USES, key(reference));
            if (uses.isEmpty()) {
                tx.put(
                        TopicTables.SHARED_PAYLOADS,
                        key(reference),
                        new JournalBatch(item.number(), 1, 0, item.payload()));
            }
            if (uses.isEmpty() || shared(tx, reference).equals(item.payload())) {
                tx.put(TopicTables.PAYLOAD_USES, key(reference), uses.orElse(0L) + 1);
                tx.insert(TopicTables.PAYLOAD_REFERENCES, delivery, reference);
                return true;
            }
        }
        return false;
    }

    private Bytes shared(View view, long reference) {
        return view.get(TopicTables.SHARED_PAYLOADS, key(reference))
                .orElseThrow()
                .records();
    }

    private Keys.InLine key(long reference) {
        return new Keys.InLine(topic, reference % VARIANTS, reference / VARIANTS);
    }
}
