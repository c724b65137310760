package io.sluice.node.command.codec;

import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletReply;
import io.sluice.record.v1.ReplyRecord;

/** Encodes {@link TabletReply}. */
final class TabletReplyCodec {
    private TabletReplyCodec() {}

    static ReplyRecord toRecord(TabletReply reply) {
        return reply.accept(ToRecord.INSTANCE);
    }

    static Reply fromRecord(ReplyRecord record) {
        return switch (record.getReplyCase()) {
            case ACCEPTED -> new TabletReply.Accepted(record.getAccepted().getRefusedList());
            case UNFINISHED -> MoveRepliesCodec.fromRecord(record.getUnfinished());
            case PARCELS -> MoveRepliesCodec.fromRecord(record.getParcels());
            default -> throw new IllegalArgumentException("unexpected reply " + record.getReplyCase());
        };
    }

    private enum ToRecord implements TabletReply.Visitor<ReplyRecord> {
        INSTANCE;

        @Override
        public ReplyRecord accepted(TabletReply.Accepted reply) {
            return MoveRepliesCodec.toRecord(reply);
        }

        @Override
        public ReplyRecord unfinished(TabletReply.Unfinished reply) {
            return MoveRepliesCodec.toRecord(reply);
        }

        @Override
        public ReplyRecord messages(TabletReply.OutboxBatch reply) {
            return MoveRepliesCodec.toRecord(reply);
        }
    }
}
