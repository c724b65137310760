package io.sluice.node.command.codec;

import io.sluice.node.command.StreamQuery;
import io.sluice.node.model.LaterFormatException;
import io.sluice.node.model.ResourceId;
import io.sluice.record.v1.StreamConsumersQuery;
import io.sluice.record.v1.StreamDeliveredQuery;
import io.sluice.record.v1.StreamDescribeQuery;
import io.sluice.record.v1.StreamInspectQuery;
import io.sluice.record.v1.StreamInventoryQuery;
import io.sluice.record.v1.StreamLagQuery;
import io.sluice.record.v1.StreamQueryRecord;
import io.sluice.record.v1.StreamReadQuery;
import io.sluice.record.v1.StreamSeekQuery;
import io.sluice.record.v1.StreamStatisticsQuery;

/** Converts {@link StreamQuery} to and from protobuf. */
final class StreamQueryCodec {
    private StreamQueryCodec() {}

    static StreamQueryRecord toRecord(StreamQuery query) {
        return query.accept(ToRecord.INSTANCE, StreamQueryRecord.newBuilder());
    }

    static StreamQuery fromRecord(StreamQueryRecord record) {
        return switch (record.getQueryCase()) {
            case DESCRIBE -> describe(record.getDescribe());
            case SEEK -> seek(record.getSeek());
            case READ -> read(record.getRead());
            case STATISTICS -> statistics(record.getStatistics());
            case CONSUMERS -> consumers(record.getConsumers());
            case INVENTORY -> inventory(record.getInventory());
            case INSPECT -> inspect(record.getInspect());
            case DELIVERED -> delivered(record.getDelivered());
            case LAG -> lag(record.getLag());
            case QUERY_NOT_SET -> throw new LaterFormatException("a query is unknown here");
        };
    }

    private static StreamQuery describe(StreamDescribeQuery record) {
        return new StreamQuery.Describe(new ResourceId(record.getStream()), record.getWithShards());
    }

    private static StreamQuery seek(StreamSeekQuery record) {
        return new StreamQuery.Seek(new ResourceId(record.getStream()), record.getShard(), record.getMillis());
    }

    private static StreamQuery read(StreamReadQuery record) {
        return new StreamQuery.Read(
                new ResourceId(record.getStream()), record.getShard(), record.getFrom(), record.getCountMax());
    }

    private static StreamQuery statistics(StreamStatisticsQuery record) {
        return new StreamQuery.Statistics(record.getCountMax());
    }

    private static StreamQuery consumers(StreamConsumersQuery record) {
        return new StreamQuery.Consumers(new ResourceId(record.getStream()));
    }

    private static StreamQuery inventory(StreamInventoryQuery record) {
        return new StreamQuery.Inventory(record.getAccount());
    }

    private static StreamQuery inspect(StreamInspectQuery record) {
        return new StreamQuery.Inspect(new ResourceId(record.getStream()), record.getShard());
    }

    private static StreamQuery delivered(StreamDeliveredQuery record) {
        return new StreamQuery.Delivered(
                new ResourceId(record.getStream()), new ResourceId(record.getTopic()), record.getCursorsList());
    }

    private static StreamQuery lag(StreamLagQuery record) {
        return new StreamQuery.Lag(new ResourceId(record.getStream()), record.getShard(), record.getFrom());
    }

    private enum ToRecord implements StreamQuery.Rules<StreamQueryRecord.Builder, StreamQueryRecord> {
        INSTANCE;

        @Override
        public StreamQueryRecord describe(StreamQuery.Describe query, StreamQueryRecord.Builder record) {
            return record.setDescribe(StreamDescribeQuery.newBuilder()
                            .setStream(query.stream().value())
                            .setWithShards(query.withShards()))
                    .build();
        }

        @Override
        public StreamQueryRecord seek(StreamQuery.Seek query, StreamQueryRecord.Builder record) {
            return record.setSeek(StreamSeekQuery.newBuilder()
                            .setStream(query.stream().value())
                            .setShard(query.shard())
                            .setMillis(query.millis()))
                    .build();
        }

        @Override
        public StreamQueryRecord read(StreamQuery.Read query, StreamQueryRecord.Builder record) {
            return record.setRead(StreamReadQuery.newBuilder()
                            .setStream(query.stream().value())
                            .setShard(query.shard())
                            .setFrom(query.from())
                            .setCountMax(query.countMax()))
                    .build();
        }

        @Override
        public StreamQueryRecord statistics(StreamQuery.Statistics query, StreamQueryRecord.Builder record) {
            return record.setStatistics(StreamStatisticsQuery.newBuilder().setCountMax(query.countMax()))
                    .build();
        }

        @Override
        public StreamQueryRecord consumers(StreamQuery.Consumers query, StreamQueryRecord.Builder record) {
            return record.setConsumers(StreamConsumersQuery.newBuilder()
                            .setStream(query.stream().value()))
                    .build();
        }

        @Override
        public StreamQueryRecord inventory(StreamQuery.Inventory query, StreamQueryRecord.Builder record) {
            return record.setInventory(StreamInventoryQuery.newBuilder().setAccount(query.account()))
                    .build();
        }

        @Override
        public StreamQueryRecord inspect(StreamQuery.Inspect query, StreamQueryRecord.Builder record) {
            return record.setInspect(StreamInspectQuery.newBuilder()
                            .setStream(query.stream().value())
                            .setShard(query.shard()))
                    .build();
        }

        @Override
        public StreamQueryRecord delivered(StreamQuery.Delivered query, StreamQueryRecord.Builder record) {
            return record.setDelivered(StreamDeliveredQuery.newBuilder()
                            .setStream(query.stream().value())
                            .setTopic(query.topic().value())
                            .addAllCursors(query.cursors()))
                    .build();
        }

        @Override
        public StreamQueryRecord lag(StreamQuery.Lag query, StreamQueryRecord.Builder record) {
            return record.setLag(StreamLagQuery.newBuilder()
                            .setStream(query.stream().value())
                            .setShard(query.shard())
                            .setFrom(query.from()))
                    .build();
        }
    }
}
