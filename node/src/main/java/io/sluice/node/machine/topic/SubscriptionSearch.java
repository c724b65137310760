package io.sluice.node.machine.topic;

import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.model.expiry.EndpointPosition;
import io.sluice.node.model.expiry.ExpiredQueue;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.topic.TopicIndexRow;
import io.sluice.node.state.topic.TopicTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One step of a search for the subscriptions of queues in all topics of a tablet. They have no index by queue. */
final class SubscriptionSearch {
    private static final int SCANNED_MAX = 1_000;
    /** The caller ends them at once. */
    private static final int FOUND_MAX = 100;
    /** Such as {@code sqs arn:aws:sqs:REGION:ACCOUNT:NAME}. Deliveries ignore the region too. */
    private static final Pattern OF_QUEUE = Pattern.compile(Subscriber.QUEUE + " (?:[^:]*:){4}(.*)");

    private static final Keys.TextIn END = new Keys.TextIn(Keys.OfResource.END.resource(), "");

    private final SortedMap<String, ExpiredQueue> wanted = new TreeMap<>();
    private final List<TopicReply.QueueSubscription> found = new ArrayList<>();
    private Optional<EndpointPosition> next = Optional.empty();
    private int scanned;

    private SubscriptionSearch(List<ExpiredQueue> queues) {
        queues.forEach(queue -> wanted.put(queue.account() + ":" + queue.name(), queue));
    }

    static Reply step(TopicQuery.SubscriptionsOf query, View view) {
        SubscriptionSearch search = new SubscriptionSearch(query.queues());
        view.scan(
                TopicTables.ENDPOINTS,
                new Keys.TextIn(query.from().topic(), query.from().key()),
                END,
                search::visit);
        return new TopicReply.QueueSubscriptions(search.found, search.next);
    }

    private boolean visit(Keys.TextIn endpoint, TopicIndexRow row) {
        if (scanned++ == SCANNED_MAX || found.size() == FOUND_MAX) {
            next = Optional.of(new EndpointPosition(endpoint.resource(), endpoint.value()));
            return false;
        }
        Matcher name = OF_QUEUE.matcher(endpoint.value());
        ExpiredQueue queue = name.matches() ? wanted.get(name.group(1)) : null;
        if (queue != null) {
            found.add(new TopicReply.QueueSubscription(queue, endpoint.resource(), row.number()));
        }
        return true;
    }
}
