package io.sluice.node.machine.topic;

import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.machine.ReadContext;
import io.sluice.node.model.JournalSummary;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.topic.Replay;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.topic.TopicTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Answers the queries of topics. */
final class TopicQueries {

    /** A page of former versions ends with the one that reaches this size. */
    private static final int VERSIONS_BYTES_MAX = 2 << 20;

    Reply answer(TopicQuery query, ReadContext context) {
        return switch (query) {
            case TopicQuery.Describe describe -> describe(describe, context);
            case TopicQuery.GetSubscription get -> getSubscription(get, context);
            case TopicQuery.FindSubscription find -> findSubscription(find, context);
            case TopicQuery.SubscriptionsOf search -> SubscriptionSearch.step(search, context.view());
            case TopicQuery.ListSubscriptions list -> listSubscriptions(list, context);
            case TopicQuery.Undelivered undelivered -> undelivered(undelivered, context);
            case TopicQuery.Routes routes -> routes(routes, context);
            case TopicQuery.FormerVersions former -> formerVersions(former, context);
            case TopicQuery.Statistics statistics -> statistics(statistics, context);
            case TopicQuery.Archived archived -> archived(archived, context);
            case TopicQuery.DueDeliveries due -> dueDeliveries(due, context);
            case TopicQuery.ListAttempts list -> listAttempts(list, context);
            case TopicQuery.GetEntries get -> getEntries(get, context);
            case TopicQuery.ListEntries list -> listEntries(list, context);
        };
    }

    private Reply describe(TopicQuery.Describe query, ReadContext context) {
        return StoredTopic.with(
                context.view(),
                query.topic(),
                topic -> new TopicReply.Described(
                        topic.settings(),
                        topic.row().tags(),
                        topic.state().subscriptions() - topic.state().unconfirmed(),
                        topic.state().unconfirmed(),
                        topic.journal().next() - topic.journal().first(),
                        Math.max(
                                topic.state().archiveMillis(),
                                context.downtimes()
                                        .before(
                                                context.nowMillis(),
                                                topic.settings().archiveMillis())),
                        topic.journal().bytes()));
    }

    private Reply getSubscription(TopicQuery.GetSubscription query, ReadContext context) {
        View view = context.view();
        return StoredTopic.with(
                view,
                query.topic(),
                topic -> topic.subscription(view, query.subscription())
                        .map(found -> new BacklogQueries(topic, found, view).status())
                        .orElse(StoredTopic.NO_SUBSCRIPTION));
    }

    private Reply findSubscription(TopicQuery.FindSubscription query, ReadContext context) {
        View view = context.view();
        return StoredTopic.with(
                view,
                query.topic(),
                topic -> new TopicReply.Subscriptions(
                        view
                                .get(TopicTables.ENDPOINTS, topic.endpointKey(query.protocol(), query.endpoint()))
                                .flatMap(row -> topic.subscription(view, row.number()))
                                .stream()
                                .toList(),
                        false));
    }

    private Reply listSubscriptions(TopicQuery.ListSubscriptions query, ReadContext context) {
        return StoredTopic.with(context.view(), query.topic(), topic -> {
            List<SubscriptionVersion> found = new ArrayList<>();
            context.view().scan(TopicTables.SUBSCRIPTIONS, topic.key(query.after() + 1), topic.key(-1L), (key, row) -> {
                found.add(new SubscriptionVersion(row.id(), row.subscriber(), new TreeMap<>(), row.from(), row.until())
                        .with(SubscriptionVersion.EXPIRY, row.attribute(SubscriptionVersion.EXPIRY)));
                return found.size() <= query.countMax();
            });
            boolean more = found.size() > query.countMax();
            return new TopicReply.Subscriptions(more ? found.subList(0, query.countMax()) : found, more);
        });
    }

    private Reply undelivered(TopicQuery.Undelivered query, ReadContext context) {
        return StoredTopic.find(context.view(), query.topic())
                .<Reply>map(topic -> new TopicReply.Undelivered(
                        topic.state().revision(),
                        topic.journal().read(query.from(), Limits.DELIVERY_ROUND_MAX, Limits.DELIVERY_ROUND_BYTES_MAX),
                        runningReplays(topic, context.view()),
                        topic.journal().bytes(),
                        topic.state().deleted()))
                .orElse(StoredTopic.MISSING);
    }

    private Reply routes(TopicQuery.Routes query, ReadContext context) {
        return StoredTopic.find(context.view(), query.topic())
                .map(topic -> routesOf(topic, context.view()))
                .orElse(StoredTopic.MISSING);
    }

    private static Reply routesOf(StoredTopic topic, View view) {
        List<SubscriptionVersion> versions = new ArrayList<>();
        view.scan(TopicTables.SUBSCRIPTIONS, topic.key(0), topic.key(-1L), (key, row) -> versions.add(row));
        return new TopicReply.Routes(
                topic.state().revision(),
                topic.settings(),
                versions,
                view.get(TopicTables.PROGRESS, new Keys.OfResource(topic.id()))
                        .filter(progress -> progress.next() > topic.journal().first()));
    }

    private Reply formerVersions(TopicQuery.FormerVersions query, ReadContext context) {
        List<SubscriptionVersion> versions = new ArrayList<>();
        long[] bytes = {0};
        boolean[] full = {false};
        context.view()
                .scan(
                        TopicTables.FORMER_SUBSCRIPTIONS,
                        new Keys.InLine(query.topic(), query.until(), query.subscription()),
                        new Keys.InLine(query.topic(), -1L, 0),
                        (key, version) -> {
                            versions.add(version);
                            bytes[0] += TopicTables.FORMER_SUBSCRIPTIONS.rows().weight(version);
                            full[0] = versions.size() >= query.countMax() || bytes[0] >= VERSIONS_BYTES_MAX;
                            return !full[0];
                        });
        return new TopicReply.Subscriptions(versions, full[0]);
    }

    private Reply statistics(TopicQuery.Statistics query, ReadContext context) {
        List<JournalSummary> journals = new ArrayList<>();
        long[] outbound = {0};
        StoredTopic.scan(context.view(), topic -> {
            outbound[0] += topic.state().outbound();
            journals.add(topic.journal().summary(topic.settings().name(), context.nowMillis()));
            return journals.size() < query.countMax();
        });
        return new TopicReply.Statistics(journals, outbound[0]);
    }

    private static List<Replay> runningReplays(StoredTopic topic, View view) {
        return topic.replays(view).stream()
                .filter(replay -> !topic.state().deleted()
                        && topic.subscription(view, replay.subscription())
                                .orElseThrow()
                                .isConfirmed())
                .toList();
    }

    private Reply archived(TopicQuery.Archived query, ReadContext context) {
        return StoredTopic.with(
                context.view(),
                query.topic(),
                topic -> new TopicReply.Undelivered(
                        topic.state().revision(),
                        topic.archive(context.view())
                                .read(query.from(), Limits.REPLAY_ROUND_MAX, Limits.JOURNAL_READ_BYTES_MAX),
                        List.of(),
                        0,
                        false));
    }

    private Reply dueDeliveries(TopicQuery.DueDeliveries query, ReadContext context) {
        return backlog(query.topic(), query.subscription(), context.view())
                .map(backlog -> backlog.due(query, context.nowMillis()))
                .orElse(StoredTopic.NO_SUBSCRIPTION);
    }

    private Reply listAttempts(TopicQuery.ListAttempts query, ReadContext context) {
        return backlog(query.topic(), query.subscription(), context.view())
                .map(backlog -> backlog.attempts(query.after()))
                .orElse(StoredTopic.NO_SUBSCRIPTION);
    }

    private Reply getEntries(TopicQuery.GetEntries query, ReadContext context) {
        return StoredTopic.with(
                context.view(),
                query.topic(),
                topic -> new TopicReply.Entries(
                        query.keys().stream()
                                .map(key -> AccountEntries.get(topic, key, context.view()))
                                .toList(),
                        false));
    }

    private Reply listEntries(TopicQuery.ListEntries query, ReadContext context) {
        return StoredTopic.with(
                context.view(), query.topic(), topic -> AccountEntries.list(topic, query, context.view()));
    }

    private static Optional<BacklogQueries> backlog(ResourceId id, long subscription, View view) {
        return StoredTopic.find(view, id)
                .flatMap(topic ->
                        topic.subscription(view, subscription).map(found -> new BacklogQueries(topic, found, view)));
    }
}
