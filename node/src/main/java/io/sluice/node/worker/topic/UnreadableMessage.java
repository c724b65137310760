package io.sluice.node.worker.topic;

import io.sluice.node.api.call.UnreadableData;
import io.sluice.node.leader.topic.Fanout;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.DeliveryItem;
import java.math.BigInteger;
import java.util.Optional;

/** A published message that cannot be decrypted. Dead-letter queues get it as it is stored, in case its key returns. */
record UnreadableMessage(String id, long millis, DeliveryItem stored, String reason) implements Fanout.Message {
    @Override
    public Optional<String> unreadable() {
        return Optional.of(reason);
    }

    @Override
    public boolean matches(Fanout.Route route) {
        return true;
    }

    @Override
    public Optional<String> obstacle(Fanout.Route route) {
        return unreadable();
    }

    @Override
    public DeliveryItem item(Fanout.Route route) {
        return stored;
    }

    @Override
    public long number() {
        return stored.number();
    }

    @Override
    public BigInteger hashKey() {
        throw new UnreadableData(reason);
    }

    @Override
    public Bytes record(Fanout.Route route) {
        throw new UnreadableData(reason);
    }
}
