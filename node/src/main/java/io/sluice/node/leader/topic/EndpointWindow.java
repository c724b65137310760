package io.sluice.node.leader.topic;

import io.sluice.node.model.topic.OutboundDelivery;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * How much may be on its way to one outside endpoint. The window grows with each success and halves with each failure,
 * so a dead endpoint holds few connections.
 */
final class EndpointWindow {
    private static final int REQUESTS_MIN = 2;
    private static final int REQUESTS_MAX = 32;
    private static final int BYTES_MAX = 512 * 1024;

    /** Bounds what a new leader sends again. */
    private static final int UNRECORDED_MAX = 500;

    private final Set<Long> unrecorded = new TreeSet<>();
    private int window = REQUESTS_MIN;
    private int requests;
    private long bytes;

    /** When the next attempt is due by the rate. */
    private double pacedMillis;

    /** How many attempts may begin now. One tick's worth of the rate may begin at once. */
    int room(int rate, long nowMillis, long tickMillis) {
        pacedMillis = Math.max(pacedMillis, (double) (nowMillis - tickMillis));
        int paced =
                pacedMillis > nowMillis ? 0 : (int) Math.min(REQUESTS_MAX, 1 + (nowMillis - pacedMillis) * rate / 1000);
        return bytes >= BYTES_MAX
                ? 0
                : Math.min(paced, Math.min(window - requests, UNRECORDED_MAX - unrecorded.size()));
    }

    void began(OutboundDelivery delivery, int rate) {
        unrecorded.add(delivery.number());
        requests++;
        bytes += delivery.bytes();
        pacedMillis += 1000.0 / rate;
    }

    void ended(OutboundDelivery delivery, boolean well) {
        requests--;
        bytes -= delivery.bytes();
        window = well ? Math.min(REQUESTS_MAX, window + 1) : Math.max(REQUESTS_MIN, window / 2);
    }

    void recorded(long number) {
        unrecorded.remove(number);
    }

    /** Deliveries whose attempt has begun, and is not in the log yet. */
    List<Long> unrecorded() {
        return List.copyOf(unrecorded);
    }

    boolean isIdleSince(long millis) {
        return unrecorded.isEmpty() && pacedMillis < millis;
    }
}
