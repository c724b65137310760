package io.sluice.client.bench.load;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/**
 * Accounts for every message by its sender and number: acknowledged, received, deleted. Uses three bits per message.
 * Thread-safe.
 *
 * <p>Lost: acknowledged but never received. Duplicated: any delivery of a message after its first. Redelivered after
 * delete: any delivery after the delete was acknowledged.
 */
public final class Ledger {
    private final List<Lane> lanes = new ArrayList<>();
    private final LongAdder received = new LongAdder();
    private final LongAdder duplicated = new LongAdder();
    private final LongAdder redeliveredAfterDelete = new LongAdder();

    /** The messages of one sender. */
    private record Lane(Bits acknowledged, Bits received, Bits deleted) {}

    public Ledger(int laneCount) {
        for (int i = 0; i < laneCount; i++) {
            lanes.add(new Lane(new Bits(), new Bits(), new Bits()));
        }
    }

    /** Records an acknowledged send. */
    public void acknowledged(int lane, long number) {
        lanes.get(lane).acknowledged().add(number);
    }

    /** Records a delivery; returns whether it is the first of this message. */
    public boolean delivered(int lane, long number) {
        Lane books = lanes.get(lane);
        boolean first = books.received().add(number);
        if (first) {
            received.increment();
        } else {
            duplicated.increment();
        }
        if (books.deleted().contains(number)) {
            redeliveredAfterDelete.increment();
        }
        return first;
    }

    /** Records an acknowledged delete. */
    public void deleted(int lane, long number) {
        lanes.get(lane).deleted().add(number);
    }

    /** Number of messages delivered at least once. */
    public long received() {
        return received.sum();
    }

    /** Number of messages acknowledged but never received. */
    public long lost() {
        return lanes.stream()
                .mapToLong(lane -> lane.acknowledged().countWithout(lane.received()))
                .sum();
    }

    /** Number of messages acknowledged but not deleted yet. */
    public long undeleted() {
        return lanes.stream()
                .mapToLong(lane -> lane.acknowledged().countWithout(lane.deleted()))
                .sum();
    }

    /** Number of deliveries after the first. */
    public long duplicated() {
        return duplicated.sum();
    }

    /** Number of deliveries after an acknowledged delete. */
    public long redeliveredAfterDelete() {
        return redeliveredAfterDelete.sum();
    }
}
