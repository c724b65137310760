package io.sluice.node.command.codec;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ItemQuery;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.TabletQuery;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.model.LaterFormatException;
import io.sluice.record.v1.QueryRecord;

/** Encodes queries that are sent between nodes. */
public final class QueryCodec {
    private QueryCodec() {}

    public static ByteString encode(Query query) {
        return query.match(ToRecord.INSTANCE).toByteString();
    }

    public static Query decode(ByteString bytes) {
        try {
            QueryRecord record = QueryRecord.parseFrom(bytes);
            return switch (record.getQueryCase()) {
                case LOCATE,
                        LIST_NAMES,
                        DESCRIBE_CLUSTER,
                        GET_MEMBERS,
                        GET_ID_MASKS,
                        GET_NAME,
                        LIST_SOURCES,
                        FIND_HEIR,
                        FIND_KEY,
                        LIST_KEYS -> CatalogQueryCodec.fromRecord(record);
                case UNFINISHED, OUTBOX -> TabletQueryCodec.fromRecord(record);
                case DESCRIBE_QUEUE,
                        PEEK,
                        LIST_MOVES,
                        LIST_GROUPS,
                        DESCRIBE_DELIVERY,
                        LIST_TAGS,
                        GET_SCHEDULE,
                        LIST_SCHEDULES,
                        DUE_SCHEDULES,
                        READ_LEASED,
                        TRACE,
                        BROWSE,
                        GRAVES -> QueueQueryCodec.fromRecord(record);
                case TOPIC -> TopicQueryCodec.fromRecord(record.getTopic());
                case CONSUMER -> ConsumerQueryCodec.fromRecord(record.getConsumer());
                case ITEM -> ItemQueryCodec.fromRecord(record.getItem());
                case STREAM -> StreamQueryCodec.fromRecord(record.getStream());
                case QUERY_NOT_SET -> throw new LaterFormatException("a query is unknown here");
            };
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("unreadable query", e);
        }
    }

    private enum ToRecord implements Query.Cases<QueryRecord> {
        INSTANCE;

        @Override
        public QueryRecord catalog(CatalogQuery query) {
            return CatalogQueryCodec.toRecord(query);
        }

        @Override
        public QueryRecord topic(TopicQuery query) {
            return QueryRecord.newBuilder()
                    .setTopic(TopicQueryCodec.toRecord(query))
                    .build();
        }

        @Override
        public QueryRecord consumer(ConsumerQuery query) {
            return QueryRecord.newBuilder()
                    .setConsumer(ConsumerQueryCodec.toRecord(query))
                    .build();
        }

        @Override
        public QueryRecord item(ItemQuery query) {
            return QueryRecord.newBuilder()
                    .setItem(ItemQueryCodec.toRecord(query))
                    .build();
        }

        @Override
        public QueryRecord stream(StreamQuery query) {
            return QueryRecord.newBuilder()
                    .setStream(StreamQueryCodec.toRecord(query))
                    .build();
        }

        @Override
        public QueryRecord tablet(TabletQuery query) {
            return TabletQueryCodec.toRecord(query);
        }

        @Override
        public QueryRecord queue(QueueQuery query) {
            return QueueQueryCodec.toRecord(query);
        }
    }
}
