package io.sluice.node.state.tablet;

import com.google.protobuf.InvalidProtocolBufferException;
import io.sluice.node.command.codec.OutboxMessageCodec;
import io.sluice.node.state.RowCodec;
import io.sluice.record.v1.InboxRecord;
import io.sluice.record.v1.LaneRecord;
import io.sluice.record.v1.ParcelRecord;

/** Codecs of outbox and inbox rows. */
final class OutboxRowsCodec {
    static final RowCodec<OutboxChannelRow> LANE = new RowCodec<>() {
        @Override
        public byte[] encode(OutboxChannelRow row) {
            return LaneRecord.newBuilder()
                    .setFirst(row.first())
                    .setNext(row.next())
                    .build()
                    .toByteArray();
        }

        @Override
        public OutboxChannelRow decode(byte[] bytes) {
            try {
                LaneRecord record = LaneRecord.parseFrom(bytes);
                return new OutboxChannelRow(record.getFirst(), record.getNext());
            } catch (InvalidProtocolBufferException e) {
                throw new IllegalStateException("unreadable lane row", e);
            }
        }
    };

    static final RowCodec<OutboxRow> OUTBOX = new RowCodec<>() {
        @Override
        public byte[] encode(OutboxRow row) {
            return OutboxMessageCodec.toRecord(row.message()).toByteArray();
        }

        @Override
        public OutboxRow decode(byte[] bytes) {
            try {
                return new OutboxRow(OutboxMessageCodec.fromRecord(ParcelRecord.parseFrom(bytes)));
            } catch (InvalidProtocolBufferException e) {
                throw new IllegalStateException("unreadable outbox row", e);
            }
        }

        @Override
        public int weight(OutboxRow row) {
            return 256 + row.message().bytes();
        }
    };

    static final RowCodec<InboxRow> INBOX = new RowCodec<>() {
        @Override
        public byte[] encode(InboxRow row) {
            return InboxRecord.newBuilder()
                    .setNext(row.next())
                    .addAllRefused(row.refused())
                    .build()
                    .toByteArray();
        }

        @Override
        public InboxRow decode(byte[] bytes) {
            try {
                InboxRecord record = InboxRecord.parseFrom(bytes);
                return new InboxRow(record.getNext(), record.getRefusedList());
            } catch (InvalidProtocolBufferException e) {
                throw new IllegalStateException("unreadable inbox row", e);
            }
        }
    };

    private OutboxRowsCodec() {}
}
