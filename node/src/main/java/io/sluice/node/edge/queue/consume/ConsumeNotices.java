package io.sluice.node.edge.queue.consume;

import io.sluice.api.v1.ConsumeResponse;
import io.sluice.api.v1.ConsumeWithheld;
import io.sluice.node.api.queue.UnsettledMessages;
import io.sluice.node.model.queue.ThrottleReason;

/**
 * Notifies the client of a stream why messages are withheld, and how many leased messages the stream no longer tracks.
 * Sends the latest state when it changes, at most once per {@value #PAUSE_MILLIS} ms. Runs in the stream's
 * {@code SynchronizationContext}.
 */
final class ConsumeNotices {
    static final long PAUSE_MILLIS = 1_000;

    private final ConsumeServices shared;
    private final ConsumeStream stream;
    private final UnsettledMessages held;
    private ThrottleReason reason = ThrottleReason.NOTHING;
    private ConsumeWithheld told = ConsumeWithheld.getDefaultInstance();
    private String unreadable = "";
    private boolean pausing;

    ConsumeNotices(ConsumeServices shared, ConsumeStream stream, UnsettledMessages held) {
        this.shared = shared;
        this.stream = stream;
        this.held = held;
    }

    /** Records the throttle reason of the latest poll. */
    void note(ThrottleReason newest) {
        reason = newest;
        tell();
    }

    /** The next notice has this text in place of the throttle reason. */
    void noteUnreadable(String text) {
        unreadable = text;
        tell();
    }

    private void tell() {
        ConsumeWithheld now = ConsumeWithheld.newBuilder()
                .setReason(unreadable.isEmpty() ? reason.text() : unreadable)
                .setForgotten(held.forgotten())
                .build();
        if (pausing || stream.isOver()) {
            return;
        }
        unreadable = "";
        if (now.equals(told)) {
            return;
        }
        told = now;
        stream.send(ConsumeResponse.newBuilder().setWithheld(now).build());
        pausing = shared.later(
                () -> stream.inOrder(() -> {
                    pausing = false;
                    tell();
                }),
                PAUSE_MILLIS);
    }
}
