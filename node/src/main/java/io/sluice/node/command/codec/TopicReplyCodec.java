package io.sluice.node.command.codec;

import io.sluice.node.command.TopicReply;
import io.sluice.node.model.LaterFormatException;
import io.sluice.record.v1.TopicAttemptsReply;
import io.sluice.record.v1.TopicDescribedReply;
import io.sluice.record.v1.TopicDueDeliveriesReply;
import io.sluice.record.v1.TopicEntriesReply;
import io.sluice.record.v1.TopicPublishedReply;
import io.sluice.record.v1.TopicRedeliveredReply;
import io.sluice.record.v1.TopicReplyRecord;
import io.sluice.record.v1.TopicRoutesReply;
import io.sluice.record.v1.TopicStatisticsReply;
import io.sluice.record.v1.TopicSubscribedReply;
import io.sluice.record.v1.TopicSubscriptionStatusReply;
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
            case SUBSCRIPTION_STATUS -> subscriptionStatus(record.getSubscriptionStatus());
            case DUE_DELIVERIES -> dueDeliveries(record.getDueDeliveries());
            case ATTEMPTS -> attempts(record.getAttempts());
            case REDELIVERED -> redelivered(record.getRedelivered());
            case ENTRIES -> entries(record.getEntries());
            case REPLY_NOT_SET -> throw new LaterFormatException("a reply is unknown here");
        };
    }

    private static TopicReply described(TopicDescribedReply record) {
        return new TopicReply.Described(
                TopicCodec.fromRecord(record.getSettings()),
                NamedValuesCodec.fromRecords(record.getTagsList()),
                record.getSubscriptions(),
                record.getUnconfirmed(),
                record.getUndelivered(),
                record.getArchiveMillis());
    }

    private static TopicReply subscribed(TopicSubscribedReply record) {
        return new TopicReply.Subscribed(TopicCodec.fromRecord(record.getSubscription()));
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
                record.getMessagesList().stream().map(JournalCodec::fromRecord).toList(),
                record.getReplaysList().stream().map(TopicCodec::fromRecord).toList());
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
                record.getJournalsList().stream().map(JournalCodec::fromRecord).toList(), record.getOutbound());
    }

    private static TopicReply subscriptionStatus(TopicSubscriptionStatusReply record) {
        return new TopicReply.SubscriptionStatus(
                TopicCodec.fromRecord(record.getSubscription()),
                TopicCodec.fromRecord(record.getTopic()),
                record.getReplaying(),
                record.getWaiting(),
                record.getFailed(),
                record.getLastAttemptList().stream()
                        .map(OutboundCodec::fromRecord)
                        .toList());
    }

    private static TopicReply dueDeliveries(TopicDueDeliveriesReply record) {
        return new TopicReply.DueDeliveries(
                TopicCodec.fromRecord(record.getSubscription()),
                TopicCodec.fromRecord(record.getTopic()),
                record.getDeliveriesList().stream()
                        .map(OutboundCodec::fromRecord)
                        .toList(),
                record.getMessagesList().stream().map(JournalCodec::fromRecord).toList(),
                record.getNextMillis());
    }

    private static TopicReply attempts(TopicAttemptsReply record) {
        return new TopicReply.Attempts(
                record.getAttemptsList().stream().map(OutboundCodec::fromRecord).toList(), record.getNext());
    }

    private static TopicReply redelivered(TopicRedeliveredReply record) {
        return new TopicReply.Redelivered(record.getCount(), record.getNext());
    }

    private static TopicReply entries(TopicEntriesReply record) {
        return new TopicReply.Entries(
                record.getEntriesList().stream().map(OutboundCodec::fromRecord).toList(), record.getMore());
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
                            .setUnconfirmed(reply.unconfirmed())
                            .setUndelivered(reply.undelivered())
                            .setArchiveMillis(reply.archiveMillis()))
                    .build();
        }

        @Override
        public TopicReplyRecord subscribed(TopicReply.Subscribed reply) {
            return TopicReplyRecord.newBuilder()
                    .setSubscribed(TopicSubscribedReply.newBuilder()
                            .setSubscription(TopicCodec.toRecord(reply.subscription())))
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
                                    .toList())
                            .addAllReplays(reply.replays().stream()
                                    .map(TopicCodec::toRecord)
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
                                    .toList())
                            .setOutbound(reply.outbound()))
                    .build();
        }

        @Override
        public TopicReplyRecord subscriptionStatus(TopicReply.SubscriptionStatus reply) {
            return TopicReplyRecord.newBuilder()
                    .setSubscriptionStatus(TopicSubscriptionStatusReply.newBuilder()
                            .setSubscription(TopicCodec.toRecord(reply.subscription()))
                            .setTopic(TopicCodec.toRecord(reply.topic()))
                            .setReplaying(reply.replaying())
                            .setWaiting(reply.waiting())
                            .setFailed(reply.failed())
                            .addAllLastAttempt(reply.lastAttempt().stream()
                                    .map(OutboundCodec::toRecord)
                                    .toList()))
                    .build();
        }

        @Override
        public TopicReplyRecord dueDeliveries(TopicReply.DueDeliveries reply) {
            return TopicReplyRecord.newBuilder()
                    .setDueDeliveries(TopicDueDeliveriesReply.newBuilder()
                            .setSubscription(TopicCodec.toRecord(reply.subscription()))
                            .setTopic(TopicCodec.toRecord(reply.topic()))
                            .addAllDeliveries(reply.deliveries().stream()
                                    .map(OutboundCodec::toRecord)
                                    .toList())
                            .addAllMessages(reply.messages().stream()
                                    .map(JournalCodec::toRecord)
                                    .toList())
                            .setNextMillis(reply.nextMillis()))
                    .build();
        }

        @Override
        public TopicReplyRecord attempts(TopicReply.Attempts reply) {
            return TopicReplyRecord.newBuilder()
                    .setAttempts(TopicAttemptsReply.newBuilder()
                            .addAllAttempts(reply.attempts().stream()
                                    .map(OutboundCodec::toRecord)
                                    .toList())
                            .setNext(reply.next()))
                    .build();
        }

        @Override
        public TopicReplyRecord redelivered(TopicReply.Redelivered reply) {
            return TopicReplyRecord.newBuilder()
                    .setRedelivered(TopicRedeliveredReply.newBuilder()
                            .setCount(reply.count())
                            .setNext(reply.next()))
                    .build();
        }

        @Override
        public TopicReplyRecord entries(TopicReply.Entries reply) {
            return TopicReplyRecord.newBuilder()
                    .setEntries(TopicEntriesReply.newBuilder()
                            .addAllEntries(reply.entries().stream()
                                    .map(OutboundCodec::toRecord)
                                    .toList())
                            .setMore(reply.more()))
                    .build();
        }
    }
}
