package io.sluice.node.command.codec;

import io.sluice.node.command.TopicQuery;
import io.sluice.node.model.LaterFormatException;
import io.sluice.node.model.ResourceId;
import io.sluice.record.v1.TopicArchivedQuery;
import io.sluice.record.v1.TopicDescribeQuery;
import io.sluice.record.v1.TopicDueDeliveriesQuery;
import io.sluice.record.v1.TopicGetEntriesQuery;
import io.sluice.record.v1.TopicGetSubscriptionQuery;
import io.sluice.record.v1.TopicListAttemptsQuery;
import io.sluice.record.v1.TopicListEntriesQuery;
import io.sluice.record.v1.TopicListSubscriptionsQuery;
import io.sluice.record.v1.TopicQueryRecord;
import io.sluice.record.v1.TopicRoutesQuery;
import io.sluice.record.v1.TopicStatisticsQuery;
import io.sluice.record.v1.TopicUndeliveredQuery;

/** Converts {@link TopicQuery} to and from protobuf. */
final class TopicQueryCodec {
    private TopicQueryCodec() {}

    static TopicQueryRecord toRecord(TopicQuery query) {
        return query.accept(ToRecord.INSTANCE, TopicQueryRecord.newBuilder());
    }

    static TopicQuery fromRecord(TopicQueryRecord record) {
        return switch (record.getQueryCase()) {
            case DESCRIBE -> describe(record.getDescribe());
            case GET_SUBSCRIPTION -> getSubscription(record.getGetSubscription());
            case LIST_SUBSCRIPTIONS -> listSubscriptions(record.getListSubscriptions());
            case UNDELIVERED -> undelivered(record.getUndelivered());
            case ROUTES -> routes(record.getRoutes());
            case STATISTICS -> statistics(record.getStatistics());
            case ARCHIVED -> archived(record.getArchived());
            case DUE_DELIVERIES -> dueDeliveries(record.getDueDeliveries());
            case LIST_ATTEMPTS -> listAttempts(record.getListAttempts());
            case GET_ENTRIES -> getEntries(record.getGetEntries());
            case LIST_ENTRIES -> listEntries(record.getListEntries());
            case QUERY_NOT_SET -> throw new LaterFormatException("a query is unknown here");
        };
    }

    private static TopicQuery describe(TopicDescribeQuery record) {
        return new TopicQuery.Describe(new ResourceId(record.getTopic()));
    }

    private static TopicQuery getSubscription(TopicGetSubscriptionQuery record) {
        return new TopicQuery.GetSubscription(new ResourceId(record.getTopic()), record.getSubscription());
    }

    private static TopicQuery listSubscriptions(TopicListSubscriptionsQuery record) {
        return new TopicQuery.ListSubscriptions(
                new ResourceId(record.getTopic()), record.getAfter(), record.getCountMax());
    }

    private static TopicQuery undelivered(TopicUndeliveredQuery record) {
        return new TopicQuery.Undelivered(new ResourceId(record.getTopic()), record.getFrom());
    }

    private static TopicQuery routes(TopicRoutesQuery record) {
        return new TopicQuery.Routes(new ResourceId(record.getTopic()));
    }

    private static TopicQuery statistics(TopicStatisticsQuery record) {
        return new TopicQuery.Statistics(record.getCountMax());
    }

    private static TopicQuery archived(TopicArchivedQuery record) {
        return new TopicQuery.Archived(new ResourceId(record.getTopic()), record.getFrom());
    }

    private static TopicQuery dueDeliveries(TopicDueDeliveriesQuery record) {
        return new TopicQuery.DueDeliveries(
                new ResourceId(record.getTopic()),
                record.getSubscription(),
                record.getSkippedList(),
                record.getCountMax());
    }

    private static TopicQuery listAttempts(TopicListAttemptsQuery record) {
        return new TopicQuery.ListAttempts(
                new ResourceId(record.getTopic()), record.getSubscription(), record.getAfter());
    }

    private static TopicQuery getEntries(TopicGetEntriesQuery record) {
        return new TopicQuery.GetEntries(new ResourceId(record.getTopic()), record.getKeysList());
    }

    private static TopicQuery listEntries(TopicListEntriesQuery record) {
        return new TopicQuery.ListEntries(
                new ResourceId(record.getTopic()), record.getPrefix(), record.getAfter(), record.getCountMax());
    }

    private enum ToRecord implements TopicQuery.Rules<TopicQueryRecord.Builder, TopicQueryRecord> {
        INSTANCE;

        @Override
        public TopicQueryRecord describe(TopicQuery.Describe query, TopicQueryRecord.Builder record) {
            return record.setDescribe(TopicDescribeQuery.newBuilder()
                            .setTopic(query.topic().value()))
                    .build();
        }

        @Override
        public TopicQueryRecord getSubscription(TopicQuery.GetSubscription query, TopicQueryRecord.Builder record) {
            return record.setGetSubscription(TopicGetSubscriptionQuery.newBuilder()
                            .setTopic(query.topic().value())
                            .setSubscription(query.subscription()))
                    .build();
        }

        @Override
        public TopicQueryRecord listSubscriptions(TopicQuery.ListSubscriptions query, TopicQueryRecord.Builder record) {
            return record.setListSubscriptions(TopicListSubscriptionsQuery.newBuilder()
                            .setTopic(query.topic().value())
                            .setAfter(query.after())
                            .setCountMax(query.countMax()))
                    .build();
        }

        @Override
        public TopicQueryRecord undelivered(TopicQuery.Undelivered query, TopicQueryRecord.Builder record) {
            return record.setUndelivered(TopicUndeliveredQuery.newBuilder()
                            .setTopic(query.topic().value())
                            .setFrom(query.from()))
                    .build();
        }

        @Override
        public TopicQueryRecord routes(TopicQuery.Routes query, TopicQueryRecord.Builder record) {
            return record.setRoutes(
                            TopicRoutesQuery.newBuilder().setTopic(query.topic().value()))
                    .build();
        }

        @Override
        public TopicQueryRecord statistics(TopicQuery.Statistics query, TopicQueryRecord.Builder record) {
            return record.setStatistics(TopicStatisticsQuery.newBuilder().setCountMax(query.countMax()))
                    .build();
        }

        @Override
        public TopicQueryRecord archived(TopicQuery.Archived query, TopicQueryRecord.Builder record) {
            return record.setArchived(TopicArchivedQuery.newBuilder()
                            .setTopic(query.topic().value())
                            .setFrom(query.from()))
                    .build();
        }

        @Override
        public TopicQueryRecord dueDeliveries(TopicQuery.DueDeliveries query, TopicQueryRecord.Builder record) {
            return record.setDueDeliveries(TopicDueDeliveriesQuery.newBuilder()
                            .setTopic(query.topic().value())
                            .setSubscription(query.subscription())
                            .addAllSkipped(query.skipped())
                            .setCountMax(query.countMax()))
                    .build();
        }

        @Override
        public TopicQueryRecord listAttempts(TopicQuery.ListAttempts query, TopicQueryRecord.Builder record) {
            return record.setListAttempts(TopicListAttemptsQuery.newBuilder()
                            .setTopic(query.topic().value())
                            .setSubscription(query.subscription())
                            .setAfter(query.after()))
                    .build();
        }

        @Override
        public TopicQueryRecord getEntries(TopicQuery.GetEntries query, TopicQueryRecord.Builder record) {
            return record.setGetEntries(TopicGetEntriesQuery.newBuilder()
                            .setTopic(query.topic().value())
                            .addAllKeys(query.keys()))
                    .build();
        }

        @Override
        public TopicQueryRecord listEntries(TopicQuery.ListEntries query, TopicQueryRecord.Builder record) {
            return record.setListEntries(TopicListEntriesQuery.newBuilder()
                            .setTopic(query.topic().value())
                            .setPrefix(query.prefix())
                            .setAfter(query.after())
                            .setCountMax(query.countMax()))
                    .build();
        }
    }
}
