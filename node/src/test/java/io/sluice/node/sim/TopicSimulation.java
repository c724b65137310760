package io.sluice.node.sim;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.leader.topic.DeliveryMeters;
import io.sluice.node.leader.topic.Fanout;
import io.sluice.node.leader.topic.TopicDelivery;
import io.sluice.node.machine.Machine;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.topic.Publication;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.TopicSettings;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Publishes while subscriptions and filters change and a queue comes and goes. Two deliveries run at once and are
 * replaced at any time, as a deposed leader and its successor would.
 */
final class TopicSimulation {
    private static final List<String> COLORS = List.of("red", "green", "blue");
    private static final List<String> QUEUES = List.of("a", "b", "c", TopicChecker.FLAKY);
    private static final String REGION = "us-east-1";

    private final boolean fifo;
    private final TopicChecker checker;
    private final SimulatedRouter router;
    private final SeededRandom random;
    private final CatalogReply.Placed topic;
    private CatalogReply.Placed flaky;
    private int published;

    record Result(Map<String, Integer> delivered, List<String> digests) {}

    /** Even seeds have a FIFO topic. */
    TopicSimulation(long seed, Supplier<Machine> machines, Supplier<ReplicaStore> stores) {
        fifo = seed % 2 == 0;
        checker = new TopicChecker(fifo);
        router = new SimulatedRouter(seed, machines, stores, checker);
        random = router.random;
        router.form();
        TopicSettings settings = new TopicSettings(
                SimulatedRouter.ACCOUNT, "t", new TreeMap<>(fifo ? Map.of("FifoTopic", "true") : Map.of()));
        topic = router.await(router.create(
                name(ResourceKind.TOPIC, "t"), id -> new TopicCommand.Create(id, settings, new TreeMap<>())));
        List.of("a", "b", "c", TopicChecker.DEAD).forEach(queue -> router.await(createQueue(queue)));
        flaky = router.await(createQueue(TopicChecker.FLAKY));
    }

    Result run() {
        router.underFaults(
                15_000,
                List.of(
                        this::publish,
                        this::publish,
                        this::changeSubscription,
                        this::replaceQueue,
                        this::reportOutage,
                        deliverer(),
                        deliverer()));
        TopicDelivery last = delivery(router.tablet(topic.tablet()).leader().orElseThrow());
        deliverAll(last);
        router.unavailable = List.of();
        deliverAll(last);
        return new Result(checker.check(), router.finish());
    }

    private void deliverAll(TopicDelivery delivery) {
        boolean more = true;
        while (more) {
            more = router.await(delivery.step());
        }
    }

    private CompletableFuture<?> reportOutage() {
        router.unavailable = random.percent(50) ? List.of() : List.of(new TabletId(1 + random.below(2)));
        return router.pause(random.below(1_000));
    }

    private CompletableFuture<?> publish() {
        List<Publication> messages = new ArrayList<>();
        for (int i = random.below(4); i >= 0; i--) {
            byte[] body = "{\"n\":%d,\"color\":\"%s\"}"
                    .formatted(++published, random.one(COLORS))
                    .getBytes(StandardCharsets.UTF_8);
            String group = fifo ? "g" + random.below(3) : "";
            String id = fifo ? "d" + (random.percent(15) ? random.below(published) : published) : "";
            messages.add(new Publication(
                    Payloads.encode(body, new byte[0], List.of(), "", "", group, id), body.length, group, id, false));
        }
        return router.send(topic.tablet(), new TopicCommand.Publish(topic.resource(), messages));
    }

    private CompletableFuture<?> changeSubscription() {
        List<Long> ids = checker.subscriptions();
        if (ids.isEmpty() || random.percent(60)) {
            return router.send(topic.tablet(), subscribe(random.one(QUEUES)));
        }
        String filter = "{\"color\":[\"" + random.one(COLORS) + "\",\"" + random.one(COLORS) + "\"]}";
        return router.send(
                topic.tablet(),
                random.percent(30)
                        ? new TopicCommand.Unsubscribe(topic.resource(), random.one(ids))
                        : new TopicCommand.ConfigureSubscription(
                                topic.resource(), random.one(ids), "FilterPolicy", filter));
    }

    private Command subscribe(String queue) {
        Subscriber subscriber =
                new Subscriber(SimulatedRouter.ACCOUNT, "", "sqs", Arn.of(REGION, name(ResourceKind.QUEUE, queue)), "");
        String redrive =
                "{\"deadLetterTargetArn\":\"" + Arn.of(REGION, name(ResourceKind.QUEUE, TopicChecker.DEAD)) + "\"}";
        return new TopicCommand.Subscribe(
                topic.resource(),
                subscriber,
                new TreeMap<>(Map.of(
                        "RawMessageDelivery", "true", "FilterPolicyScope", "MessageBody", "RedrivePolicy", redrive)));
    }

    /** The old queue stays counted on its tablet, so that the new one alternates between the tablets. */
    private CompletableFuture<?> replaceQueue() {
        if (random.percent(80)) {
            return CompletableFuture.allOf();
        }
        return router.send(TabletId.CATALOG, new CatalogCommand.Retire(flaky.resource()))
                .thenCompose(retired -> router.send(flaky.tablet(), new TabletCommand.DropResource(flaky.resource())))
                .thenCompose(dropped -> createQueue(TopicChecker.FLAKY))
                .thenAccept(placed -> flaky = placed);
    }

    private Supplier<CompletableFuture<?>> deliverer() {
        List<SimulatedReplica> replicas = router.tablet(topic.tablet()).replicas;
        TopicDelivery[] current = {delivery(replicas.get(0))};
        return () -> {
            if (random.percent(15)) {
                current[0] = delivery(random.one(replicas));
            }
            return current[0].step();
        };
    }

    private TopicDelivery delivery(SimulatedReplica replica) {
        Fanout.Factory fanouts = new SimulatedEndpoints(router).fanouts();
        return new TopicDelivery(
                new TopicDelivery.Parts(
                        topic.tablet(),
                        query -> replica.query(query, 0),
                        router,
                        fanouts,
                        DeliveryMeters.of(new SimpleMeterRegistry()),
                        MemoryBudget.ofHeap(),
                        Runnable::run),
                topic.resource());
    }

    private CompletableFuture<CatalogReply.Placed> createQueue(String queue) {
        ResourceName name = name(ResourceKind.QUEUE, queue);
        SortedMap<String, String> attributes = new TreeMap<>(fifo ? Map.of("FifoQueue", "true") : Map.of());
        return router.create(name, id -> new QueueCommand.Create(id, name.name(), attributes, new TreeMap<>()));
    }

    private ResourceName name(ResourceKind kind, String name) {
        return new ResourceName(kind, SimulatedRouter.ACCOUNT, name + (fifo ? ".fifo" : ""));
    }
}
