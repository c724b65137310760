package io.sluice.node.ageing;

import static io.sluice.node.ageing.OldState.inBatches;
import static io.sluice.node.ageing.OldState.map;

import io.sluice.node.ageing.OldState.Event;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.expiry.EndpointPosition;
import io.sluice.node.model.expiry.ExpiredQueue;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.TopicSettings;
import io.sluice.node.state.TableId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** What piles up around queues that expire. */
final class OldExpiries {
    private static final TabletId DATA = new TabletId(1);
    private static final ResourceId TOPIC = new ResourceId(1);

    private OldExpiries() {}

    static List<OldState> all() {
        return List.of(
                new OldState(
                        "idle queues",
                        OldExpiries::fillQueues,
                        List.of(
                                OldQueues.RELOCATION,
                                Event.of(
                                        "an expiry",
                                        new QueueCommand.Expire(OldQueues.QUEUE, 1),
                                        TableId.QUEUE_MESSAGES)),
                        List.of()),
                new OldState(
                        "expired queues that wait for a tablet",
                        OldExpiries::fillCatalog,
                        List.of(Event.of("an expiry ends", new CatalogCommand.EndExpiry(expired(1)))),
                        List.of(new CatalogQuery.ListExpired(Optional.empty(), 500))),
                new OldState(
                        "subscriptions of queues in many topics",
                        OldExpiries::fillTopics,
                        List.of(Event.twoWeeks()),
                        List.of(
                                new TopicQuery.SubscriptionsOf(List.of(expired(1)), EndpointPosition.FIRST),
                                new TopicQuery.SubscriptionsOf(List.of(expired(0)), EndpointPosition.FIRST))));
    }

    private static void fillQueues(AgeingTablet tablet, int size) {
        inBatches(
                size,
                number -> new QueueCommand.Create(queue(number), "q", map("ExpiresAfter", "60"), map()),
                tablet::applyTogether);
        inBatches(size, number -> new QueueCommand.NoteIdle(queue(number), 0, 15_000), tablet::applyTogether);
        // So many that the smaller state fills a part of the relocation.
        inBatches(
                3 * size,
                _ -> new Outgoing(OldQueues.BODY, OldQueues.BODY.size(), OptionalLong.empty()),
                messages -> tablet.apply(new QueueCommand.Send(OldQueues.QUEUE, messages)));
    }

    private static void fillCatalog(AgeingTablet tablet, int size) {
        NodeId node = new NodeId("n1");
        tablet.apply(new CatalogCommand.Form("cluster", "secret", List.of(node), 1));
        tablet.apply(new CatalogCommand.ConfirmReplica(DATA, node));
        inBatches(
                size, number -> new CatalogCommand.Reserve(expired(number + 1).resourceName()), tablet::applyTogether);
        inBatches(
                size,
                number -> new TabletCommand.Accept(
                        DATA,
                        number + 1L,
                        List.of(new OutboxMessage.Expired(expired(number + 1).queue()))),
                tablet::applyTogether);
    }

    private static void fillTopics(AgeingTablet tablet, int size) {
        Subscriber queue = new Subscriber("0", "", Subscriber.QUEUE, "arn:aws:sqs:region:0:q1", "");
        inBatches(
                size,
                number -> new TopicCommand.Create(topic(number), new TopicSettings("0", "t", map()), map()),
                tablet::applyTogether);
        inBatches(size, number -> new TopicCommand.Subscribe(topic(number), queue, map()), tablet::applyTogether);
    }

    private static ResourceId queue(int number) {
        return new ResourceId(OldQueues.QUEUE.value() + number);
    }

    private static ResourceId topic(int number) {
        return new ResourceId(TOPIC.value() + number);
    }

    private static ExpiredQueue expired(int number) {
        return new ExpiredQueue(new ResourceId(number), "0", "q" + number);
    }
}
