package io.sluice.node.sim;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.api.topic.TopicAttributes;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TabletReply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicReply;
import io.sluice.node.leader.topic.DeliveryMeters;
import io.sluice.node.leader.topic.TopicDelivery;
import io.sluice.node.machine.Machine;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.topic.Publication;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.model.topic.TopicSettings;
import io.sluice.node.state.Keys;
import io.sluice.node.state.queue.QueueTables;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * A topic delivers to an unlimited queue and to two limited ones, of which one belongs to another account. Their limits
 * rise in bursts, often right after a refusal, while deliveries are replaced as after a change of leader.
 */
final class FullQueueSimulation {
    private static final String REGION = "us-east-1";
    private static final String FOREIGN = "111111111111";

    /** Two subscriptions with other envelopes then fill more than one batch of a round. */
    private static final int LARGE_BYTES = 200_000;

    private final SimulatedRouter router;
    private final SeededRandom random;
    private final CatalogReply.Placed topic;
    private final Map<String, CatalogReply.Placed> queues = new TreeMap<>();
    private final Map<ResourceId, Integer> limits = new HashMap<>();
    private final List<Integer> published = new ArrayList<>();
    private int numbers;
    private int refusals;
    private int copiesToUnlimited;
    private int lastRefusedCopies;
    private long addedBacklogBytes;

    FullQueueSimulation(long seed, Supplier<Machine> machines) {
        router = new SimulatedRouter(seed, machines, MemoryReplicaStore::new, this::applied);
        random = router.random;
        router.form();
        var settings = new TopicSettings(
                SimulatedRouter.ACCOUNT,
                "t",
                new TreeMap<>(Map.of(TopicAttributes.SIGN_ENVELOPES, "false", TopicSettings.ARCHIVE, "1")));
        topic = router.await(router.create(
                new ResourceName(ResourceKind.TOPIC, SimulatedRouter.ACCOUNT, "t"),
                id -> new TopicCommand.Create(id, settings, new TreeMap<>())));
        String redrive = "{\"deadLetterTargetArn\":\"" + createQueue(FOREIGN, "dead", 1) + "\"}";
        subscribe(SimulatedRouter.ACCOUNT, createQueue(SimulatedRouter.ACCOUNT, "unlimited", 0), Map.of());
        subscribe(
                SimulatedRouter.ACCOUNT,
                createQueue(SimulatedRouter.ACCOUNT, "limited", 2),
                Map.of("RawMessageDelivery", "true"));
        subscribe(
                FOREIGN,
                createQueue(FOREIGN, "foreign", 2),
                Map.of("RawMessageDelivery", "true", "RedrivePolicy", redrive));
    }

    /** Returns how often a queue was full. */
    int run() {
        router.underFaults(
                6_000, List.of(this::publish, this::publish, this::raiseSomeLimit, deliverer(), deliverer()));
        router.await(setLimit(queue("limited"), 1));
        router.await(publish());
        deliverAll(leadersDelivery());
        Rule.T1_COMPLETENESS.holds(stored("unlimited").equals(published), "a full queue holds up another subscriber");

        copiesToUnlimited = 0;
        TopicDelivery last = leadersDelivery();
        deliverAll(last);
        Rule.T5_ISOLATION.holds(copiesToUnlimited == 0, "a new leader delivers the backlog to everybody again");
        router.await(setLimit(queue("limited"), 0));
        router.await(last.checkForRoom());
        deliverAll(last);

        Rule.T1_COMPLETENESS.holds(stored("limited").equals(published), "the limited queue has ", stored("limited"));
        Set<Integer> foreign = new HashSet<>(stored("foreign"));
        foreign.addAll(stored("dead"));
        Rule.T1_COMPLETENESS.holds(
                foreign.equals(Set.copyOf(published)), "the foreign queue and its dead letters lack some");
        repeatARoundThatTheForeignQueueHasTaken(last);
        loseTheRaceForRoom(last);
        waitForAForeignQueueWithoutDeadLetters(last);
        replayToAFullQueue(changeTheLeaderWhileTwoQueuesWait(last));
        router.finish();
        return refusals;
    }

    /** Another queue's refusal repeats the round, with further messages, for which the foreign queue is full. */
    private void repeatARoundThatTheForeignQueueHasTaken(TopicDelivery delivery) {
        int earlier = stored("dead").size();
        router.await(setLimit(queue("limited"), 1));
        router.await(setLimit(queue("foreign"), stored("foreign").size() + 1));
        router.await(publish());
        router.await(delivery.step());
        router.await(publish());
        deliverAll(delivery);
        List<Integer> dead = stored("dead");
        Rule.T1_COMPLETENESS.holds(
                Collections.disjoint(stored("foreign"), dead.subList(earlier, dead.size())),
                "a delivered message is a dead letter too");
    }

    /** A queue whose room is always gone before the round arrives, as if other topics took it. */
    private void loseTheRaceForRoom(TopicDelivery delivery) {
        for (int i = 0; i < 12; i++) {
            router.await(publish(3_000));
        }
        deliverAll(delivery);
        for (int race = 0; race < 8; race++) {
            router.await(setLimit(queue("limited"), 0));
            router.await(delivery.checkForRoom());
            router.await(setLimit(queue("limited"), 1));
            deliverAll(delivery);
        }
        Rule.T5_ISOLATION.holds(lastRefusedCopies < 12, "refused rounds stay large");
    }

    /** The topic's backlog is large, first because of its own account's queue, and then because of a foreign one. */
    private void waitForAForeignQueueWithoutDeadLetters(TopicDelivery delivery) {
        published.clear();
        subscribe(FOREIGN, createQueue(FOREIGN, "slow", 1), Map.of("RawMessageDelivery", "true"));
        addedBacklogBytes = Limits.TOPIC_BACKLOG_BYTES_MAX / 2;
        for (int round = 0; round < 3; round++) {
            router.await(publish(0));
            deliverAll(delivery);
        }
        router.await(setLimit(queue("slow"), 0));
        router.await(delivery.checkForRoom());
        deliverAll(delivery);
        Rule.T1_COMPLETENESS.holds(stored("slow").equals(published), "a queue loses messages for another's backlog");

        router.await(setLimit(queue("slow"), 1));
        router.await(setLimit(queue("limited"), 0));
        router.await(publish());
        router.await(delivery.checkForRoom());
        deliverAll(delivery);
        router.await(setLimit(queue("slow"), 0));
        router.await(delivery.checkForRoom());
        deliverAll(delivery);
        Rule.T1_COMPLETENESS.holds(stored("slow").equals(published), "a queue loses messages for its own backlog");
    }

    /** The new leader, which it returns, does not know that the foreign queue is less far behind than the own one. */
    private TopicDelivery changeTheLeaderWhileTwoQueuesWait(TopicDelivery former) {
        published.clear();
        router.await(setLimit(queue("limited"), 1));
        router.await(setLimit(queue("slow"), stored("slow").size() + 1));
        for (int round = 0; round < 2; round++) {
            router.await(publish(0));
            deliverAll(former);
        }
        TopicDelivery delivery = leadersDelivery();
        deliverAll(delivery);
        router.await(setLimit(queue("slow"), 0));
        router.await(setLimit(queue("limited"), 0));
        router.await(delivery.checkForRoom());
        deliverAll(delivery);
        Rule.T1_COMPLETENESS.holds(stored("slow").containsAll(published), "a new leader drops a queue's messages");
        return delivery;
    }

    /** A replay reads the archive, so its queue holds no backlog and is not given up for one. */
    private void replayToAFullQueue(TopicDelivery delivery) {
        for (int i = 0; i < 10; i++) {
            router.await(publish(LARGE_BYTES));
        }
        deliverAll(delivery);
        subscribe(
                FOREIGN,
                createQueue(FOREIGN, "replayed", 1),
                Map.of(
                        "RawMessageDelivery",
                        "true",
                        SubscriptionVersion.REPLAY_POLICY,
                        "0 " + (router.tasks.nowMillis() + 60_000)));
        int archived = numbers;
        for (int round = 0; round < 3; round++) {
            deliverAll(delivery);
            router.await(publish());
        }
        router.await(setLimit(queue("replayed"), 0));
        router.await(delivery.checkForRoom());
        deliverAll(delivery);
        Rule.T6_REPLAY.holds(stored("replayed").size() == archived, "the replay has left messages out");
    }

    private Reply withAddedBacklog(Reply reply) {
        return reply instanceof TopicReply.Undelivered work
                ? new TopicReply.Undelivered(
                        work.revision(),
                        work.messages(),
                        work.replays(),
                        work.backlogBytes() + addedBacklogBytes,
                        work.deleted())
                : reply;
    }

    private void applied(Command command, Reply reply, ReplicaStore rows) {
        if (command instanceof TopicCommand.Publish publish) {
            publish.messages().forEach(message -> published.add(number(message.payload())));
        } else if (command instanceof TabletCommand.Deliver deliver) {
            ResourceId unlimited = queue("unlimited").resource();
            copiesToUnlimited +=
                    deliver.batch().without(queue -> !queue.equals(unlimited)).copies();
            List<Long> full = ((TabletReply.Accepted) reply).full();
            refusals += full.size();
            lastRefusedCopies =
                    full.isEmpty() ? lastRefusedCopies : deliver.batch().copies();
            CatalogReply.Placed foreign = queue("foreign");
            if (full.contains(foreign.resource().value()) && random.percent(50)) {
                var unused = raiseLimit(foreign);
            }
        }
    }

    private CompletableFuture<?> publish() {
        return publish(random.percent(30) ? LARGE_BYTES : 0);
    }

    private CompletableFuture<?> publish(int padding) {
        List<Publication> messages = new ArrayList<>();
        for (int i = padding > 0 ? 0 : random.below(4); i >= 0; i--) {
            byte[] body = (++numbers + " " + "x".repeat(padding)).getBytes(StandardCharsets.UTF_8);
            messages.add(new Publication(
                    Payloads.encode(body, new byte[0], List.of(), "", "", "", ""), body.length, "", "", false));
        }
        return router.send(topic.tablet(), new TopicCommand.Publish(topic.resource(), messages));
    }

    private CompletableFuture<?> raiseSomeLimit() {
        return random.percent(30) ? raiseLimit(queue(random.one(List.of("limited", "foreign")))) : router.pause(300);
    }

    private CompletableFuture<?> raiseLimit(CatalogReply.Placed queue) {
        return setLimit(queue, limits.merge(queue.resource(), 1 + random.below(8), Integer::sum));
    }

    private CompletableFuture<?> setLimit(CatalogReply.Placed queue, int messages) {
        return router.send(queue.tablet(), new QueueCommand.Configure(queue.resource(), limit(messages)));
    }

    private Supplier<CompletableFuture<?>> deliverer() {
        List<SimulatedReplica> replicas = router.tablet(topic.tablet()).replicas;
        TopicDelivery[] current = {delivery(replicas.get(0))};
        return () -> {
            if (random.percent(10)) {
                current[0] = delivery(random.one(replicas));
            }
            var unused = current[0].checkForRoom();
            return current[0].step().thenCompose(more -> router.pause(random.percent(20) ? 1_000 : 1));
        };
    }

    private void deliverAll(TopicDelivery delivery) {
        boolean more = true;
        while (more) {
            more = router.await(delivery.step());
        }
    }

    private TopicDelivery leadersDelivery() {
        return delivery(router.tablet(topic.tablet()).leader().orElseThrow());
    }

    private TopicDelivery delivery(SimulatedReplica replica) {
        return new TopicDelivery(
                new TopicDelivery.Parts(
                        topic.tablet(),
                        query -> withAddedBacklog(replica.query(query, 0)),
                        router,
                        new SimulatedEndpoints(router).fanouts(),
                        DeliveryMeters.of(new SimpleMeterRegistry()),
                        MemoryBudget.ofHeap(),
                        Runnable::run),
                topic.resource());
    }

    /** The numbers of a queue's messages, in its order. */
    private List<Integer> stored(String name) {
        CatalogReply.Placed queue = queue(name);
        return router.tablet(queue.tablet()).leader().orElseThrow().store().read(view -> {
            List<Integer> found = new ArrayList<>();
            view.scan(
                    QueueTables.MESSAGES,
                    new Keys.InResource(queue.resource(), 0),
                    new Keys.InResource(queue.resource(), -1L),
                    (key, row) -> found.add(number(row.payload())));
            return found;
        });
    }

    private static int number(Bytes payload) {
        String body = Payloads.open(payload, new PayloadCipher()).getBody().toStringUtf8();
        String message = body.startsWith("{")
                ? JsonObjects.parseValue(body).path("Message").asText()
                : body;
        return Integer.parseInt(message.substring(0, message.indexOf(' ')));
    }

    private CatalogReply.Placed queue(String name) {
        return Objects.requireNonNull(queues.get(name));
    }

    /** Returns its ARN. */
    private String createQueue(String account, String queue, int messagesMax) {
        ResourceName name = new ResourceName(ResourceKind.QUEUE, account, queue);
        queues.put(
                queue,
                router.await(router.create(
                        name, id -> new QueueCommand.Create(id, queue, limit(messagesMax), new TreeMap<>()))));
        limits.put(queue(queue).resource(), messagesMax);
        return Arn.of(REGION, name);
    }

    private void subscribe(String account, String arn, Map<String, String> attributes) {
        router.await(router.send(
                topic.tablet(),
                new TopicCommand.Subscribe(
                        topic.resource(), new Subscriber(account, "", "sqs", arn, ""), new TreeMap<>(attributes))));
    }

    private static SortedMap<String, String> limit(int messages) {
        return new TreeMap<>(Map.of("MaximumMessages", Integer.toString(messages)));
    }
}
