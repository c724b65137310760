package io.sluice.node.leader.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.cluster.peer.ForwardedCommand;
import io.sluice.node.cluster.routing.CatalogCache;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueCommand.Redrive;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletReply;
import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.leader.Leadership;
import io.sluice.node.leader.ManualTimer;
import io.sluice.node.leader.OneTablet;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Format;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.Outgoing;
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

/** Whoever is told that a queue has nothing more finds its dead letters, though they go to another tablet. */
final class DeadLetterArrivalTest {
    private static final TabletId HOME = new TabletId(1);
    private static final TabletId AWAY = new TabletId(2);
    private static final ResourceId JOBS = new ResourceId(1);
    private static final ResourceId DEAD = new ResourceId(2);
    private static final ResourceId PLAIN = new ResourceId(3);

    private final OneTablet home = new OneTablet();
    private final OneTablet away = new OneTablet();
    private final Road road = new Road();
    private final ManualTimer timer = new ManualTimer();
    private final CatalogCache catalog = new CatalogCache(home);
    private final Leadership leadership = new Leadership(
            () -> home,
            () -> catalog,
            () -> road,
            timer,
            Runnable::run,
            List.of(new QueueDuties(
                    queue -> Optional.empty(),
                    () -> {},
                    CompletableFuture.completedFuture(QueuePermissions.UNCHECKED))));

    /** Brings commands to the other tablet when the test lets it. */
    private final class Road implements Router {
        final Deque<Runnable> underWay = new ArrayDeque<>();

        @Override
        public CompletableFuture<Reply> execute(
                TabletId tablet, RequestId requestId, Command command, long deadlineNanos, OptionalLong waitMillis) {
            CompletableFuture<Reply> reply = new CompletableFuture<>();
            underWay.add(() ->
                    reply.complete(tablet.equals(AWAY) ? away.apply(command) : new TabletReply.Accepted(List.of())));
            return reply;
        }

        @Override
        public CompletableFuture<Reply> query(TabletId tablet, Query query, long deadlineNanos) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletableFuture<Reply> locate(ResourceName name, long deadlineNanos) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<CatalogReply.Placed> known(ResourceName name) {
            throw new UnsupportedOperationException();
        }

        @Override
        public TabletId decoyTablet(ResourceName name) {
            throw new UnsupportedOperationException();
        }

        @Override
        public int format(TabletId tablet) {
            return Format.NEWEST;
        }

        @Override
        public Optional<NodeId> leaderOf(TabletId tablet) {
            return Optional.empty();
        }
    }

    @BeforeEach
    void oneExhaustedMessage() {
        home.ear = effect -> leadership.applied(HOME, List.of(effect), true);
        leadership.leaderReady(HOME, 1);
        create(away, DEAD, Optional.empty());
        create(home, PLAIN, Optional.empty());
        create(home, JOBS, Optional.of(new Redrive(DEAD, AWAY, 1, "dead")));
        travel();
        home.apply(new QueueCommand.Send(
                JOBS, List.of(new Outgoing(Bytes.EMPTY, 1, OptionalLong.empty(), "", "", false))));
        assertThat(receive(JOBS)).isCompletedWithValueMatching(reply -> count(reply) == 1);
        home.pass(1);
    }

    private static void create(OneTablet tablet, ResourceId queue, Optional<Redrive> redrive) {
        Map<String, String> attributes = redrive.isPresent() ? Map.of("RedrivePolicy", "{}") : Map.of();
        tablet.apply(new QueueCommand.Create(
                queue, "q" + queue.value(), new TreeMap<>(attributes), new TreeMap<>(), redrive));
    }

    private void travel() {
        while (!road.underWay.isEmpty()) {
            road.underWay.remove().run();
        }
    }

    /** Receives without a wait, and hides what comes for no time. */
    private CompletableFuture<Reply> receive(ResourceId queue) {
        var command = new QueueCommand.Receive(queue, 10, OptionalLong.of(0), false);
        Bytes item = new Bytes(EntryCodec.encodeItem(RequestId.NONE, command));
        long deadlineNanos = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        return leadership.execute(
                HOME, new ForwardedCommand(RequestId.NONE, command, item, deadlineNanos, OptionalLong.of(0)));
    }

    private static int count(Reply reply) {
        return ((QueueReply.Received) reply).messages().size();
    }

    private long dead() {
        return ((QueueReply.QueueDescribed) away.ask(new QueueQuery.DescribeQueue(DEAD))).visible();
    }

    @Test
    void aReceiveThatMovesAMessageIsAnsweredWhenItIsThere() {
        CompletableFuture<Reply> empty = receive(JOBS);

        assertThat(empty).isNotDone();
        travel();
        assertThat(empty).isCompletedWithValueMatching(reply -> count(reply) == 0);
        assertThat(dead()).isEqualTo(1);
    }

    @Test
    void itIsAnsweredInTheEndWhenTheOtherTabletTakesNothing() throws Exception {
        CompletableFuture<Reply> empty = receive(JOBS);

        timer.advance(500);

        assertThat(empty).isCompletedWithValueMatching(reply -> count(reply) == 0);
        assertThat(dead()).isZero();
    }

    @Test
    void queuesWithoutADeadLetterQueueDoNotWait() {
        var unused = receive(JOBS);
        home.apply(new QueueCommand.Send(
                PLAIN, List.of(new Outgoing(Bytes.EMPTY, 1, OptionalLong.empty(), "", "", false))));

        assertThat(receive(PLAIN)).isCompletedWithValueMatching(reply -> count(reply) == 1);
    }
}
