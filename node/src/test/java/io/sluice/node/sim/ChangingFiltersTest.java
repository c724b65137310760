package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicReply;
import io.sluice.node.leader.topic.DeliveryMeters;
import io.sluice.node.leader.topic.TopicDelivery;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.topic.Publication;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.model.topic.TopicSettings;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Subscriptions change between publishes while the journal is kept, so that their former versions pile up. */
final class ChangingFiltersTest {

    private static final int LARGE_FILTER_BYTES = 100_000;

    private final TopicChecker checker = new TopicChecker(false);
    private final SimulatedRouter router = new SimulatedRouter(1, Machines::create, MemoryReplicaStore::new, checker);
    private final MemoryBudget memory = new MemoryBudget(64 << 20);
    private final CatalogReply.Placed topic = createTopic();
    private final TabletId steadyTablet = createQueue("steady").tablet();
    private long steady;
    private long changing;
    private int published;

    private long versionsRead;
    private long filterBytesOfStep;
    private long filterBytesOfLargestStep;

    private CatalogReply.Placed createTopic() {
        router.form();
        TopicSettings settings = new TopicSettings(SimulatedRouter.ACCOUNT, "t", new TreeMap<>());
        return router.await(router.create(
                name(ResourceKind.TOPIC, "t"), id -> new TopicCommand.Create(id, settings, new TreeMap<>())));
    }

    @BeforeEach
    void subscribeQueuesOnTwoTablets() {
        assertThat(createQueue("changing").tablet()).isNotEqualTo(steadyTablet);
        steady = subscribe("steady");
        changing = subscribe("changing");
    }

    @Test
    void aStepReadsFewOfManyLargeFilters() {
        router.unavailable = List.of(steadyTablet);
        TopicDelivery first = newLeader();
        for (int change = 0; change < 50; change++) {
            changeFilterAndPublish(change, LARGE_FILTER_BYTES);
            deliverAll(first);
        }
        // Its row comes last, and applies to the first message.
        setFilter(steady, "blue", 1);

        router.unavailable = List.of();
        deliverAll(newLeader());

        assertThat(checker.check()).containsEntry("steady", 50).containsEntry("changing", 25);
        assertThat(filterBytesOfLargestStep).isLessThan(3 << 20);
        assertThat(versionsRead).as("each is read a few times").isLessThan(10 * 50);
    }

    @Test
    void aNewLeaderDeliversWhatAnEndedSubscriptionLacks() {
        router.unavailable = List.of(steadyTablet);
        TopicDelivery first = newLeader();
        changeFilterAndPublish(0, 1);
        deliverAll(first);
        send(new TopicCommand.Unsubscribe(topic.resource(), steady));
        changeFilterAndPublish(2, 1);
        deliverAll(first);

        router.unavailable = List.of();
        deliverAll(newLeader());

        assertThat(checker.check()).containsEntry("steady", 1).containsEntry("changing", 2);
    }

    @Test
    void filtersAreCompiledOnlyWhenTheMemoryBudgetHasRoom() {
        changeFilterAndPublish(0, LARGE_FILTER_BYTES);
        MemoryBudget.Reservation others = memory.open("others");
        others.countAnyway(memory.limitBytes() / 8 * 7 - LARGE_FILTER_BYTES);

        CompletableFuture<Boolean> step = newLeader().step();
        assertThat(step).isNotDone();

        others.close();
        assertThat(router.await(step)).isTrue();
    }

    /** The message passes the filter of every other change. */
    private void changeFilterAndPublish(int change, int filterBytes) {
        setFilter(changing, change % 2 == 0 ? "red" : "green", filterBytes);
        byte[] body = "{\"n\":%d,\"color\":\"red\"}".formatted(++published).getBytes(StandardCharsets.UTF_8);
        var message = new Publication(
                Payloads.encode(body, new byte[0], List.of(), "", "", "", ""), body.length, "", "", false);
        send(new TopicCommand.Publish(topic.resource(), List.of(message)));
    }

    private void setFilter(long subscription, String color, int bytes) {
        String filter = "{\"color\":[\"" + color + "\",\"" + "x".repeat(bytes) + "\"]}";
        send(new TopicCommand.ConfigureSubscription(
                topic.resource(), subscription, SubscriptionVersion.FILTER_POLICY, filter));
    }

    private void deliverAll(TopicDelivery delivery) {
        for (boolean more = true; more; ) {
            filterBytesOfStep = 0;
            more = router.await(delivery.step());
            filterBytesOfLargestStep = Math.max(filterBytesOfLargestStep, filterBytesOfStep);
        }
    }

    private TopicDelivery newLeader() {
        return new TopicDelivery(
                new TopicDelivery.Parts(
                        topic.tablet(),
                        this::read,
                        router,
                        new SimulatedEndpoints(router).fanouts(),
                        DeliveryMeters.of(new SimpleMeterRegistry()),
                        memory,
                        Runnable::run),
                topic.resource());
    }

    private Reply read(Query query) {
        Reply reply = router.tablet(topic.tablet()).leader().orElseThrow().query(query, 0);
        List<SubscriptionVersion> versions = reply instanceof TopicReply.Routes routes
                ? routes.subscriptions()
                : reply instanceof TopicReply.Subscriptions page ? page.subscriptions() : List.of();
        for (SubscriptionVersion version : versions) {
            versionsRead++;
            filterBytesOfStep +=
                    version.attribute(SubscriptionVersion.FILTER_POLICY).length();
        }
        return reply;
    }

    private long subscribe(String queue) {
        String arn = Arn.of("us-east-1", name(ResourceKind.QUEUE, queue));
        Reply made = send(new TopicCommand.Subscribe(
                topic.resource(),
                new Subscriber(SimulatedRouter.ACCOUNT, "", Subscriber.QUEUE, arn, ""),
                new TreeMap<>(Map.of("RawMessageDelivery", "true", "FilterPolicyScope", "MessageBody"))));
        return ((TopicReply.Subscribed) made).subscription().id();
    }

    private Reply send(Command command) {
        return router.await(router.send(topic.tablet(), command));
    }

    private CatalogReply.Placed createQueue(String queue) {
        return router.await(router.create(
                name(ResourceKind.QUEUE, queue),
                id -> new QueueCommand.Create(id, queue, new TreeMap<>(), new TreeMap<>())));
    }

    private static ResourceName name(ResourceKind kind, String name) {
        return new ResourceName(kind, SimulatedRouter.ACCOUNT, name);
    }
}
