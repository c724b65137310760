package io.sluice.node.state.queue;

import io.sluice.codegen.Proto;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.queue.DeadLetterInfo;
import io.sluice.node.model.queue.MessageHistory;
import io.sluice.node.model.queue.MessageIdentity;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.queue.RedriveSource;
import java.util.Optional;

/**
 * A message: log time of its send, and its sealed payload.
 *
 * @param origin present if the message was sent to another queue
 * @param source the message as it was before a redrive brought it here
 * @param movedAs of a message that a move has given a new id: the one before
 */
public record MessageRow(
        long sentMillis,
        Bytes payload,
        Optional<MessageOrigin> origin,
        @Proto("redriven") Optional<RedriveSource> source,
        Optional<MessageOrigin> movedAs) {
    public MessageRow(long sentMillis, Bytes payload, Optional<MessageOrigin> origin, Optional<RedriveSource> source) {
        this(sentMillis, payload, origin, source, Optional.empty());
    }

    /** Message that did not come by a redrive. */
    public MessageRow(long sentMillis, Bytes payload, Optional<MessageOrigin> origin) {
        this(sentMillis, payload, origin, Optional.empty());
    }

    /** Its identity before its first move; empty if it was never moved. */
    public Optional<MessageIdentity> first() {
        return MessageOrigin.firstOf(origin, movedAs);
    }

    /** Approximate heap size of origin and source in bytes. */
    int weight() {
        return origin.map(MessageRow::weight).orElse(0)
                + movedAs.map(MessageRow::weight).orElse(0)
                + source.map(one -> 160 + weight(one.snapshot().origin())).orElse(0);
    }

    private static int weight(MessageOrigin origin) {
        return 160 + origin.deadLetter().map(MessageRow::weight).orElse(0);
    }

    private static int weight(DeadLetterInfo deadLetter) {
        return new MessageHistory(0, "", deadLetter.failed(), 0).weight();
    }

    /** Message that is in the queue it was sent to. */
    public MessageRow(long sentMillis, Bytes payload) {
        this(sentMillis, payload, Optional.empty());
    }
}
