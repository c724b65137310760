package io.sluice.node.leader.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.peer.PeerChannels;
import io.sluice.node.cluster.peer.Reachability;
import io.sluice.node.cluster.routing.CatalogCache;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.cluster.routing.TabletRouter;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.leader.Leadership;
import io.sluice.node.leader.ManualTimer;
import io.sluice.node.leader.OneTablet;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.NodeAddress;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.queue.WaitMode;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a poll receives after its caller has gone returns to the queue at once, upon the real rules. */
final class UnheardPollTest {
    private static final TabletId TABLET = new TabletId(1);
    private static final ResourceId QUEUE = new ResourceId(1);
    private static final NodeId SELF = new NodeId("n1");
    private static final long WAIT_MILLIS = 20_000;

    private final OneTablet tablet = new OneTablet();
    private final ManualTimer timer = new ManualTimer();
    private final CatalogCache catalog = new CatalogCache(tablet);
    private final Members members = new Members(SELF, List.of(new NodeAddress(SELF, "127.0.0.1", 0, 0, 0)));
    private final Leadership leadership = new Leadership(
            () -> tablet,
            () -> catalog,
            this::router,
            timer,
            Runnable::run,
            List.of(new QueueDuties(
                    queue -> Optional.empty(),
                    () -> {},
                    CompletableFuture.completedFuture(QueuePermissions.UNCHECKED))));
    private final Router router = new TabletRouter(
            members,
            tablet,
            leadership,
            new PeerChannels(members, Optional.empty()),
            catalog,
            new Reachability(members, () -> 0),
            timer,
            Duration.ofMillis(900));
    private final Deque<Runnable> answers = new ArrayDeque<>();
    private long calls;

    private Router router() {
        return router;
    }

    @BeforeEach
    void lead() {
        tablet.ear = effect -> leadership.applied(TABLET, List.of(effect), true);
        leadership.leaderReady(TABLET, 1);
    }

    private void create(boolean fifo) {
        Map<String, String> attributes = fifo ? Map.of("FifoQueue", "true") : Map.of();
        tablet.apply(new QueueCommand.Create(
                QUEUE, fifo ? "q.fifo" : "q", new TreeMap<>(attributes), new TreeMap<>(), Optional.empty()));
    }

    private void send() {
        String id = "id" + ++calls;
        tablet.apply(new QueueCommand.Send(
                QUEUE, List.of(new Outgoing(Bytes.EMPTY, 1, OptionalLong.empty(), "group", id, false))));
    }

    private CompletableFuture<Reply> poll() {
        var command = new QueueCommand.Receive(QUEUE, 10, OptionalLong.empty(), WaitMode.LONG, "", "");
        long deadlineNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        return router.execute(TABLET, new RequestId(1, ++calls), command, deadlineNanos, OptionalLong.of(WAIT_MILLIS));
    }

    private QueueReply.QueueDescribed queue() {
        return (QueueReply.QueueDescribed) tablet.ask(new QueueQuery.DescribeQueue(QUEUE));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void messagesReceivedForACallerWhoHasGoneAreVisibleAgain(boolean fifo) {
        create(fifo);
        CompletableFuture<Reply> poll = poll();
        tablet.answering = answers::add;
        send();
        assertThat(queue().inFlight()).as("the poll is in the log").isEqualTo(1);

        poll.cancel(false);
        answers.remove().run();

        assertThat(queue().inFlight()).isZero();
        assertThat(queue().visible()).isEqualTo(1);
    }

    @Test
    void aPollThatWaitsWhenItsCallerGoesTakesNothing() {
        create(false);

        poll().cancel(false);
        send();

        assertThat(tablet.proposed).isEmpty();
        assertThat(queue().visible()).isEqualTo(1);
    }

    @Test
    void whatReachesItsCallerStaysReceived() {
        create(false);
        CompletableFuture<Reply> poll = poll();

        send();

        assertThat(poll)
                .isCompletedWithValueMatching(reply -> reply instanceof QueueReply.Received received
                        && received.messages().size() == 1);
        assertThat(queue().inFlight()).isEqualTo(1);
    }
}
