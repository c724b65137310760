package io.sluice.node.leader.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.memory.OutboundBudget;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.edge.queue.FakeRouter;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.topic.AttemptOutcome;
import io.sluice.node.model.topic.DeliveryAttempt;
import io.sluice.node.model.topic.DeliveryKind;
import io.sluice.node.model.topic.OutboundDelivery;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.model.topic.TopicSettings;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Endpoints with endless backlogs, which answer in the order of the requests. */
final class SendingDutyTest {
    private static final ResourceId TOPIC = new ResourceId(1);
    private static final TopicSettings SETTINGS = new TopicSettings("000000000000", "t", new TreeMap<>());
    private static final Sender.Sent DELIVERED =
            new Sender.Sent(new DeliveryAttempt("", 1, 0, 0, AttemptOutcome.DELIVERED, 200, ""), 0, false);
    private static final Sender.Sent TIMED_OUT =
            new Sender.Sent(new DeliveryAttempt("", 1, 0, 15_000, AttemptOutcome.RETRYING, 0, ""), 0, false);

    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final Queue<CompletableFuture<Sender.Sent>> requests = new ArrayDeque<>();
    private final Queue<CompletableFuture<Sender.Sent>> hanging = new ArrayDeque<>();
    private final Map<Long, Integer> sent = new TreeMap<>();
    private long firstDead = Long.MAX_VALUE;
    private TopicSettings current = SETTINGS;
    private long numbers;
    private int reads;
    private int messageBytes = 1_024;
    private boolean takesBodies;

    private final OutboundBudget connections = new OutboundBudget(1_000, 16 << 20);
    private final SendingDuty duty = new SendingDuty(
            CompletableFuture.completedFuture(new TopicDelivery.Parts(
                    new TabletId(1),
                    this::read,
                    new FakeRouter(),
                    new Endpoints(),
                    DeliveryMeters.of(new SimpleMeterRegistry()),
                    MemoryBudget.ofHeap(),
                    Runnable::run)),
            () -> 1_000,
            connections,
            tasks::add);

    @Test
    void endpointsShareAUsedUpBudgetInTurns() {
        wake(2_000);

        for (int i = 0; i < 20_000; i++) {
            answer(1);
        }

        assertThat(sent).hasSize(2_000);
        assertThat(Collections.max(sent.values())).isLessThanOrEqualTo(3 * Collections.min(sent.values()));
    }

    @Test
    void deadEndpointsLeaveRoomForOneThatAnswersAndStillGetTheirTurns() {
        firstDead = 2;
        wake(2_000);
        for (int round = 0; round < 8; round++) {
            List<CompletableFuture<Sender.Sent>> expired = List.copyOf(hanging);
            hanging.clear();
            expired.forEach(request -> request.complete(TIMED_OUT));
            runTasks();
        }

        for (int i = 0; i < 100; i++) {
            assertThat(requests).as("requests to the healthy endpoint").isNotEmpty();
            answer(1);
        }

        assertThat(sent).hasSize(2_000);
        assertThat(hanging).hasSizeBetween(700, 800);
    }

    @Test
    void hangingEndpointsGetOnlyTheConnectionsThatOtherTabletsLeave() {
        while (connections.freeConnections() > 10) {
            connections.newShare().tryBegin(0, false);
        }
        firstDead = 1;
        wake(100);
        assertThat(hanging).hasSize(10);

        duty.end();
        hanging.forEach(request -> request.complete(TIMED_OUT));
        assertThat(connections.freeConnections()).isEqualTo(10);
    }

    @Test
    void answersThatArriveTogetherCostOneRead() {
        wake(1);
        for (int i = 0; i < 40; i++) {
            answer(1);
        }
        int before = reads;

        answer(20);

        assertThat(reads - before).isOne();
        assertThat(requests).hasSize(32);
    }

    @ParameterizedTest
    @CsvSource({"300, true", "40, false"})
    void endpointsThatHangOnLargeMessagesDelayNobody(int endpoints, boolean connected) {
        messageBytes = 250_000;
        takesBodies = connected;
        firstDead = 1;
        wake(endpoints);
        for (int tick = 0; tick < 10; tick++) {
            duty.tick();
            runTasks();
        }

        duty.notice(new Effect.Outbound(TOPIC, 0));
        runTasks();

        assertThat(sent).hasSize(endpoints + 1);
        assertThat(requests).isNotEmpty();
    }

    @Test
    void anEndpointThatAPolicyHasPausedGoesOnWhenThePolicyIsRemoved() {
        current = new TopicSettings("000000000000", "t", new TreeMap<>(Map.of(TopicSettings.POLICY, "a denial")));
        wake(1);
        assertThat(requests).isEmpty();

        current = SETTINGS;
        duty.tick();
        runTasks();

        assertThat(requests).isNotEmpty();
    }

    private void wake(int endpoints) {
        LongStream.rangeClosed(1, endpoints).forEach(id -> duty.notice(new Effect.Outbound(TOPIC, id)));
        runTasks();
    }

    private void answer(int count) {
        for (int i = 0; i < count; i++) {
            requests.remove().complete(DELIVERED);
        }
        runTasks();
    }

    private void runTasks() {
        while (!tasks.isEmpty()) {
            tasks.remove().run();
        }
    }

    private Reply read(Query query) {
        reads++;
        TopicQuery.DueDeliveries due = (TopicQuery.DueDeliveries) query;
        List<OutboundDelivery> deliveries = LongStream.range(numbers, numbers + due.countMax())
                .mapToObj(number -> new OutboundDelivery(number, DeliveryKind.NOTIFICATION, 0, 0, messageBytes))
                .toList();
        numbers += deliveries.size();
        return new TopicReply.DueDeliveries(
                new SubscriptionVersion(
                        due.subscription(), new Subscriber("", "", "http", "", ""), new TreeMap<>(), 0, Long.MAX_VALUE),
                current,
                deliveries,
                Collections.nCopies(deliveries.size(), new JournalBatch(1, 1, 0, Bytes.EMPTY)),
                0);
    }

    private final class Endpoints implements Fanout.Factory {
        @Override
        public Fanout create(ResourceId topic, TopicReply.Routes routes) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Sender sender(
                TabletId tablet, ResourceId topic, TopicSettings settings, SubscriptionVersion subscription) {
            return new Sender() {
                @Override
                public boolean isPaused() {
                    return !settings.attribute(TopicSettings.POLICY).isEmpty();
                }

                @Override
                public int rate() {
                    return 1_000_000;
                }

                @Override
                public CompletableFuture<Sent> send(
                        OutboundDelivery delivery, JournalBatch message, long nowMillis, Runnable written) {
                    if (takesBodies) {
                        written.run();
                    }
                    sent.merge(subscription.id(), 1, Integer::sum);
                    CompletableFuture<Sent> answer = new CompletableFuture<>();
                    (subscription.id() < firstDead ? requests : hanging).add(answer);
                    return answer;
                }
            };
        }
    }
}
