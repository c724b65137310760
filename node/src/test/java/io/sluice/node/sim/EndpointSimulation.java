package io.sluice.node.sim;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.api.message.MessageIds;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.memory.OutboundBudget;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.leader.topic.DeliveryMeters;
import io.sluice.node.leader.topic.SendingDuty;
import io.sluice.node.leader.topic.TopicDelivery;
import io.sluice.node.machine.Effect;
import io.sluice.node.machine.Machine;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.topic.AttemptOutcome;
import io.sluice.node.model.topic.DeliveryAttempt;
import io.sluice.node.model.topic.Publication;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.model.topic.TopicSettings;
import io.sluice.node.state.Keys;
import io.sluice.node.state.queue.QueueTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A topic with three HTTP endpoints, and a queue that subscribes later with a replay. The real senders run on replicas
 * that may be stale, and are replaced at random.
 */
final class EndpointSimulation {
    private static final List<String> HOSTS = List.of("dead", "flaky", "good");
    private static final int ATTEMPTS = 3;
    private static final int PAUSE_MILLIS = 2_000;
    private static final String POLICY =
            "{\"healthyRetryPolicy\":{\"numRetries\":2,\"minDelayTarget\":2,\"maxDelayTarget\":2}}";

    private final SimulatedRouter router;
    private final SimulatedEndpoints endpoints;
    private final CatalogReply.Placed topic;
    private final CatalogReply.Placed queue;
    private final List<Long> subscriptions = new ArrayList<>();
    private final SortedMap<Long, String> replayed = new TreeMap<>();
    private TopicDelivery delivery;
    private SendingDuty sending;
    private int published;

    EndpointSimulation(long seed, Supplier<Machine> machines, Supplier<ReplicaStore> stores) {
        router = new SimulatedRouter(seed, machines, stores, this::applied);
        endpoints = new SimulatedEndpoints(router);
        router.form();
        TopicSettings settings =
                new TopicSettings(SimulatedRouter.ACCOUNT, "t", new TreeMap<>(Map.of(TopicSettings.ARCHIVE, "1")));
        topic = router.await(router.create(
                new ResourceName(ResourceKind.TOPIC, SimulatedRouter.ACCOUNT, "t"),
                id -> new TopicCommand.Create(id, settings, new TreeMap<>())));
        queue = router.await(router.create(
                new ResourceName(ResourceKind.QUEUE, SimulatedRouter.ACCOUNT, "q"),
                id -> new QueueCommand.Create(id, "q", new TreeMap<>(), new TreeMap<>())));
        for (String host : HOSTS) {
            long id = ((TopicReply.Subscribed)
                            router.await(subscribe("http", "http://" + host, Map.of("DeliveryPolicy", POLICY))))
                    .subscription()
                    .id();
            router.await(
                    router.send(topic.tablet(), new TopicCommand.ConfirmSubscription(topic.resource(), id, 1, false)));
            subscriptions.add(id);
        }
        lead(leader());
    }

    /** Returns the digests of the tablets. */
    List<String> run() {
        router.await(publish());
        router.await(publish());
        router.tasks.after(3_000, () -> {
            var unused = subscribe(
                    "sqs",
                    "arn:aws:sqs:us-east-1:" + SimulatedRouter.ACCOUNT + ":q",
                    Map.of(SubscriptionVersion.REPLAY_POLICY, "0 " + Long.MAX_VALUE));
        });
        router.underFaults(8_000, List.of(this::publish, () -> delivery.step(), this::sendOrChangeLeader));
        sending.end();
        lead(leader());
        settle();
        router.await(publish());
        long calmMillis = router.tasks.nowMillis();
        settle();
        Rule.T7_SIGNATURES.holds(endpoints.forged.isEmpty(), "wrong signatures: ", endpoints.forged);
        Rule.T5_ISOLATION.holds(
                endpoints.acceptedMillis.getOrDefault("good m" + published, Long.MAX_VALUE) - calmMillis
                        < SimulatedEndpoints.TIMEOUT_MILLIS,
                "the good endpoint has waited");
        HOSTS.forEach(this::checkAttempts);
        checkReplay();
        return router.finish();
    }

    private void checkAttempts(String host) {
        List<DeliveryAttempt> all = new ArrayList<>();
        long after = 0;
        do {
            var page = (TopicReply.Attempts) leader().query(
                            new TopicQuery.ListAttempts(
                                    topic.resource(), subscriptions.get(HOSTS.indexOf(host)), after),
                            0);
            all.addAll(page.attempts());
            after = page.next();
        } while (after != 0);
        for (int number = 1; number <= published; number++) {
            String id = MessageIds.UNMASKED.of(topic.resource(), number);
            List<DeliveryAttempt> made = all.stream()
                    .filter(attempt -> attempt.messageId().equals(id))
                    .toList();
            Rule.T1_COMPLETENESS.holds(
                    endpoints.acceptedMillis.containsKey(host + " m" + number) || made.size() == ATTEMPTS,
                    host,
                    " lacks ",
                    number);
            for (int i = 0; i < made.size(); i++) {
                DeliveryAttempt attempt = made.get(i);
                // Replicas' clocks differ by up to 300 ms each way.
                boolean paused = i == 0 || attempt.millis() - made.get(i - 1).millis() >= PAUSE_MILLIS - 600;
                Rule.T3_RETRIES.holds(
                        paused
                                && attempt.attempt() == i + 1
                                && i < ATTEMPTS
                                && (attempt.outcome() == AttemptOutcome.RETRYING) == (i < made.size() - 1),
                        made);
            }
        }
    }

    private void checkReplay() {
        List<JsonNode> got =
                replayed.values().stream().map(JsonObjects::parseValue).toList();
        Rule.T6_REPLAY.holds(
                got.stream()
                        .map(envelope -> envelope.path("Message").asText())
                        .toList()
                        .equals(IntStream.rangeClosed(1, published)
                                .mapToObj(number -> "m" + number)
                                .toList()),
                "the queue has ",
                got.size(),
                " of ",
                published);
        Rule.T6_REPLAY.holds(
                got.stream()
                        .map(envelope -> envelope.has("Replayed") ? "r" : "l")
                        .collect(Collectors.joining())
                        .matches("r+l+"),
                "replayed and live messages are mixed");
    }

    private void applied(Command command, Reply reply, ReplicaStore rows) {
        if (command instanceof TabletCommand.Deliver) {
            rows.read(view -> {
                view.scan(
                        QueueTables.MESSAGES,
                        new Keys.InResource(queue.resource(), replayed.size()),
                        new Keys.InResource(queue.resource(), -1L),
                        (key, row) -> {
                            replayed.put(
                                    key.number(),
                                    Payloads.open(row.payload(), new PayloadCipher())
                                            .getBody()
                                            .toStringUtf8());
                            return true;
                        });
                return true;
            });
        }
    }

    private CompletableFuture<Reply> publish() {
        byte[] body = ("m" + ++published).getBytes(UTF_8);
        return router.send(
                topic.tablet(),
                new TopicCommand.Publish(
                        topic.resource(),
                        List.of(new Publication(
                                Payloads.encode(body, new byte[0], List.of(), "", "", "", ""),
                                body.length,
                                "",
                                "",
                                false))));
    }

    private CompletableFuture<Reply> subscribe(String protocol, String endpoint, Map<String, String> attributes) {
        return router.send(
                topic.tablet(),
                new TopicCommand.Subscribe(
                        topic.resource(),
                        new Subscriber(SimulatedRouter.ACCOUNT, "", protocol, endpoint, endpoint),
                        new TreeMap<>(attributes)));
    }

    private CompletableFuture<?> sendOrChangeLeader() {
        if (router.random.percent(5)) {
            sending.end();
            lead(router.random.one(router.tablet(topic.tablet()).replicas));
        }
        tick();
        return CompletableFuture.allOf();
    }

    private void lead(SimulatedReplica replica) {
        TopicDelivery.Parts parts = new TopicDelivery.Parts(
                topic.tablet(),
                query -> replica.query(query, router.tasks.nowMillis()),
                router,
                endpoints.fanouts(),
                DeliveryMeters.of(new SimpleMeterRegistry()),
                MemoryBudget.ofHeap(),
                Runnable::run);
        delivery = new TopicDelivery(parts, topic.resource());
        sending = new SendingDuty(
                CompletableFuture.completedFuture(parts),
                router.tasks::nowMillis,
                new OutboundBudget(1_000, 16 << 20),
                Runnable::run);
    }

    private void tick() {
        subscriptions.forEach(id -> sending.notice(new Effect.Outbound(topic.resource(), id)));
        sending.tick();
    }

    /** Runs until nothing waits. */
    private void settle() {
        router.await(deliverAll().thenRun(() -> tickWhileWaiting(10_000)));
    }

    private CompletableFuture<Void> deliverAll() {
        return delivery.step().thenCompose(more -> more ? deliverAll() : CompletableFuture.allOf());
    }

    private void tickWhileWaiting(int ticksLeft) {
        tick();
        if (ticksLeft > 0 && ((TopicReply.Statistics) leader().query(new TopicQuery.Statistics(1), 0)).outbound() > 0) {
            router.tasks.after(sending.tickMillis(), () -> tickWhileWaiting(ticksLeft - 1));
        }
    }

    private SimulatedReplica leader() {
        return router.tablet(topic.tablet()).leader().orElseThrow();
    }
}
