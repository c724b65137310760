package io.sluice.node.machine.queue.ledger;

import io.sluice.node.command.QueueReply;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.queue.MessageHistory;
import io.sluice.node.model.queue.ThrottleReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Collects the messages of one receive. Each time a message of any queue is received, it passes here and nowhere else,
 * the nth time with lease n.
 */
public final class ReceiveBatch {
    private final int wanted;
    private final List<QueueReply.ReceivedOne> received = new ArrayList<>();

    public ReceiveBatch(int wanted) {
        this.wanted = wanted;
    }

    /** Number of messages still wanted. */
    public int missing() {
        return wanted - received.size();
    }

    public void add(long sequence, long lease, long firstReceivedMillis, MessageHistory history) {
        answer(sequence, lease, firstReceivedMillis, history);
    }

    /** Adds a message of a repeated attempt, which passed here before with the same lease. */
    public void again(long sequence, long lease, long firstReceivedMillis, MessageHistory history) {
        answer(sequence, lease, firstReceivedMillis, history);
    }

    public QueueReply.Received reply() {
        return reply(ThrottleReason.NOTHING);
    }

    /** The received messages, and what held back more. */
    public QueueReply.Received reply(ThrottleReason reason) {
        return new QueueReply.Received(received, reason);
    }

    private void answer(long sequence, long lease, long firstReceivedMillis, MessageHistory history) {
        received.add(new QueueReply.ReceivedOne(
                sequence,
                lease,
                firstReceivedMillis,
                0,
                Bytes.EMPTY,
                Optional.empty(),
                Optional.empty(),
                history.unseen()));
    }
}
