package io.sluice.node.command.codec;

import io.sluice.node.command.TopicQuery;
import io.sluice.node.model.LaterFormatException;
import io.sluice.node.model.ResourceId;
import io.sluice.record.v1.TopicDescribeQuery;
import io.sluice.record.v1.TopicGetSubscriptionQuery;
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
    }
}
