package io.sluice.node.command.codec;

import io.sluice.node.command.TopicReply;
import io.sluice.node.model.LaterFormatException;
import io.sluice.record.v1.TopicDescribedReply;
import io.sluice.record.v1.TopicPublishedReply;
import io.sluice.record.v1.TopicReplyRecord;
import io.sluice.record.v1.TopicRoutesReply;
import io.sluice.record.v1.TopicStatisticsReply;
import io.sluice.record.v1.TopicSubscribedReply;
import io.sluice.record.v1.TopicSubscriptionsReply;
import io.sluice.record.v1.TopicUndeliveredReply;

/** Converts {@link TopicReply} to and from protobuf. */
final class TopicReplyCodec {
    private TopicReplyCodec() {}

    static TopicReplyRecord toRecord(TopicReply reply) {
        return reply.accept(ToRecord.INSTANCE);
    }

    static TopicReply fromRecord(TopicReplyRecord record) {
        return switch (record.getReplyCase()) {
            case DESCRIBED -> described(record.getDescribed());
            case SUBSCRIBED -> subscribed(record.getSubscribed());
            case SUBSCRIPTIONS -> subscriptions(record.getSubscriptions());
            case PUBLISHED -> published(record.getPublished());
            case UNDELIVERED -> undelivered(record.getUndelivered());
            case ROUTES -> routes(record.getRoutes());
            case STATISTICS -> statistics(record.getStatistics());
            case REPLY_NOT_SET -> throw new LaterFormatException("a reply is unknown here");
        };
    }

    private static TopicReply described(TopicDescribedReply record) {
        return new TopicReply.Described(
                TopicCodec.fromRecord(record.getSettings()),
                NamedValuesCodec.fromRecords(record.getTagsList()),
                record.getSubscriptions(),
                record.getUndelivered());
    }

    private static TopicReply subscribed(TopicSubscribedReply record) {
        return new TopicReply.Subscribed(record.getSubscription());
    }

    private static TopicReply subscriptions(TopicSubscriptionsReply record) {
        return new TopicReply.Subscriptions(
                record.getSubscriptionsList().stream()
                        .map(TopicCodec::fromRecord)
                        .toList(),
                record.getMore());
    }

    private static TopicReply published(TopicPublishedReply record) {
        return new TopicReply.Published(record.getNumbersList());
    }

    private static TopicReply undelivered(TopicUndeliveredReply record) {
        return new TopicReply.Undelivered(
                record.getRevision(),
                record.getMessagesList().stream().map(JournalCodec::fromRecord).toList());
    }

    private static TopicReply routes(TopicRoutesReply record) {
        return new TopicReply.Routes(
                record.getRevision(),
                TopicCodec.fromRecord(record.getSettings()),
                record.getSubscriptionsList().stream()
                        .map(TopicCodec::fromRecord)
                        .toList());
    }

    private static TopicReply statistics(TopicStatisticsReply record) {
        return new TopicReply.Statistics(
                record.getJournalsList().stream().map(JournalCodec::fromRecord).toList());
    }

    private enum ToRecord implements TopicReply.Visitor<TopicReplyRecord> {
        INSTANCE;

        @Override
        public TopicReplyRecord described(TopicReply.Described reply) {
            return TopicReplyRecord.newBuilder()
                    .setDescribed(TopicDescribedReply.newBuilder()
                            .setSettings(TopicCodec.toRecord(reply.settings()))
                            .addAllTags(NamedValuesCodec.toRecords(reply.tags()))
                            .setSubscriptions(reply.subscriptions())
                            .setUndelivered(reply.undelivered()))
                    .build();
        }

        @Override
        public TopicReplyRecord subscribed(TopicReply.Subscribed reply) {
            return TopicReplyRecord.newBuilder()
                    .setSubscribed(TopicSubscribedReply.newBuilder().setSubscription(reply.subscription()))
                    .build();
        }

        @Override
        public TopicReplyRecord subscriptions(TopicReply.Subscriptions reply) {
            return TopicReplyRecord.newBuilder()
                    .setSubscriptions(TopicSubscriptionsReply.newBuilder()
                            .addAllSubscriptions(reply.subscriptions().stream()
                                    .map(TopicCodec::toRecord)
                                    .toList())
                            .setMore(reply.more()))
                    .build();
        }

        @Override
        public TopicReplyRecord published(TopicReply.Published reply) {
            return TopicReplyRecord.newBuilder()
                    .setPublished(TopicPublishedReply.newBuilder().addAllNumbers(reply.numbers()))
                    .build();
        }

        @Override
        public TopicReplyRecord undelivered(TopicReply.Undelivered reply) {
            return TopicReplyRecord.newBuilder()
                    .setUndelivered(TopicUndeliveredReply.newBuilder()
                            .setRevision(reply.revision())
                            .addAllMessages(reply.messages().stream()
                                    .map(JournalCodec::toRecord)
                                    .toList()))
                    .build();
        }

        @Override
        public TopicReplyRecord routes(TopicReply.Routes reply) {
            return TopicReplyRecord.newBuilder()
                    .setRoutes(TopicRoutesReply.newBuilder()
                            .setRevision(reply.revision())
                            .setSettings(TopicCodec.toRecord(reply.settings()))
                            .addAllSubscriptions(reply.subscriptions().stream()
                                    .map(TopicCodec::toRecord)
                                    .toList()))
                    .build();
        }

        @Override
        public TopicReplyRecord statistics(TopicReply.Statistics reply) {
            return TopicReplyRecord.newBuilder()
                    .setStatistics(TopicStatisticsReply.newBuilder()
                            .addAllJournals(reply.journals().stream()
                                    .map(JournalCodec::toRecord)
                                    .toList()))
                    .build();
        }
    }
}
