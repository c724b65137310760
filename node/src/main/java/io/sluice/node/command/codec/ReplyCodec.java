package io.sluice.node.command.codec;

import io.sluice.node.command.Reply;
import io.sluice.node.model.Bytes;
import io.sluice.record.v1.ReplyRecord;

/** Encodes the replies that nodes send each other. */
public final class ReplyCodec {
    private static final MessageCodec<Reply, ReplyRecord> REPLY = new GeneratedCommandCodec().reply();

    private ReplyCodec() {}

    public static byte[] encode(Reply reply) {
        return REPLY.encode(reply);
    }

    public static Reply decode(byte[] bytes) {
        return REPLY.decode(new Bytes(bytes));
    }
}
