package io.sluice.node.sim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.edge.creator.WorkPermissions;
import io.sluice.node.edge.topic.settings.TopicRouting;
import io.sluice.node.leader.topic.DeliveryMeters;
import io.sluice.node.leader.topic.TopicDelivery;
import io.sluice.node.machine.PayloadFilter;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.CipherFrames;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.topic.Publication;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.TopicSettings;
import io.sluice.node.state.Keys;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.topic.BacklogRow;
import io.sluice.node.state.topic.TopicTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A message stays in its topic while the subscriber cannot take it yet, and no dead-letter queue has it. */
final class HeldDeliveriesTest {
    private static final String OWN = SimulatedRouter.ACCOUNT;
    private static final String FOREIGN = "111111111111";
    private static final String ADMISSION = """
            {"Effect": "Allow", "Principal": {"Service": "sns.amazonaws.com"}, "Action": "sqs:SendMessage"}
            """;
    private static final String UNCLEAR_DENIAL = """
            , {"Effect": "Deny", "Principal": "*", "Action": "*",
               "Condition": {"StringEquals": {"aws:SourceVpce": "vpce-1"}}}
            """;

    private final Map<String, CatalogReply.Placed> queues = new TreeMap<>();
    private final DeliveryMeters meters = DeliveryMeters.of(new SimpleMeterRegistry());
    private int format = Format.NEWEST;
    private boolean checksSubscriptions;
    private long backlogBytes = Limits.TOPIC_BACKLOG_BYTES_MAX;
    private SimulatedRouter router;
    private CatalogReply.Placed topic;
    private TopicDelivery delivery;

    @BeforeEach
    void beginWithAStandardTopic() {
        begin("t");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "missing"})
    void anotherAccountsFullQueueLosesNothingHoweverFarItIsBehind(String deadLetters) {
        long subscription = subscribeFullQueue();
        redrive(subscription, deadLetters);
        publish(3);
        assertThat(stored("other")).isEqualTo(3);

        setLimit("full", 0);
        router.await(delivery.checkForRoom());
        deliverAll();

        assertThat(stored("full")).isEqualTo(4);
        assertThat(meters.dropped().count()).isZero();
    }

    @Test
    void waitingMessagesFollowARedrivePolicyThatIsAddedLater() {
        long subscription = subscribeFullQueue();
        publish(3);

        createQueue(FOREIGN, "dead");
        redrive(subscription, "dead");
        deliverAll();

        assertThat(stored("dead")).isEqualTo(3);
        assertThat(stored("full")).isOne();
        assertThat(delivery.hasLaggingSubscribers()).isFalse();
    }

    @Test
    void anEndpointWhoseBacklogIsFullInAnEarlierFormatCatchesUpAlone() {
        format = Format.LOWEST_SERVED;
        begin("t");
        subscribe(OWN, "sqs", createQueue(OWN, "other"));
        long subscription = subscribe(OWN, "sms", "+15555550100");
        countWaitingBytes(subscription, Limits.OUTBOUND_BYTES_MAX);
        publish(3);
        assertThat(stored("other")).isEqualTo(3);
        assertThat(waiting(subscription)).isZero();

        countWaitingBytes(subscription, 0);
        assertThat(router.await(delivery.checkForRoom())).isTrue();
        deliverAll();

        assertThat(waiting(subscription)).isEqualTo(3);
        assertThat(meters.dropped().count()).isZero();
    }

    @Test
    void anUnreadableMessageWaitsUntilADeadLetterQueueTakesIt() {
        long subscription = subscribe(FOREIGN, "sqs", createQueue(FOREIGN, "q"));
        publish(unreadable());
        publish(1);
        assertThat(meters.dropped().count()).isZero();

        redrive(subscription, "dead");
        deliverAll();
        assertThat(meters.dropped().count()).isZero();

        createQueue(FOREIGN, "dead");
        router.await(delivery.checkForRoom());
        deliverAll();
        assertThat(stored("dead")).isOne();
        assertThat(stored("q")).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"t", "t.fifo"})
    void anUnreadableMessageIsGivenUpWithItsLastSubscriptionAndCounted(String name) {
        begin(name);
        long subscription = subscribe(OWN, "sqs", createQueue(OWN, "q"));
        publish(unreadable());
        publish(1);
        assertThat(stored("q")).isZero();

        send(new TopicCommand.Unsubscribe(topic.resource(), subscription));
        deliverAll();

        assertThat(stored("q")).isOne();
        assertThat(meters.dropped().count()).isOne();
    }

    @Test
    void aRefusedSubscriberWaitsAloneAndGetsNoDeadLetters() {
        backlogBytes = 0;
        long subscription = subscribeWithoutPermission();
        createQueue(FOREIGN, "dead");
        redrive(subscription, "dead");
        publish(3);
        assertThat(List.of(stored("other"), stored("refused"), stored("dead"))).containsExactly(3, 0, 0);

        send(new TopicCommand.Configure(topic.resource(), "Policy", """
                {"Statement": [{"Effect": "Allow", "Principal": {"AWS": "%s"}, "Action": "sns:Subscribe"}]}
                """.formatted(FOREIGN)));
        router.await(delivery.checkForRoom());
        deliverAll();
        assertThat(stored("refused")).isEqualTo(3);
        assertThat(meters.dropped().count()).isZero();
    }

    @Test
    void anotherAccountWithoutPermissionKeepsNoLargeBacklog() {
        subscribeWithoutPermission();
        publish(3);

        assertThat(List.of(stored("other"), stored("refused"))).containsExactly(3, 0);
        assertThat(delivery.hasLaggingSubscribers()).isFalse();
        assertThat(meters.dropped().count()).isEqualTo(3);
    }

    @Test
    void endingARefusedSubscriptionFreesItsTopicAndDeliversNothing() {
        backlogBytes = 0;
        long subscription = subscribeWithoutPermission();
        publish(3);
        send(new TopicCommand.Unsubscribe(topic.resource(), subscription));
        deliverAll();

        assertThat(stored("refused")).isZero();
        assertThat(delivery.hasLaggingSubscribers()).isFalse();
    }

    @Test
    void aStoredPolicyThatCannotBeEvaluatedLosesNothing() {
        checksSubscriptions = true;
        backlogBytes = 0;
        begin("t");
        subscribe(OWN, "sqs", createQueue(OWN, "other"));
        subscribe(OWN, "sqs", createQueue(OWN, "unclear"));
        setPolicy("unclear", ADMISSION + UNCLEAR_DENIAL);
        publish(3);
        assertThat(List.of(stored("other"), stored("unclear"))).containsExactly(3, 0);

        setPolicy("unclear", ADMISSION);
        router.await(delivery.checkForRoom());
        deliverAll();

        assertThat(List.of(stored("other"), stored("unclear"))).containsExactly(3, 3);
        assertThat(meters.dropped().count()).isZero();
    }

    @Test
    void anotherAccountsPolicyThatCannotBeEvaluatedKeepsNoLargeBacklog() {
        checksSubscriptions = true;
        begin("t");
        subscribe(OWN, "sqs", createQueue(FOREIGN, "unclear"));
        setPolicy("unclear", ADMISSION + UNCLEAR_DENIAL);
        publish(3);

        assertThat(delivery.hasLaggingSubscribers()).isFalse();
        assertThat(meters.dropped().count()).isEqualTo(3);
    }

    private long subscribeWithoutPermission() {
        checksSubscriptions = true;
        begin("t");
        subscribe(OWN, "sqs", createQueue(OWN, "other"));
        long subscription = subscribe(FOREIGN, "sqs", createQueue(FOREIGN, "refused"));
        setPolicy("refused", ADMISSION);
        return subscription;
    }

    private void setPolicy(String name, String statements) {
        CatalogReply.Placed queue = Objects.requireNonNull(queues.get(name));
        Map<String, String> policy = Map.of("Policy", "{\"Statement\": [" + statements + "]}");
        router.await(router.send(queue.tablet(), new QueueCommand.Configure(queue.resource(), new TreeMap<>(policy))));
    }

    private void begin(String name) {
        router = new SimulatedRouter(
                1,
                () -> Machines.create(PayloadFilter.Maker.UNSEALED, format),
                MemoryReplicaStore::new,
                (command, reply, rows) -> {});
        router.format = format;
        router.form();
        TopicSettings settings = new TopicSettings(
                OWN, name, new TreeMap<>(name.endsWith(".fifo") ? Map.of("FifoTopic", "true") : Map.of()));
        topic = router.await(router.create(
                new ResourceName(ResourceKind.TOPIC, OWN, name),
                id -> new TopicCommand.Create(id, settings, new TreeMap<>())));
        delivery = new TopicDelivery(
                new TopicDelivery.Parts(
                        topic.tablet(),
                        query -> withFullJournal(leader(topic).query(query, 0)),
                        router,
                        new SimulatedEndpoints(router)
                                .fanouts(Optional.of(new WorkPermissions(
                                                router, "us-east-1", router.tasks::nowMillis, TopicRouting.POLICIES))
                                        .filter(any -> checksSubscriptions)),
                        meters,
                        MemoryBudget.ofHeap(),
                        Runnable::run),
                topic.resource());
    }

    private Reply withFullJournal(Reply reply) {
        return reply instanceof TopicReply.Undelivered work
                ? new TopicReply.Undelivered(work.revision(), work.messages(), work.replays(), backlogBytes, false)
                : reply;
    }

    /** Another account's queue, which has one message, and an own one without a limit. */
    private long subscribeFullQueue() {
        long subscription = subscribe(FOREIGN, "sqs", createQueue(FOREIGN, "full"));
        setLimit("full", 1);
        publish(1);
        subscribe(OWN, "sqs", createQueue(OWN, "other"));
        return subscription;
    }

    private long subscribe(String account, String protocol, String endpoint) {
        Reply reply = send(new TopicCommand.Subscribe(
                topic.resource(),
                new Subscriber(account, "", protocol, endpoint, ""),
                new TreeMap<>(Map.of("RawMessageDelivery", "true"))));
        return ((TopicReply.Subscribed) reply).subscription().id();
    }

    private void redrive(long subscription, String queue) {
        String policy = queue.isEmpty() ? "" : "{\"deadLetterTargetArn\":\"" + arn(FOREIGN, queue) + "\"}";
        send(new TopicCommand.ConfigureSubscription(topic.resource(), subscription, "RedrivePolicy", policy));
    }

    private void publish(int count) {
        for (int i = 0; i < count; i++) {
            publish(Payloads.encode("text".getBytes(UTF_8), new byte[0], List.of(), "", "", "", ""));
        }
    }

    private void publish(Bytes payload) {
        String id = Long.toString(router.tasks.nowMillis());
        send(new TopicCommand.Publish(topic.resource(), List.of(new Publication(payload, 4, "g", id, false))));
        deliverAll();
    }

    /** One frame of a key that the node lacks. */
    private static Bytes unreadable() {
        return new Bytes(UnknownFieldSet.newBuilder()
                .addField(
                        CipherFrames.FIELD,
                        UnknownFieldSet.Field.newBuilder()
                                .addLengthDelimited(ByteString.copyFrom(new byte[64]))
                                .build())
                .build()
                .toByteArray());
    }

    /** Ends when nothing is left to do, or at a round that fails. */
    private void deliverAll() {
        boolean more = true;
        while (more) {
            more = router.await(delivery.step().exceptionally(thrown -> false));
        }
    }

    private void countWaitingBytes(long subscription, long bytes) {
        for (SimulatedReplica replica : router.tablet(topic.tablet()).replicas) {
            replica.store().write(tx -> {
                tx.put(
                        TopicTables.BACKLOGS,
                        new Keys.InResource(topic.resource(), subscription),
                        new BacklogRow(0, 0, 0, 0, 0, 0, bytes, 0, 0));
                return true;
            });
        }
    }

    private int waiting(long subscription) {
        Reply status = leader(topic).query(new TopicQuery.GetSubscription(topic.resource(), subscription), 0);
        return ((TopicReply.SubscriptionStatus) status).waiting();
    }

    private String createQueue(String account, String name) {
        queues.put(
                name,
                router.await(router.create(
                        new ResourceName(ResourceKind.QUEUE, account, name),
                        id -> new QueueCommand.Create(id, name, new TreeMap<>(), new TreeMap<>()))));
        return arn(account, name);
    }

    private static String arn(String account, String queue) {
        return Arn.of("us-east-1", new ResourceName(ResourceKind.QUEUE, account, queue));
    }

    private void setLimit(String name, int messages) {
        CatalogReply.Placed queue = Objects.requireNonNull(queues.get(name));
        router.await(router.send(
                queue.tablet(),
                new QueueCommand.Configure(
                        queue.resource(), new TreeMap<>(Map.of("MaximumMessages", Integer.toString(messages))))));
    }

    private int stored(String name) {
        CatalogReply.Placed queue = Objects.requireNonNull(queues.get(name));
        List<Keys.InResource> found = new ArrayList<>();
        return leader(queue).store().read(view -> {
            view.scan(
                    QueueTables.MESSAGES,
                    new Keys.InResource(queue.resource(), 0),
                    new Keys.InResource(queue.resource(), -1L),
                    (key, row) -> found.add(key));
            return found.size();
        });
    }

    private SimulatedReplica leader(CatalogReply.Placed resource) {
        return router.tablet(resource.tablet()).leader().orElseThrow();
    }

    private Reply send(Command command) {
        return router.await(router.send(topic.tablet(), command));
    }
}
