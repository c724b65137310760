package io.sluice.cluster.harness;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.sluice.api.v1.AddPermissionRequest;
import io.sluice.api.v1.BrowseMessagesRequest;
import io.sluice.api.v1.CreateAccessKeyRequest;
import io.sluice.api.v1.DeliveryLimits;
import io.sluice.api.v1.DeliveryRate;
import io.sluice.api.v1.GetDeliveryRequest;
import io.sluice.api.v1.GetScheduleRequest;
import io.sluice.api.v1.ListAccessKeysRequest;
import io.sluice.api.v1.ListDeadLetterGroupsRequest;
import io.sluice.api.v1.ListMessageGroupsRequest;
import io.sluice.api.v1.ListQueueTagsRequest;
import io.sluice.api.v1.ListSchedulesRequest;
import io.sluice.api.v1.MessageAttributeValue;
import io.sluice.api.v1.ParkMessageGroupRequest;
import io.sluice.api.v1.QueueServiceGrpc.QueueServiceBlockingStub;
import io.sluice.api.v1.Recurrence;
import io.sluice.api.v1.ScheduleMessageRequest;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.api.v1.SendMessageResponse;
import io.sluice.api.v1.SetDeliveryRequest;
import io.sluice.api.v1.SetGroupPolicyRequest;
import io.sluice.api.v1.TagQueueRequest;
import io.sluice.api.v1.TraceMessageRequest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/** One of each thing that a cluster can store. None changes by itself for as long as a test takes. */
public final class StoredThings {
    private static final String STANDARD = "kept";
    private static final String DEAD = "kept-dead";
    private static final String FIFO = "kept.fifo";
    private static final String FAIR = "kept-fair";
    private static final List<String> QUEUES = List.of(STANDARD, DEAD, FIFO, FAIR);

    private final Cluster cluster;
    private final EachInTurn nodes;
    private final List<String> traced = new ArrayList<>();
    private String receipt = "";
    private String keyedId = "";
    private String orderedBody = "first";
    private String orderedAnswer = "";

    /** Nothing yet. */
    public StoredThings(Cluster cluster) {
        this.cluster = cluster;
        this.nodes = new EachInTurn(cluster);
    }

    /** What was stored earlier, by the {@link #ids} that it got then. */
    public StoredThings(Cluster cluster, List<String> ids) {
        this(cluster);
        this.receipt = ids.get(0);
        this.keyedId = ids.get(1);
        this.orderedAnswer = ids.get(2);
        this.traced.addAll(ids.subList(3, ids.size()));
    }

    /** The receipt and the ids that the cluster gave out, which later calls need. */
    public List<String> ids() {
        return Stream.concat(Stream.of(receipt, keyedId, orderedAnswer), traced.stream())
                .toList();
    }

    /** Stores them in a cluster whose clock shows this time. */
    public void store(Instant now) {
        createQueues();
        storeDeadLetter();
        storeStandardMessages();
        storeGroups();
        storeTenants();
        storeSchedules(now);
        var unused = nodes.askNode(endpoint -> endpoint.admin()
                .createAccessKey(CreateAccessKeyRequest.newBuilder()
                        .setName("reader")
                        .addActions("sqs:ReceiveMessage")
                        .addResources(Requests.arn(STANDARD))
                        .setRequestId("key-once")
                        .build()));
    }

    private void createQueues() {
        cluster.createQueue(DEAD, Map.of());
        cluster.createQueue(
                STANDARD,
                Map.of(
                        "VisibilityTimeout", "77",
                        "TraceRetentionPeriod", "3600",
                        "RedrivePolicy", Requests.redrivePolicy(DEAD, 1)));
        cluster.createQueue(FIFO, Map.of("FifoQueue", "true"));
        cluster.createQueue(FAIR, Map.of("MessagePriorities", "true"));
        call(queues -> queues.tagQueue(TagQueueRequest.newBuilder()
                .setQueueUrl(STANDARD)
                .putTags("team", "blue")
                .build()));
        call(queues -> queues.addPermission(AddPermissionRequest.newBuilder()
                .setQueueUrl(STANDARD)
                .setLabel("readers")
                .addAwsAccountIds("111111111111")
                .addActions("ReceiveMessage")
                .setRequestId("permission-once")
                .build()));
    }

    private void storeDeadLetter() {
        send(message(STANDARD, "dead"));
        Worker worker = new Worker(nodes, STANDARD, "worker-1");
        worker.hide(worker.receive("").get(0).getReceiptHandle(), 0, "broken", "");
        assertThat(worker.receive("")).isEmpty();
    }

    private void storeStandardMessages() {
        send(message(STANDARD, "in flight"));
        receipt = new Worker(nodes, STANDARD, "worker-2").receive("").get(0).getReceiptHandle();
        send(message(STANDARD, "visible")
                .putMessageAttributes(
                        "colour",
                        MessageAttributeValue.newBuilder()
                                .setDataType("String")
                                .setStringValue("red")
                                .build()));
        send(message(STANDARD, "delayed").setDelaySeconds(900));
        send(message(STANDARD, "short-lived").setTimeToLiveSeconds(3_000));
        keyedId = sendWithKey().getMessageId();
    }

    private void storeGroups() {
        orderedAnswer = sendInOrder(orderedBody);
        var unused = sendInOrder("second");
        call(queues -> queues.setGroupPolicy(SetGroupPolicyRequest.newBuilder()
                .setQueueUrl(FIFO)
                .setOnPoison("park")
                .setMaxReceiveCount(3)
                .build()));
        call(queues -> queues.parkMessageGroup(ParkMessageGroupRequest.newBuilder()
                .setQueueUrl(FIFO)
                .setMessageGroupId("group-second")
                .build()));
        assertThat(new Worker(nodes, FIFO, "worker-3").receive("")).hasSize(1);
    }

    private void storeTenants() {
        send(message(FAIR, "urgent").setMessageGroupId("one").setPriority(9));
        send(message(FAIR, "usual").setMessageGroupId("one"));
        send(message(FAIR, "idle").setMessageGroupId("other").setPriority(0));
        call(queues -> queues.setDelivery(SetDeliveryRequest.newBuilder()
                .setQueueUrl(FAIR)
                .setPaused(true)
                .setLimits(DeliveryLimits.newBuilder()
                        .setRate(DeliveryRate.newBuilder().setMessages(5).setSeconds(60))
                        .setGroupInFlight(2))
                .build()));
    }

    private void storeSchedules(Instant now) {
        long tomorrowMillis = now.toEpochMilli() + TimeUnit.DAYS.toMillis(1);
        call(queues -> queues.scheduleMessage(ScheduleMessageRequest.newBuilder()
                .setQueueUrl(STANDARD)
                .setScheduleId("once")
                .setMessageBody("tomorrow")
                .setAtTimestamp(tomorrowMillis)
                .build()));
        call(queues -> queues.scheduleMessage(ScheduleMessageRequest.newBuilder()
                .setQueueUrl(STANDARD)
                .setScheduleId("recurring")
                .setMessageBody("again")
                .setRecurrence(Recurrence.newBuilder()
                        .setRateMillis(TimeUnit.DAYS.toMillis(2))
                        .setStartTimestamp(tomorrowMillis))
                .build()));
    }

    /** A call whose answer says nothing that is not asked for again. */
    private void call(Function<QueueServiceBlockingStub, ?> call) {
        var unused = nodes.ask(call);
    }

    private static SendMessageRequest.Builder message(String queue, String body) {
        return SendMessageRequest.newBuilder().setQueueUrl(queue).setMessageBody(body);
    }

    /** Adds a visible message to the standard queue. */
    public void send(String body) {
        send(message(STANDARD, body));
    }

    private void send(SendMessageRequest.Builder message) {
        SendMessageResponse sent = nodes.ask(queues -> queues.sendMessage(message.build()));
        if (message.getQueueUrl().equals(STANDARD)) {
            traced.add(sent.getMessageId());
        }
    }

    private SendMessageResponse sendWithKey() {
        SendMessageRequest request =
                message(STANDARD, "once only").setIdempotencyKey("order-7").build();
        return nodes.ask(queues -> queues.sendMessage(request));
    }

    /** Sends a new FIFO message for {@link #assertRemembered}, because deduplication lasts only five minutes. */
    public void renewDeduplication() {
        orderedBody = "renewed";
        orderedAnswer = sendInOrder(orderedBody);
    }

    /** Returns the whole answer in one line. */
    private String sendInOrder(String body) {
        SendMessageRequest request = message(FIFO, body)
                .setMessageGroupId("group-" + body)
                .setMessageDeduplicationId("id-" + body)
                .build();
        return String.join("; ", Facts.of(Map.of("sent", nodes.ask(queues -> queues.sendMessage(request)))));
    }

    /** Releases before format 12 count no sizes, and those before 16 claim encryption by default. */
    private static Map<String, String> comparable(Map<String, String> attributes) {
        Map<String, String> rest = new TreeMap<>(attributes);
        rest.keySet()
                .removeAll(List.of(
                        "ApproximateNumberOfBytes", "ApproximateNumberOfMessagesWithoutSize", "SqsManagedSseEnabled"));
        return rest;
    }

    /** All that calls tell of them, by call; equal for as long as nothing is lost or altered. */
    public SortedMap<String, Object> described() {
        SortedMap<String, Object> all = new TreeMap<>();
        for (String queue : QUEUES) {
            all.put(queue + " attributes", comparable(nodes.attributes(queue)));
            all.put(
                    queue + " messages",
                    nodes.ask(queues -> queues.browseMessages(BrowseMessagesRequest.newBuilder()
                                    .setQueueUrl(queue)
                                    .build()))
                            .getMessagesList());
            all.put(
                    queue + " delivery",
                    nodes.ask(queues -> queues.getDelivery(
                            GetDeliveryRequest.newBuilder().setQueueUrl(queue).build())));
        }
        traced.forEach(id -> all.put("trace of " + id, trace(id)));
        all.put(
                "tags",
                nodes.ask(queues -> queues.listQueueTags(
                        ListQueueTagsRequest.newBuilder().setQueueUrl(STANDARD).build())));
        all.put(
                "dead letters",
                nodes.ask(queues -> queues.listDeadLetterGroups(ListDeadLetterGroupsRequest.newBuilder()
                                .setQueueUrl(DEAD)
                                .build()))
                        .getGroupsList());
        for (String queue : List.of(FIFO, FAIR)) {
            all.put(
                    queue + " groups",
                    nodes.ask(queues -> queues.listMessageGroups(ListMessageGroupsRequest.newBuilder()
                            .setQueueUrl(queue)
                            .build())));
        }
        all.put(
                "schedules",
                nodes.ask(queues -> queues.listSchedules(
                        ListSchedulesRequest.newBuilder().setQueueUrl(STANDARD).build())));
        all.put("schedule", schedule("recurring"));
        all.put(
                "access keys",
                nodes.askNode(endpoint -> endpoint.admin().listAccessKeys(ListAccessKeysRequest.getDefaultInstance())));
        return all;
    }

    private Message trace(String id) {
        return nodes.ask(queues -> queues.traceMessage(TraceMessageRequest.newBuilder()
                .setQueueUrl(STANDARD)
                .setMessageId(id)
                .build()));
    }

    private Message schedule(String id) {
        return nodes.ask(queues -> queues.getSchedule(GetScheduleRequest.newBuilder()
                .setQueueUrl(STANDARD)
                .setScheduleId(id)
                .build()));
    }

    /** What no call tells: keys and ids of sends are remembered, and a receipt still deletes. */
    public void assertRemembered() {
        SendMessageResponse again = sendWithKey();
        assertThat(again.getReplayed()).isTrue();
        assertThat(again.getMessageId()).isEqualTo(keyedId);
        assertThat(sendInOrder(orderedBody)).isEqualTo(orderedAnswer);
        List<Long> before = nodes.counters(STANDARD);
        new Worker(nodes, STANDARD, "worker-2").delete(receipt);
        assertThat(nodes.counters(STANDARD)).containsExactly(before.get(0), before.get(1) - 1, before.get(2));
    }
}
