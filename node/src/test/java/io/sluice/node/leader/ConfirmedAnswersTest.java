package io.sluice.node.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.cluster.peer.ForwardedCommand;
import io.sluice.node.command.Command;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.queue.FakeRouter;
import io.sluice.node.leader.queue.QueueDuties;
import io.sluice.node.leader.queue.QueuePermissions;
import io.sluice.node.leader.stream.ShardWatch;
import io.sluice.node.leader.stream.StreamDuties;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a leader answers from its memory waits for a majority, because the node may have been deposed unawares. */
final class ConfirmedAnswersTest {

    private static final List<ResourceId> QUEUES = List.of(new ResourceId(1), new ResourceId(2));
    private static final Reply EMPTY = new QueueReply.Received(List.of());
    private static final long WAIT_MILLIS = 20_000;

    private final OneTablet tablet = new OneTablet();
    private final ManualTimer timer = new ManualTimer();
    private final Queue<Runnable> responses = new ArrayDeque<>();
    private final LedTablet leader = new LedTablet(
            new LeaderContext(TabletId.CATALOG, tablet.term, tablet, FakeRouter::new, timer, Runnable::run),
            List.of(
                    new QueueDuties(
                            queue -> Optional.empty(),
                            () -> {},
                            CompletableFuture.completedFuture(QueuePermissions.UNCHECKED)),
                    new StreamDuties(new ShardWatch())));

    @BeforeEach
    void createEmptyQueues() {
        QUEUES.forEach(queue -> tablet.apply(new QueueCommand.Create(
                queue, "q" + queue.value(), new TreeMap<>(), new TreeMap<>(), Optional.empty())));
        tablet.confirming = responses::add;
    }

    @Test
    void anEmptyReceiveWaitsForAMajorityButCostsNoEntry() {
        CompletableFuture<Reply> receive = receive(0, 0);
        assertThat(receive).isNotDone();

        responses.remove().run();

        assertThat(receive).isCompletedWithValue(EMPTY);
        assertThat(tablet.proposed).isEmpty();
    }

    @Test
    void aDeposedLeaderFailsWhatItWouldAnswerFromMemory() throws Exception {
        tablet.depose(true);
        ForwardedCommand ended = call(new QueueCommand.Receive(QUEUES.get(0), 1, OptionalLong.empty(), true), 60_000);
        List<CompletableFuture<Reply>> calls = List.of(
                receive(0, 0),
                receive(0, WAIT_MILLIS),
                leader.execute(ended),
                leader.execute(call(new ConsumerCommand.Heartbeat(List.of(1L)), 0)));

        timer.advance(WAIT_MILLIS);
        ended.callerGone().complete(null);
        respondToAll();

        assertThat(calls).allMatch(CompletableFuture::isCompletedExceptionally);
    }

    @Test
    void aLaterTermConfirmsNothing() throws Exception {
        CompletableFuture<Reply> receive = receive(0, 0);

        tablet.term++;
        respondToAll();

        assertThat(receive).isCompletedExceptionally();
    }

    @Test
    void aReadThatBeganBeforeAReceiveDoesNotConfirmIt() throws Exception {
        CompletableFuture<Reply> earlier = receive(0, 0);
        CompletableFuture<Reply> later = receive(0, 0);

        responses.remove().run();
        tablet.depose(true);
        respondToAll();

        assertThat(earlier).isCompletedWithValue(EMPTY);
        assertThat(later).isCompletedExceptionally();
    }

    @Test
    void aFailedReadIsNotKept() throws Exception {
        tablet.depose(true);
        var unused = receive(0, 0);
        respondToAll();
        tablet.depose(false);

        CompletableFuture<Reply> receive = receive(0, 0);
        respondToAll();

        assertThat(receive).isCompletedWithValue(EMPTY);
    }

    @Test
    void receivesThatArriveDuringAReadShareTheNext() throws Exception {
        List<CompletableFuture<Reply>> receives =
                IntStream.range(0, 100).mapToObj(number -> receive(number, 0)).toList();

        respondToAll();

        assertThat(receives).allSatisfy(receive -> assertThat(receive).isCompletedWithValue(EMPTY));
        assertThat(tablet.reads).hasSize(2);
    }

    @Test
    void theIdlePollsOfATabletShareOneReadWheneverTheyEnd() throws Exception {
        List<CompletableFuture<Reply>> polls = IntStream.range(0, 100)
                .mapToObj(number -> receive(number, WAIT_MILLIS - 100L * number))
                .toList();
        assertThat(tablet.reads).isEmpty();

        for (int step = 0; step < 200; step++) {
            timer.advance(WAIT_MILLIS / 200);
            respondToAll();
        }

        assertThat(polls).allSatisfy(poll -> assertThat(poll).isCompletedWithValue(EMPTY));
        assertThat(tablet.reads).hasSize(1);
    }

    private void respondToAll() throws Exception {
        timer.advance(0);
        while (!responses.isEmpty()) {
            responses.remove().run();
            timer.advance(0);
        }
    }

    private CompletableFuture<Reply> receive(int number, long waitMillis) {
        ResourceId queue = QUEUES.get(number % QUEUES.size());
        return leader.execute(
                call(new QueueCommand.Receive(queue, 1, OptionalLong.empty(), waitMillis > 0), waitMillis));
    }

    private static ForwardedCommand call(Command command, long waitMillis) {
        long deadlineNanos = System.nanoTime() + TimeUnit.HOURS.toNanos(1);
        return new ForwardedCommand(RequestId.NONE, command, Bytes.EMPTY, deadlineNanos, OptionalLong.of(waitMillis));
    }
}
