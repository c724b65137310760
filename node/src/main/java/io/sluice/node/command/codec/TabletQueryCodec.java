package io.sluice.node.command.codec;

import io.sluice.node.command.Query;
import io.sluice.node.command.TabletQuery;
import io.sluice.node.model.TabletId;
import io.sluice.record.v1.OutboxQuery;
import io.sluice.record.v1.QueryRecord;
import io.sluice.record.v1.UnfinishedQuery;

/** Encodes {@link TabletQuery}. */
final class TabletQueryCodec {
    private TabletQueryCodec() {}

    static QueryRecord toRecord(TabletQuery query) {
        return query.accept(ToRecord.INSTANCE, QueryRecord.newBuilder());
    }

    static Query fromRecord(QueryRecord record) {
        return switch (record.getQueryCase()) {
            case UNFINISHED -> new TabletQuery.Unfinished();
            case OUTBOX -> outbox(record.getOutbox());
            default -> throw new IllegalArgumentException("unexpected query " + record.getQueryCase());
        };
    }

    private static Query outbox(OutboxQuery record) {
        return new TabletQuery.Outbox(new TabletId(record.getTo()), record.getParcelsMax(), record.getBytesMax());
    }

    private enum ToRecord implements TabletQuery.Rules<QueryRecord.Builder, QueryRecord> {
        INSTANCE;

        @Override
        public QueryRecord unfinished(TabletQuery.Unfinished query, QueryRecord.Builder record) {
            return record.setUnfinished(UnfinishedQuery.getDefaultInstance()).build();
        }

        @Override
        public QueryRecord outbox(TabletQuery.Outbox query, QueryRecord.Builder record) {
            return record.setOutbox(OutboxQuery.newBuilder()
                            .setTo(query.to().value())
                            .setParcelsMax(query.messagesMax())
                            .setBytesMax(query.bytesMax()))
                    .build();
        }
    }
}
