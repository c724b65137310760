package io.sluice.node.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.Timeout;
import io.netty.util.Timer;
import io.netty.util.TimerTask;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TabletQuery;
import io.sluice.node.command.TabletReply;
import io.sluice.node.leader.queue.MoveRunner;
import io.sluice.node.leader.queue.QueuePermissions;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Format;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.raft.api.ProposeFailure;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A courier between two tablets, each with the real rules. */
final class OutboxDispatcherTest {
    private static final TabletId HOME = new TabletId(1);
    private static final TabletId AWAY = new TabletId(2);
    private static final ResourceId ORDERS = new ResourceId(1);
    private static final ResourceId DEAD = new ResourceId(2);
    private static final ResourceId AGAIN = new ResourceId(3);

    private final OneTablet home = new OneTablet();
    private final OneTablet away = new OneTablet();
    private final Road road = new Road();
    private final Deque<Runnable> work = new ArrayDeque<>();
    private final Later timer = new Later();
    private final OutboxDispatcher dispatcher =
            new OutboxDispatcher(new LeaderContext(HOME, 1, home, () -> road, timer, work::add));

    /** Brings commands to the other tablet, or does not. */
    private final class Road implements Router {
        final List<TabletCommand.Accept> brought = new ArrayList<>();
        boolean closed;
        boolean losesReplies;
        final List<CatalogQuery.FindReplacement> asked = new ArrayList<>();
        Optional<CatalogReply.Placed> replacement = Optional.empty();

        @Override
        public CompletableFuture<Reply> execute(
                TabletId tablet, RequestId requestId, Command command, long deadlineNanos, OptionalLong waitMillis) {
            if (closed) {
                return CompletableFuture.failedFuture(ProposeFailure.unknown("nobody leads"));
            }
            brought.add((TabletCommand.Accept) command);
            Reply reply = away.apply(command);
            return losesReplies
                    ? CompletableFuture.failedFuture(ProposeFailure.timedOut("the reply is lost"))
                    : CompletableFuture.completedFuture(reply);
        }

        @Override
        public CompletableFuture<Reply> query(TabletId tablet, Query query, long deadlineNanos) {
            assertThat(tablet).isEqualTo(TabletId.CATALOG);
            asked.add((CatalogQuery.FindReplacement) query);
            return CompletableFuture.completedFuture(replacement
                    .<Reply>map(reply -> reply)
                    .orElseGet(() -> new Reply.Rejected(RejectionCode.RESOURCE_MISSING, "dead")));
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

    /** What shall be done later, done when a test says so. */
    private static final class Later implements Timer {
        private final Deque<TimerTask> waiting = new ArrayDeque<>();

        @Override
        public Timeout newTimeout(TimerTask task, long delay, TimeUnit unit) {
            waiting.add(task);
            return new Never();
        }

        void pass() throws Exception {
            waiting.remove().run(new Never());
        }

        @Override
        public Set<Timeout> stop() {
            return Set.of();
        }

        private final class Never implements Timeout {
            @Override
            public Timer timer() {
                return Later.this;
            }

            @Override
            public TimerTask task() {
                throw new UnsupportedOperationException();
            }

            @Override
            public boolean isExpired() {
                return false;
            }

            @Override
            public boolean isCancelled() {
                return false;
            }

            @Override
            public boolean cancel() {
                return false;
            }
        }
    }

    @BeforeEach
    void queues() {
        TreeMap<String, String> attributes = new TreeMap<>();
        attributes.put("RedrivePolicy", "of the edge");
        home.apply(new QueueCommand.Create(
                ORDERS,
                "orders",
                attributes,
                new TreeMap<>(),
                Optional.of(new QueueCommand.Redrive(DEAD, AWAY, 1, "dead"))));
        away.apply(new QueueCommand.Create(DEAD, "dead", new TreeMap<>(), new TreeMap<>()));
    }

    /** So many messages are received twice. */
    private void deadLetters(int count) {
        for (int i = 0; i < count; i++) {
            Bytes body = new Bytes(("m" + i).getBytes(StandardCharsets.UTF_8));
            home.apply(new QueueCommand.Send(ORDERS, List.of(new Outgoing(body, body.size(), OptionalLong.empty()))));
        }
        Command receive = new QueueCommand.Receive(ORDERS, count, OptionalLong.of(0), true);
        for (int receives = 0; receives < 2 + count / 100; receives++) {
            home.apply(receive);
        }
        assertThat(home.effects).contains(new Effect.Outgoing(AWAY));
    }

    private void work() {
        while (!work.isEmpty()) {
            work.remove().run();
        }
    }

    private static long visible(OneTablet tablet, ResourceId queue) {
        return ((QueueReply.QueueDescribed) tablet.ask(new QueueQuery.DescribeQueue(queue))).visible();
    }

    private static List<TabletId> destinations(OneTablet tablet) {
        return ((TabletReply.Unfinished) tablet.ask(new TabletQuery.Unfinished())).destinations();
    }

    @Test
    void bringsWhatWaitsInBatches() {
        deadLetters(101);

        dispatcher.notice(AWAY);
        work();

        assertThat(road.brought).extracting(one -> one.messages().size()).containsExactly(100, 1);
        assertThat(visible(away, DEAD)).isEqualTo(101);
        assertThat(destinations(home)).doesNotContain(AWAY);
    }

    @Test
    void bringsAgainWhatNobodyTook() throws Exception {
        deadLetters(3);
        road.closed = true;
        dispatcher.notice(AWAY);
        work();
        assertThat(destinations(home)).contains(AWAY);

        road.closed = false;
        timer.pass();
        work();

        assertThat(visible(away, DEAD)).isEqualTo(3);
        assertThat(destinations(home)).doesNotContain(AWAY);
    }

    @Test
    void aLostReplyBringsNothingTwice() throws Exception {
        deadLetters(3);
        road.losesReplies = true;
        dispatcher.notice(AWAY);
        work();
        road.losesReplies = false;
        timer.pass();
        work();

        assertThat(road.brought).hasSize(2);
        assertThat(visible(away, DEAD)).isEqualTo(3);
        assertThat(destinations(home)).doesNotContain(AWAY);
    }

    @Test
    void aNewLeaderGoesOnFromTheRows() {
        deadLetters(3);
        home.depose(true);
        dispatcher.notice(AWAY);
        work();
        dispatcher.end();
        assertThat(destinations(home)).contains(AWAY);

        home.depose(false);
        OutboxDispatcher next = new OutboxDispatcher(new LeaderContext(HOME, 1, home, () -> road, timer, work::add));
        destinations(home).stream().filter(AWAY::equals).forEach(next::notice);
        work();

        assertThat(visible(away, DEAD)).isEqualTo(3);
        assertThat(destinations(home)).doesNotContain(AWAY);
    }

    @Test
    void whatIsRefusedComesBack() {
        deadLetters(3);
        away.apply(new TabletCommand.DropResource(DEAD));

        dispatcher.notice(AWAY);
        work();

        assertThat(visible(home, ORDERS)).isEqualTo(3);
        assertThat(destinations(home)).doesNotContain(AWAY);
    }

    @Test
    void whatIsRefusedGoesToTheQueueThatHasTheNameNow() {
        deadLetters(3);
        away.apply(new TabletCommand.DropResource(DEAD));
        away.apply(new QueueCommand.Create(AGAIN, "dead", new TreeMap<>(), new TreeMap<>()));
        road.replacement = Optional.of(new CatalogReply.Placed(AGAIN, AWAY, true));

        dispatcher.notice(AWAY);
        work();

        assertThat(visible(away, AGAIN)).isEqualTo(3);
        assertThat(visible(home, ORDERS)).isZero();
        assertThat(road.asked).containsExactly(new CatalogQuery.FindReplacement(ORDERS, "dead", DEAD));
        assertThat(destinations(home)).doesNotContain(AWAY);
    }

    @Test
    void aQueueThatIsBeingDeletedIsNotItsOwnHeir() {
        deadLetters(3);
        away.apply(new TabletCommand.DropResource(DEAD));
        road.replacement = Optional.of(new CatalogReply.Placed(DEAD, AWAY, true));

        dispatcher.notice(AWAY);
        work();

        assertThat(visible(home, ORDERS)).isEqualTo(3);
    }

    @Test
    void whatIsNoticedWhileItWorksIsNotForgotten() {
        dispatcher.notice(AWAY);
        deadLetters(2);
        dispatcher.notice(AWAY);
        work();

        assertThat(visible(away, DEAD)).isEqualTo(2);
        assertThat(road.brought).hasSize(1);
    }

    @Test
    void afterItsEndItBringsNothing() {
        deadLetters(1);
        dispatcher.notice(AWAY);
        dispatcher.end();
        work();
        dispatcher.notice(AWAY);
        work();

        assertThat(road.brought).isEmpty();
    }

    @Test
    void aMoveIsSteppedWhenItIsDueAndOnceAtATime() {
        Duty moves = MoveRunner.duty(
                home.context(HOME, Runnable::run), CompletableFuture.completedFuture(QueuePermissions.UNCHECKED));
        moves.notice(new Effect.Moving(ORDERS, home.nowMillis() + 100));
        moves.tick();
        assertThat(home.proposed).isEmpty();

        home.pass(100);
        moves.tick();
        assertThat(home.proposed).containsExactly(new QueueCommand.ContinueMove(ORDERS));
        home.hang();
        moves.tick();
        moves.tick();
        assertThat(home.proposed).hasSize(2);

        moves.notice(new Effect.Moving(DEAD, Long.MAX_VALUE));
        moves.recover(new Effect.Moving(DEAD, Long.MAX_VALUE));
        moves.tick();
        moves.end();
        moves.tick();
        assertThat(home.proposed).hasSize(2);
    }
}
