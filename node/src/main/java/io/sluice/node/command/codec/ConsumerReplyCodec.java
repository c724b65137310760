package io.sluice.node.command.codec;

import io.sluice.node.command.ConsumerReply;
import io.sluice.node.model.LaterFormatException;
import io.sluice.node.model.ResourceId;
import io.sluice.record.v1.ConsumerDescribedReply;
import io.sluice.record.v1.ConsumerGroupsReply;
import io.sluice.record.v1.ConsumerPipesReply;
import io.sluice.record.v1.ConsumerReplyRecord;
import io.sluice.record.v1.ConsumerStreamsReply;
import io.sluice.record.v1.ConsumerVersionsReply;

/** Converts replies of consumer groups to records and back. */
final class ConsumerReplyCodec {
    private ConsumerReplyCodec() {}

    static ConsumerReplyRecord toRecord(ConsumerReply reply) {
        return reply.accept(ToRecord.INSTANCE);
    }

    static ConsumerReply fromRecord(ConsumerReplyRecord record) {
        return switch (record.getReplyCase()) {
            case DESCRIBED -> described(record.getDescribed());
            case GROUPS -> groups(record.getGroups());
            case PIPES -> pipes(record.getPipes());
            case VERSIONS -> versions(record.getVersions());
            case STREAMS -> streams(record.getStreams());
            case REPLY_NOT_SET -> throw new LaterFormatException("a reply is unknown here");
        };
    }

    private static ConsumerReply described(ConsumerDescribedReply record) {
        return new ConsumerReply.Described(
                ConsumerCodec.fromRecord(record.getGroup()),
                record.getLeasesList().stream().map(ConsumerCodec::fromRecord).toList());
    }

    private static ConsumerReply groups(ConsumerGroupsReply record) {
        return new ConsumerReply.Groups(record.getNamesList());
    }

    private static ConsumerReply pipes(ConsumerPipesReply record) {
        return new ConsumerReply.Pipes(
                record.getPipesList().stream().map(ConsumerCodec::fromRecord).toList());
    }

    private static ConsumerReply versions(ConsumerVersionsReply record) {
        return new ConsumerReply.Versions(record.getVersionsList());
    }

    private static ConsumerReply streams(ConsumerStreamsReply record) {
        return new ConsumerReply.Streams(
                record.getStreamsList().stream().map(ResourceId::new).toList());
    }

    private enum ToRecord implements ConsumerReply.Visitor<ConsumerReplyRecord> {
        INSTANCE;

        @Override
        public ConsumerReplyRecord described(ConsumerReply.Described reply) {
            return ConsumerReplyRecord.newBuilder()
                    .setDescribed(ConsumerDescribedReply.newBuilder()
                            .setGroup(ConsumerCodec.toRecord(reply.group()))
                            .addAllLeases(reply.leases().stream()
                                    .map(ConsumerCodec::toRecord)
                                    .toList()))
                    .build();
        }

        @Override
        public ConsumerReplyRecord groups(ConsumerReply.Groups reply) {
            return ConsumerReplyRecord.newBuilder()
                    .setGroups(ConsumerGroupsReply.newBuilder().addAllNames(reply.names()))
                    .build();
        }

        @Override
        public ConsumerReplyRecord pipes(ConsumerReply.Pipes reply) {
            return ConsumerReplyRecord.newBuilder()
                    .setPipes(ConsumerPipesReply.newBuilder()
                            .addAllPipes(reply.pipes().stream()
                                    .map(ConsumerCodec::toRecord)
                                    .toList()))
                    .build();
        }

        @Override
        public ConsumerReplyRecord versions(ConsumerReply.Versions reply) {
            return ConsumerReplyRecord.newBuilder()
                    .setVersions(ConsumerVersionsReply.newBuilder().addAllVersions(reply.versions()))
                    .build();
        }

        @Override
        public ConsumerReplyRecord streams(ConsumerReply.Streams reply) {
            return ConsumerReplyRecord.newBuilder()
                    .setStreams(ConsumerStreamsReply.newBuilder()
                            .addAllStreams(reply.streams().stream()
                                    .map(ResourceId::value)
                                    .toList()))
                    .build();
        }
    }
}
