package io.sluice.node.command.codec;

import io.sluice.node.command.StreamReply;
import io.sluice.node.model.LaterFormatException;
import io.sluice.node.model.ResourceId;
import io.sluice.record.v1.StreamAppendedReply;
import io.sluice.record.v1.StreamBatchesReply;
import io.sluice.record.v1.StreamConfiguredReply;
import io.sluice.record.v1.StreamConsumersReply;
import io.sluice.record.v1.StreamDeliveredReply;
import io.sluice.record.v1.StreamDescribedReply;
import io.sluice.record.v1.StreamInspectedReply;
import io.sluice.record.v1.StreamInventoryReply;
import io.sluice.record.v1.StreamLagReply;
import io.sluice.record.v1.StreamPositionReply;
import io.sluice.record.v1.StreamReplyRecord;
import io.sluice.record.v1.StreamReshardingReply;
import io.sluice.record.v1.StreamStatisticsReply;

/** Converts {@link StreamReply} to and from protobuf. */
final class StreamReplyCodec {
    private StreamReplyCodec() {}

    static StreamReplyRecord toRecord(StreamReply reply) {
        return reply.accept(ToRecord.INSTANCE);
    }

    static StreamReply fromRecord(StreamReplyRecord record) {
        return switch (record.getReplyCase()) {
            case DESCRIBED -> described(record.getDescribed());
            case APPENDED -> appended(record.getAppended());
            case POSITION -> position(record.getPosition());
            case BATCHES -> batches(record.getBatches());
            case STATISTICS -> statistics(record.getStatistics());
            case CONSUMERS -> consumers(record.getConsumers());
            case INVENTORY -> inventory(record.getInventory());
            case INSPECTED -> inspected(record.getInspected());
            case DELIVERED -> delivered(record.getDelivered());
            case RESHARDING -> resharding(record.getResharding());
            case CONFIGURED -> configured(record.getConfigured());
            case LAG -> lag(record.getLag());
            case REPLY_NOT_SET -> throw new LaterFormatException("a reply is unknown here");
        };
    }

    private static StreamReply described(StreamDescribedReply record) {
        return new StreamReply.Described(
                StreamCodec.fromRecord(record.getDefinition()),
                record.getShardsList().stream().map(StreamCodec::fromRecord).toList());
    }

    private static StreamReply appended(StreamAppendedReply record) {
        return new StreamReply.Appended(record.getNumbersList());
    }

    private static StreamReply position(StreamPositionReply record) {
        return new StreamReply.Position(record.getNumber(), record.getNowMillis());
    }

    private static StreamReply batches(StreamBatchesReply record) {
        return new StreamReply.Batches(
                record.getBatchesList().stream().map(JournalCodec::fromRecord).toList(),
                record.getNext(),
                record.getNowMillis(),
                record.getClosed());
    }

    private static StreamReply statistics(StreamStatisticsReply record) {
        return new StreamReply.Statistics(
                record.getJournalsList().stream().map(JournalCodec::fromRecord).toList());
    }

    private static StreamReply consumers(StreamConsumersReply record) {
        return new StreamReply.Consumers(
                record.getConsumersList().stream().map(StreamCodec::fromRecord).toList());
    }

    private static StreamReply inventory(StreamInventoryReply record) {
        return new StreamReply.Inventory(
                record.getOpenShards(),
                record.getOnDemandList().stream().map(ResourceId::new).toList());
    }

    private static StreamReply inspected(StreamInspectedReply record) {
        return new StreamReply.Inspected(record.getLayout(), record.getSubscriptionsList());
    }

    private static StreamReply delivered(StreamDeliveredReply record) {
        return new StreamReply.Delivered(record.getNextList());
    }

    private static StreamReply resharding(StreamReshardingReply record) {
        return new StreamReply.Resharding(record.getShardsBefore());
    }

    private static StreamReply configured(StreamConfiguredReply record) {
        return new StreamReply.Configured(NamedValuesCodec.fromRecords(record.getBeforeList()));
    }

    private static StreamReply lag(StreamLagReply record) {
        return new StreamReply.Lag(record.getFirst(), record.getRecords(), record.getAgeMillis());
    }

    private enum ToRecord implements StreamReply.Visitor<StreamReplyRecord> {
        INSTANCE;

        @Override
        public StreamReplyRecord described(StreamReply.Described reply) {
            return StreamReplyRecord.newBuilder()
                    .setDescribed(StreamDescribedReply.newBuilder()
                            .setDefinition(StreamCodec.toRecord(reply.definition()))
                            .addAllShards(reply.shards().stream()
                                    .map(StreamCodec::toRecord)
                                    .toList()))
                    .build();
        }

        @Override
        public StreamReplyRecord appended(StreamReply.Appended reply) {
            return StreamReplyRecord.newBuilder()
                    .setAppended(StreamAppendedReply.newBuilder().addAllNumbers(reply.numbers()))
                    .build();
        }

        @Override
        public StreamReplyRecord position(StreamReply.Position reply) {
            return StreamReplyRecord.newBuilder()
                    .setPosition(StreamPositionReply.newBuilder()
                            .setNumber(reply.number())
                            .setNowMillis(reply.nowMillis()))
                    .build();
        }

        @Override
        public StreamReplyRecord batches(StreamReply.Batches reply) {
            return StreamReplyRecord.newBuilder()
                    .setBatches(StreamBatchesReply.newBuilder()
                            .addAllBatches(reply.batches().stream()
                                    .map(JournalCodec::toRecord)
                                    .toList())
                            .setNext(reply.next())
                            .setNowMillis(reply.nowMillis())
                            .setClosed(reply.closed()))
                    .build();
        }

        @Override
        public StreamReplyRecord statistics(StreamReply.Statistics reply) {
            return StreamReplyRecord.newBuilder()
                    .setStatistics(StreamStatisticsReply.newBuilder()
                            .addAllJournals(reply.journals().stream()
                                    .map(JournalCodec::toRecord)
                                    .toList()))
                    .build();
        }

        @Override
        public StreamReplyRecord consumers(StreamReply.Consumers reply) {
            return StreamReplyRecord.newBuilder()
                    .setConsumers(StreamConsumersReply.newBuilder()
                            .addAllConsumers(reply.consumers().stream()
                                    .map(StreamCodec::toRecord)
                                    .toList()))
                    .build();
        }

        @Override
        public StreamReplyRecord inventory(StreamReply.Inventory reply) {
            return StreamReplyRecord.newBuilder()
                    .setInventory(StreamInventoryReply.newBuilder()
                            .setOpenShards(reply.openShards())
                            .addAllOnDemand(reply.onDemand().stream()
                                    .map(ResourceId::value)
                                    .toList()))
                    .build();
        }

        @Override
        public StreamReplyRecord inspected(StreamReply.Inspected reply) {
            return StreamReplyRecord.newBuilder()
                    .setInspected(StreamInspectedReply.newBuilder()
                            .setLayout(reply.layout())
                            .addAllSubscriptions(reply.subscriptions()))
                    .build();
        }

        @Override
        public StreamReplyRecord delivered(StreamReply.Delivered reply) {
            return StreamReplyRecord.newBuilder()
                    .setDelivered(StreamDeliveredReply.newBuilder().addAllNext(reply.next()))
                    .build();
        }

        @Override
        public StreamReplyRecord resharding(StreamReply.Resharding reply) {
            return StreamReplyRecord.newBuilder()
                    .setResharding(StreamReshardingReply.newBuilder().setShardsBefore(reply.shardsBefore()))
                    .build();
        }

        @Override
        public StreamReplyRecord configured(StreamReply.Configured reply) {
            return StreamReplyRecord.newBuilder()
                    .setConfigured(
                            StreamConfiguredReply.newBuilder().addAllBefore(NamedValuesCodec.toRecords(reply.before())))
                    .build();
        }

        @Override
        public StreamReplyRecord lag(StreamReply.Lag reply) {
            return StreamReplyRecord.newBuilder()
                    .setLag(StreamLagReply.newBuilder()
                            .setFirst(reply.first())
                            .setRecords(reply.records())
                            .setAgeMillis(reply.ageMillis()))
                    .build();
        }
    }
}
