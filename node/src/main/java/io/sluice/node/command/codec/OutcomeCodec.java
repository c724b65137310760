package io.sluice.node.command.codec;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.record.v1.DoneRecord;
import io.sluice.record.v1.RejectedRecord;
import io.sluice.record.v1.ReplyRecord;

/** Encodes success and rejection, which are replies of their own and also results of batch entries. */
final class OutcomeCodec {

    static final ReplyRecord DONE =
            ReplyRecord.newBuilder().setDone(DoneRecord.getDefaultInstance()).build();

    private OutcomeCodec() {}

    static ReplyRecord toRecord(Reply.Rejected reply) {
        return ReplyRecord.newBuilder()
                .setRejected(RejectedRecord.newBuilder()
                        .setCode(reply.code().number())
                        .setDetail(reply.detail()))
                .build();
    }

    static Reply fromRecord(RejectedRecord record) {
        return new Reply.Rejected(RejectionCode.of(record.getCode()), record.getDetail());
    }
}
