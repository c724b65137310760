package io.sluice.node.command.codec;

import io.sluice.node.command.StreamReply;
import io.sluice.node.model.LaterFormatException;
import io.sluice.record.v1.StreamAppendedReply;
import io.sluice.record.v1.StreamBatchesReply;
import io.sluice.record.v1.StreamDescribedReply;
import io.sluice.record.v1.StreamPositionReply;
import io.sluice.record.v1.StreamReplyRecord;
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
                record.getNowMillis());
    }

    private static StreamReply statistics(StreamStatisticsReply record) {
        return new StreamReply.Statistics(
                record.getJournalsList().stream().map(JournalCodec::fromRecord).toList());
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
                            .setNowMillis(reply.nowMillis()))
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
    }
}
