package io.sluice.node.machine.topic;

import io.sluice.node.command.JournalSummary;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.SubscriptionVersion;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.machine.ReadContext;
import io.sluice.node.model.Limits;
import io.sluice.node.state.View;
import io.sluice.node.state.topic.TopicTables;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Answers the queries of topics. */
final class TopicQueries implements TopicQuery.Rules<ReadContext, Reply> {
    @Override
    public Reply describe(TopicQuery.Describe query, ReadContext context) {
        return StoredTopic.with(
                context.view(),
                query.topic(),
                topic -> new TopicReply.Described(
                        topic.settings(),
                        topic.row().tags(),
                        topic.state().subscriptions(),
                        topic.journal().next() - topic.journal().first()));
    }

    @Override
    public Reply getSubscription(TopicQuery.GetSubscription query, ReadContext context) {
        View view = context.view();
        return StoredTopic.with(
                view,
                query.topic(),
                topic -> view.get(TopicTables.SUBSCRIPTIONS, topic.key(query.subscription()))
                        .<Reply>map(found -> new TopicReply.Subscriptions(List.of(found), false))
                        .orElse(new Reply.Rejected(RejectionCode.SUBSCRIPTION_MISSING)));
    }

    @Override
    public Reply listSubscriptions(TopicQuery.ListSubscriptions query, ReadContext context) {
        return StoredTopic.with(context.view(), query.topic(), topic -> {
            List<SubscriptionVersion> found = new ArrayList<>();
            context.view().scan(TopicTables.SUBSCRIPTIONS, topic.key(query.after() + 1), topic.key(-1L), (key, row) -> {
                found.add(
                        new SubscriptionVersion(row.id(), row.subscriber(), new TreeMap<>(), row.from(), row.until()));
                return found.size() <= query.countMax();
            });
            boolean more = found.size() > query.countMax();
            return new TopicReply.Subscriptions(more ? found.subList(0, query.countMax()) : found, more);
        });
    }

    @Override
    public Reply undelivered(TopicQuery.Undelivered query, ReadContext context) {
        return StoredTopic.find(context.view(), query.topic())
                .<Reply>map(topic -> new TopicReply.Undelivered(
                        topic.state().revision(), topic.journal().read(query.from(), Limits.DELIVERY_ROUND_MAX)))
                .orElse(StoredTopic.MISSING);
    }

    @Override
    public Reply routes(TopicQuery.Routes query, ReadContext context) {
        return StoredTopic.find(context.view(), query.topic())
                .map(topic -> routesOf(topic, context.view()))
                .orElse(StoredTopic.MISSING);
    }

    private static Reply routesOf(StoredTopic topic, View view) {
        List<SubscriptionVersion> versions = new ArrayList<>();
        view.scan(
                TopicTables.FORMER_SUBSCRIPTIONS,
                topic.formerKey(topic.journal().first()),
                topic.formerKey(-1L),
                (key, row) -> versions.add(row));
        view.scan(TopicTables.SUBSCRIPTIONS, topic.key(0), topic.key(-1L), (key, row) -> versions.add(row));
        return new TopicReply.Routes(topic.state().revision(), topic.settings(), versions);
    }

    @Override
    public Reply statistics(TopicQuery.Statistics query, ReadContext context) {
        List<JournalSummary> journals = new ArrayList<>();
        StoredTopic.scan(context.view(), topic -> {
            journals.add(topic.journal().summary(topic.settings().name(), context.nowMillis()));
            return journals.size() < query.countMax();
        });
        return new TopicReply.Statistics(journals);
    }
}
