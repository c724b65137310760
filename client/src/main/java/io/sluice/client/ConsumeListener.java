package io.sluice.client;

import java.util.List;
import java.util.Map;

/** Receives the events of a {@link ConsumeStream}, one at a time, on a client thread that must not be blocked. */
public interface ConsumeListener {

    /** The stream is open on this node. */
    void started(String nodeId);

    /** The stream is a session. Called before {@link #started}, and only for sessions. */
    default void sessionBegun() {}

    /** The session has lost the leases of these messages. Other consumers may receive them, or already have. */
    default void leasesLost(List<String> receipts) {}

    /**
     * The reason why messages are held back has changed. Called at most once a second.
     *
     * @param reason one of the reasons of {@link ReceivedMessages#withheld}, such as {@code paused}; empty when nothing
     *     is held back any more
     * @param forgotten without a session, the number of messages of this stream that the node no longer tracks because
     *     there are too many; it does not return them to the queue when the stream ends, so they stay hidden until
     *     their visibility timeout ends
     */
    default void withheld(String reason, long forgotten) {}

    /** Delivers messages; each uses one credit. */
    void received(List<ReceivedMessage> messages);

    /**
     * Result of the acknowledge, extend or release with this tag.
     *
     * @param succeeded number of receipts that took effect
     * @param failed the receipts that did not take effect, with the reason
     */
    void outcome(long tag, int succeeded, Map<String, BatchResult.Failure> failed);

    /** The stream has ended, whether closed by the client or by the node. No further events follow. */
    void ended(SluiceException reason);
}
