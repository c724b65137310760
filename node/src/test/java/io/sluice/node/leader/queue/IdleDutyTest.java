package io.sluice.node.leader.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.cluster.peer.ForwardedCommand;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.Command;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.leader.Duty;
import io.sluice.node.leader.LeaderContext;
import io.sluice.node.leader.ManualTimer;
import io.sluice.node.leader.OneTablet;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.state.stream.StreamTables;
import io.sluice.record.v1.PipeHandlerRecord;
import io.sluice.record.v1.PipeRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The leaders of a queue that expires after a minute, with the real rules. */
final class IdleDutyTest {
    private static final TabletId TABLET = new TabletId(1);
    private static final ResourceId POD = new ResourceId(1);
    private static final int PERIOD = 60;
    /** A tick is not counted after a use, and one is taken by a look. */
    private static final int LATE_MAX = 3;

    private final OneTablet tablet = new OneTablet();
    private final QueueDuties kind = new QueueDuties(
            _ -> Optional.empty(), () -> {}, CompletableFuture.completedFuture(QueuePermissions.UNCHECKED));
    private List<Duty> duties = List.of();
    private LeaderContext context = tablet.context(TABLET, Runnable::run);

    @BeforeEach
    void createTheQueue() {
        elect();
        tablet.apply(new QueueCommand.Create(POD, "pod", expiresAfter(PERIOD), new TreeMap<>()));
    }

    @Test
    void sendsDoNotKeepAQueue() throws Exception {
        pass(PERIOD - 1, this::send);

        assertThat(secondsUntilExpiry()).isBetween(1, 1 + LATE_MAX);
        assertThat(kind.expiredQueues()).isOne();
        assertThat(tablet.proposed)
                .filteredOn(QueueCommand.NoteIdle.class::isInstance)
                .hasSizeLessThan(8);
    }

    @Test
    void emptyReceivesKeepAQueueAndLogNothing() throws Exception {
        pass(10 * PERIOD, () -> receive(0).join());

        assertThat(tablet.proposed).isEmpty();
        assertThat(secondsUntilExpiry()).isBetween(PERIOD, PERIOD + LATE_MAX);
    }

    @Test
    void aPollThatWaitedBeforeTheAttributeWasSetKeepsTheQueue() throws Exception {
        tablet.apply(new QueueCommand.Configure(POD, expiresAfter(0)));
        CompletableFuture<Reply> poll = receive(20_000);
        tablet.apply(new QueueCommand.Configure(POD, expiresAfter(5)));

        pass(19, () -> assertThat(poll).isNotDone());

        assertThat(tablet.proposed).isEmpty();
    }

    @Test
    void aStreamThatDoesNotPollKeepsTheQueueAndLogsNothing() throws Exception {
        CompletableFuture<Reply> use = call(new QueueCommand.Use(POD), 2_000L * PERIOD);

        pass(2 * PERIOD, () -> assertThat(use).isNotDone());

        assertThat(tablet.proposed).isEmpty();
        assertThat(secondsUntilExpiry()).isBetween(PERIOD - 1, PERIOD + LATE_MAX);
    }

    @Test
    void aHeldUseFailsWithTheLeadershipSoThatItIsRepeated() {
        CompletableFuture<Reply> use = call(new QueueCommand.Use(POD), 10_000);

        elect();

        assertThat(use).isCompletedExceptionally();
    }

    @Test
    void theTimeBeginsWhenTheLastLeaseEnds() throws Exception {
        send();
        var unused = call(new QueueCommand.Receive(POD, 1, OptionalLong.of(200_000), false), 0);
        pass(100, () -> {});
        elect();
        pass(100, () -> {});

        assertThat(secondsUntilExpiry()).isBetween(PERIOD, PERIOD + 10 + LATE_MAX);
    }

    @Test
    void aFifoMessageThatWaitsForItsRetryDoesNotKeepTheQueue() throws Exception {
        tablet.apply(new TabletCommand.DropResource(POD));
        SortedMap<String, String> attributes = expiresAfter(PERIOD);
        attributes.putAll(Map.of("FifoQueue", "true", "RetryPolicy", "{\"minSeconds\":9000,\"maxSeconds\":9000}"));
        tablet.apply(new QueueCommand.Create(POD, "pod.fifo", attributes, new TreeMap<>()));
        tablet.apply(new QueueCommand.Send(
                POD,
                List.of(new Outgoing(
                        Bytes.EMPTY,
                        1,
                        OptionalLong.empty(),
                        "g",
                        "1",
                        false,
                        OptionalLong.empty(),
                        Optional.empty()))));
        receive(0).join();

        assertThat(secondsUntilExpiry()).isBetween(30 + PERIOD, 30 + PERIOD + 10 + LATE_MAX);
    }

    @Test
    void aPausedHandlerKeepsItsQueue() throws Exception {
        tablet.apply(new CatalogCommand.Form("cluster", "secret", List.of(new NodeId("n1")), 1));
        tablet.apply(new CatalogCommand.ConfirmReplica(TABLET, new NodeId("n1")));
        tablet.apply(new CatalogCommand.Reserve(new ResourceName(ResourceKind.QUEUE, "0", "pod")));
        tablet.apply(new CatalogCommand.Activate(POD));
        pass(PERIOD - 5, () -> {});
        PipeRecord stored = PipeRecord.newBuilder()
                .setFromQueue(true)
                .setStream(POD.value())
                .setName("p")
                .setPaused(true)
                .setHandler(PipeHandlerRecord.getDefaultInstance())
                .build();
        Pipe pipe = StreamTables.PIPES.rows().decode(stored.toByteArray());
        tablet.apply(new ConsumerCommand.CreatePipe(pipe, List.of()));

        pass(5 * PERIOD, () -> {});
        tablet.apply(new ConsumerCommand.Delete(POD, pipe.group()));
        elect();

        assertThat(secondsUntilExpiry()).isBetween(PERIOD, PERIOD + LATE_MAX);
    }

    @Test
    void aNextLeaderKnowsOfAnEmptyReceive() throws Exception {
        pass(PERIOD - 5, () -> {});

        receive(0).join();
        elect();

        assertThat(secondsUntilExpiry()).isBetween(PERIOD, PERIOD + LATE_MAX);
    }

    @Test
    void soItDoesIfTheReceiveCameBeforeTheRowsWereRead() throws Exception {
        pass(PERIOD - 5, () -> {});
        beginTerm();

        receive(0).join();
        elect();

        assertThat(secondsUntilExpiry()).isBetween(PERIOD, PERIOD + LATE_MAX);
    }

    @Test
    void anExpiryWithoutAnAnswerCannotDeleteTheQueueUnderAConsumer() throws Exception {
        pass(PERIOD - 5, () -> {});
        tablet.depose(true);
        pass(10, () -> {});
        tablet.depose(false);
        Command late = tablet.proposed.getLast();

        receive(0).join();

        assertThat(late).isInstanceOf(QueueCommand.Expire.class);
        assertThat(tablet.apply(late)).isEqualTo(new Reply.Rejected(RejectionCode.QUEUE_USED));
    }

    @Test
    void timeWithoutALeaderAndAPauseOfTheLeaderDoNotCount() throws Exception {
        tablet.pass(3_600_000);
        elect();
        pass(10, () -> {});
        tablet.pass(3_600_000);

        assertThat(secondsUntilExpiry()).isBetween(PERIOD - 12, PERIOD);
    }

    @Test
    void shortTermsAddUp() throws Exception {
        int seconds = 0;
        while (exists() && seconds < 10 * PERIOD) {
            elect();
            for (int second = 0; second < 6; second++, seconds++) {
                tick();
            }
        }

        assertThat(seconds).isBetween(PERIOD, 4 * PERIOD);
    }

    private void elect() {
        beginTerm();
        tablet.hints(TABLET).forEach(hint -> duties.forEach(duty -> duty.recover(hint)));
        duties.forEach(Duty::recovered);
    }

    private void beginTerm() {
        duties.forEach(Duty::end);
        context = tablet.context(TABLET, Runnable::run);
        duties = OneTablet.duties(kind, context);
        tablet.ear = effect -> duties.forEach(duty -> duty.notice(effect));
    }

    /** Fails if the queue expires meanwhile. */
    private void pass(int seconds, Runnable eachSecond) throws Exception {
        for (int second = 0; second < seconds; second++) {
            eachSecond.run();
            tick();
            assertThat(exists()).as("after %d seconds", second + 1).isTrue();
        }
    }

    private int secondsUntilExpiry() throws Exception {
        int seconds = 0;
        for (; exists() && seconds < 10 * PERIOD; seconds++) {
            tablet.apply(new TabletCommand.Sweep(POD));
            tick();
        }
        return seconds;
    }

    private void tick() throws Exception {
        tablet.pass(1_000);
        ((ManualTimer) context.timer()).advance(1_000);
        duties.forEach(Duty::tick);
    }

    private boolean exists() {
        return tablet.ask(new QueueQuery.DescribeQueue(POD)) instanceof QueueReply.QueueDescribed;
    }

    private void send() {
        var unused = call(new QueueCommand.Send(POD, List.of(new Outgoing(Bytes.EMPTY, 1, OptionalLong.empty()))), 0);
    }

    private CompletableFuture<Reply> receive(long waitMillis) {
        return call(new QueueCommand.Receive(POD, 1, OptionalLong.empty(), waitMillis > 0), waitMillis);
    }

    private CompletableFuture<Reply> call(Command command, long waitMillis) {
        long deadlineNanos = System.nanoTime() + TimeUnit.HOURS.toNanos(1);
        var call =
                new ForwardedCommand(RequestId.NONE, command, Bytes.EMPTY, deadlineNanos, OptionalLong.of(waitMillis));
        return duties.stream()
                .flatMap(duty -> duty.serve(call).stream())
                .findFirst()
                .orElseGet(() -> context.propose(call));
    }

    private static SortedMap<String, String> expiresAfter(int seconds) {
        return new TreeMap<>(Map.of("ExpiresAfter", Integer.toString(seconds)));
    }
}
