package io.sluice.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.client.MoveInfo;
import io.sluice.client.MoveOptions;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.PipeClient;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.ScheduleTime;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartPosition;
import io.sluice.client.TopicMessage;
import io.sluice.client.consumer.ConsumerSettings;
import io.sluice.client.consumer.QueueConsumer;
import io.sluice.cluster.check.HandledOrder;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.Requests;
import io.sluice.cluster.harness.Topics;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * A FIFO queue that gets messages from senders, a topic, a pipe and schedules, and is read by a Consume stream. Some
 * messages become dead letters, and moves bring them back. A body is its message group and its number in that.
 */
final class BusyFifoQueue implements AutoCloseable {
    private static final int SENDERS = 10;
    private static final int BATCH = 10;
    private static final Duration OFTEN = Duration.ofMillis(100);
    private static final Duration SELDOM = Duration.ofMillis(500);
    private static final String POISON = "poison";

    final String queue;
    final String deadLetterQueue;

    private final SluiceClient client;
    private final Repeaters callers = new Repeaters();
    private final Repeaters mover = new Repeaters();
    private final QueueConsumer consumer;
    private final long begunNanos = System.nanoTime();
    private final LongAccumulator longestNanos = new LongAccumulator(Math::max, 0);
    private final HandledOrder order = new HandledOrder();

    /** By message group, the last number. */
    private final Map<String, Integer> acknowledged = new ConcurrentHashMap<>();

    /** By body. A delivery may be repeated, but a second id means that the message was stored twice. */
    private final Map<String, String> ids = new ConcurrentHashMap<>();

    /** By body, the id with which a poisoned message fails. A move gives it another. */
    private final Map<String, String> failingIds = new ConcurrentHashMap<>();

    private final Set<String> storedTwice = ConcurrentHashMap.newKeySet();

    private volatile long fullRateUntilNanos = begunNanos + Duration.ofHours(1).toNanos();

    BusyFifoQueue(Cluster cluster, String name) {
        client = cluster.client();
        queue = name + ".fifo";
        deadLetterQueue = name + "-dead.fifo";
        Map<String, String> fifo = Map.of("FifoQueue", "true", "ContentBasedDeduplication", "true");
        client.queues().createQueue(deadLetterQueue, fifo, Map.of());
        client.queues().createQueue(queue, fifo, Map.of());
        // Kills must not use up the attempts of a sound message, because a dead letter loses its place in the order.
        client.queues().setAttributes(queue, Map.of("RedrivePolicy", Requests.redrivePolicy(deadLetterQueue, 10)));
        client.topics().createTopic(queue, Map.of("FifoTopic", "true", "ContentBasedDeduplication", "true"), Map.of());
        client.topics().subscribe(queue, queue, Map.of("RawMessageDelivery", "true"));
        client.streams().createStream(name, 1);
        client.pipes()
                .create(
                        PipeClient.Source.ofStream(name),
                        PipeClient.Definition.toQueue("p", queue),
                        StartPosition.oldest());
        ConsumerSettings settings = ConsumerSettings.of(16)
                .withPrefetch(1_000)
                .withVisibility(Duration.ofSeconds(5))
                .withRetryDelay(Duration.ZERO, Duration.ZERO);
        consumer = QueueConsumer.start(client.queues(), queue, settings, this::handle);
        startCallers(name);
    }

    private void startCallers(String stream) {
        IntStream.range(0, SENDERS).forEach(sender -> callers.start(OFTEN, tick -> sendBatch(sender, tick)));
        callers.start(
                OFTEN,
                number -> call(
                        "topic",
                        number,
                        body -> client.topics()
                                .publish(queue, TopicMessage.of(body).withGroup("topic"))));
        callers.start(
                OFTEN,
                number -> call("pipe", number, body -> client.streams().put(stream, OutgoingRecord.of("pipe", body))));
        callers.start(
                SELDOM,
                number -> call(
                        "schedule" + number,
                        1,
                        body -> client.queues()
                                .schedules()
                                .schedule(
                                        queue,
                                        message(body),
                                        new ScheduleTime.Once(Instant.now().plusSeconds(2)))));
        callers.start(
                SELDOM,
                number -> call(POISON + number, 1, body -> client.queues().send(queue, message(body))));
        mover.start(Duration.ofSeconds(1), number -> moveDeadLettersBack());
    }

    private void sendBatch(int sender, int tick) {
        if ((sender > 0 || tick % 2 > 0) && System.nanoTime() - fullRateUntilNanos > 0) {
            return;
        }
        int number = acknowledged.getOrDefault("sender" + sender + "-0", 0) + 1;
        List<String> groups = IntStream.range(0, BATCH)
                .mapToObj(entry -> "sender" + sender + "-" + entry)
                .toList();
        List<OutgoingMessage> batch =
                groups.stream().map(group -> message(group + " " + number)).toList();
        timed(() -> client.queues().sendBatch(queue, batch).requireSuccess());
        groups.forEach(group -> acknowledged.put(group, number));
    }

    private void call(String group, int number, Consumer<String> send) {
        timed(() -> send.accept(group + " " + number));
        acknowledged.put(group, number);
    }

    private void timed(Runnable call) {
        long fromNanos = System.nanoTime();
        call.run();
        longestNanos.accumulate(System.nanoTime() - fromNanos);
    }

    private static OutgoingMessage message(String body) {
        return OutgoingMessage.of(body).withGroup(body.substring(0, body.indexOf(' ')));
    }

    private void moveDeadLettersBack() {
        String arn = Requests.arn(deadLetterQueue);
        List<MoveInfo> last = client.queues().listMoves(arn, 1);
        assertThat(last).noneMatch(move -> move.status().equals("FAILED"));
        if (last.stream().noneMatch(move -> move.status().equals("RUNNING"))) {
            client.queues().startMove(arn, MoveOptions.back().atMost(5));
        }
    }

    private void handle(ReceivedMessage message) {
        String body = message.body();
        String id = message.messageId();
        if (body.startsWith(POISON) && failingIds.computeIfAbsent(body, _ -> id).equals(id)) {
            throw new IllegalStateException("poisoned");
        }
        if (!ids.computeIfAbsent(body, _ -> id).equals(id)) {
            storedTwice.add(body);
        }
        int blank = body.indexOf(' ');
        order.note(body.substring(0, blank), Integer.parseInt(body.substring(blank + 1)));
    }

    /** The senders send 1,000 messages a second for so long, and then 50. */
    void keepFullRateFor(Duration time) {
        fullRateUntilNanos = System.nanoTime() + time.toNanos();
    }

    /** Waits until the consumer has handled some more messages. */
    void awaitProgress() {
        int before = ids.size();
        await("handled messages").atMost(Cluster.HEALTHY_WITHIN).until(() -> ids.size() > before + 500);
    }

    /** The longest call since the last question, with its retries. */
    long takeLongestMillis() {
        return Duration.ofNanos(longestNanos.getThenReset()).toMillis();
    }

    /** Fails if any call has failed, or a message is lost, stored twice or out of order. */
    void finish() {
        callers.finish();
        long total = acknowledged.values().stream().mapToLong(last -> last).sum();
        System.out.printf(
                "%s: %,d messages, %,.0f a second, %,d dead letters%n",
                queue, total, total * 1e9 / (System.nanoTime() - begunNanos), failingIds.size());
        await().atMost(Cluster.HEALTHY_WITHIN.multipliedBy(2))
                .pollInterval(SELDOM)
                .untilAsserted(() -> {
                    acknowledged.forEach((group, last) ->
                            assertThat(order.faults(List.of(group), last)).isEmpty());
                    assertThat(Topics.depth(client, queue) + Topics.depth(client, deadLetterQueue))
                            .isZero();
                });
        mover.finish();
        assertThat(consumer.stopped()).isNotDone();
        assertThat(storedTwice).isEmpty();
        assertThat(ids.size()).isEqualTo(total);
    }

    @Override
    public void close() {
        callers.close();
        mover.close();
        consumer.close();
        client.close();
    }
}
