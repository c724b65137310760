package io.sluice.node.cluster.routing;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.HashedWheelTimer;
import io.sluice.node.cluster.peer.ForwardedCommand;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.peer.PeerChannels;
import io.sluice.node.cluster.peer.Reachability;
import io.sluice.node.cluster.peer.StatusRounds;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.DeliveryBatch;
import io.sluice.node.model.DeliveryTarget;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.EncryptionKeys;
import io.sluice.node.model.catalog.NodeAddress;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.node.raft.api.Tablets;
import io.sluice.peer.v1.StatusResponse;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TabletRouterTest {
    private static final Duration DEFAULT_ELECTION_TIMEOUT = Duration.ofMillis(900);
    private static final Members MEMBERS = new Members(
            new NodeId("n1"),
            Stream.of("n1", "n2", "n3")
                    .map(id -> new NodeAddress(new NodeId(id), "127.0.0.1", 1, 2, 3))
                    .toList());

    @Test
    void aNodeThatIsCutOffRefusesACallLongBeforeItsDeadline() {
        AtomicLong nanos = new AtomicLong();
        Reachability reachability = new Reachability(MEMBERS, nanos::get);
        StatusRounds.passWithoutAnswers(reachability, nanos, Reachability.SILENT_MILLIS);
        Leaderless tablets = new Leaderless();
        HashedWheelTimer timer = new HashedWheelTimer();
        try (PeerChannels channels = new PeerChannels(MEMBERS, Optional.empty())) {
            TabletRouter router = router(tablets, channels, reachability, timer, Duration.ofMinutes(1));

            CompletableFuture<Reply> answer = router.query(
                    TabletId.CATALOG,
                    new CatalogQuery.DescribeCluster(),
                    System.nanoTime() + TimeUnit.HOURS.toNanos(1));

            assertThat(answer)
                    .failsWithin(1, TimeUnit.MINUTES)
                    .withThrowableThat()
                    .havingCause()
                    .isInstanceOfSatisfying(
                            ProposeFailure.class,
                            failure -> assertThat(failure.kind()).isEqualTo(ProposeFailure.Kind.CUT_OFF))
                    .withMessageContaining("reaches [n1]");
        } finally {
            timer.stop();
        }
    }

    /** Otherwise it would answer that resources of later formats do not exist. */
    @Test
    void aNodeKnowsTheCatalogsFormatWhileItsOwnReplicaIsClosed() {
        Leaderless closed = new Leaderless() {
            @Override
            public int format(TabletId tablet) {
                return Format.FIRST;
            }
        };
        Reachability reachability = new Reachability(MEMBERS, () -> 0);
        StatusResponse.Builder status = StatusResponse.newBuilder();
        status.addReplicasBuilder().setTablet(0).setFormat(Format.NEWEST);
        StatusRounds.report(reachability, new NodeId("n2"), status.build());
        HashedWheelTimer timer = new HashedWheelTimer();
        try (PeerChannels channels = new PeerChannels(MEMBERS, Optional.empty())) {
            TabletRouter router = router(closed, channels, reachability, timer, DEFAULT_ELECTION_TIMEOUT);

            assertThat(router.format(TabletId.CATALOG)).isEqualTo(Format.NEWEST);
        } finally {
            timer.stop();
        }
    }

    @Test
    void timeForWhichLeadersHeldACallDoesNotCountAsTimeWithoutALeader() {
        ChangingLeaders tablets = new ChangingLeaders();
        Reachability reachability = new Reachability(MEMBERS, () -> 0);
        HashedWheelTimer timer = new HashedWheelTimer();
        try (PeerChannels channels = new PeerChannels(MEMBERS, Optional.empty())) {
            TabletRouter router = router(tablets, channels, reachability, timer, DEFAULT_ELECTION_TIMEOUT);

            CompletableFuture<Reply> answer = router.query(
                    TabletId.CATALOG,
                    new CatalogQuery.DescribeCluster(),
                    System.nanoTime() + TimeUnit.HOURS.toNanos(1));

            assertThat(answer).succeedsWithin(1, TimeUnit.MINUTES).isEqualTo(Reply.Done.DONE);
        } finally {
            timer.stop();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aCallThatTimesOutAtAKnownLeaderSaysSo(int earlierRefusals) {
        SilentLeader tablets = new SilentLeader(earlierRefusals);
        Reachability reachability = new Reachability(MEMBERS, () -> 0);
        HashedWheelTimer timer = new HashedWheelTimer();
        try (PeerChannels channels = new PeerChannels(MEMBERS, Optional.empty())) {
            TabletRouter router = router(tablets, channels, reachability, timer, DEFAULT_ELECTION_TIMEOUT);

            CompletableFuture<Reply> answer = router.query(
                    TabletId.CATALOG,
                    new CatalogQuery.DescribeCluster(),
                    System.nanoTime() + TimeUnit.SECONDS.toNanos(3));

            assertThat(answer)
                    .failsWithin(1, TimeUnit.MINUTES)
                    .withThrowableThat()
                    .withMessageContaining("its leader has not responded");
        } finally {
            timer.stop();
        }
    }

    @ParameterizedTest
    @CsvSource({"900, 3600, CUT_OFF", "60000, 7, TIMED_OUT"})
    void aCallWaitsForALeaderAsLongAsAnElectionMayTake(
            long electionTimeoutMillis, long deadlineSeconds, ProposeFailure.Kind expected) {
        Reachability reachability = new Reachability(MEMBERS, () -> 0);
        HashedWheelTimer timer = new HashedWheelTimer();
        try (PeerChannels channels = new PeerChannels(MEMBERS, Optional.empty())) {
            TabletRouter router =
                    router(new Leaderless(), channels, reachability, timer, Duration.ofMillis(electionTimeoutMillis));

            CompletableFuture<Reply> answer = router.query(
                    TabletId.CATALOG,
                    new CatalogQuery.DescribeCluster(),
                    System.nanoTime() + TimeUnit.SECONDS.toNanos(deadlineSeconds));

            assertFails(answer, expected);
        } finally {
            timer.stop();
        }
    }

    @Test
    void aNodeThatWakesFromAPauseKeepsWaitingForALeader() {
        AtomicLong nanos = new AtomicLong();
        Reachability reachability = new Reachability(MEMBERS, nanos::get);
        HashedWheelTimer timer = new HashedWheelTimer();
        try (PeerChannels channels = new PeerChannels(MEMBERS, Optional.empty())) {
            TabletRouter router = router(new Leaderless(), channels, reachability, timer, Duration.ofMinutes(1));
            nanos.set(TimeUnit.SECONDS.toNanos(4));

            CompletableFuture<Reply> answer = router.query(
                    TabletId.CATALOG,
                    new CatalogQuery.DescribeCluster(),
                    System.nanoTime() + TimeUnit.SECONDS.toNanos(1));

            assertFails(answer, ProposeFailure.Kind.TIMED_OUT);
        } finally {
            timer.stop();
        }
    }

    @Test
    void aCommandEndsBeforeARetryCouldExecuteItTwice() {
        AtomicLong deadlineNanos = new AtomicLong();
        Leaderless leader = new Leaderless() {
            @Override
            public boolean leads(TabletId tablet) {
                return true;
            }

            @Override
            public CompletableFuture<Reply> execute(TabletId tablet, ForwardedCommand call) {
                deadlineNanos.set(call.deadlineNanos());
                return CompletableFuture.completedFuture(Reply.Done.DONE);
            }
        };
        HashedWheelTimer timer = new HashedWheelTimer();
        try (PeerChannels channels = new PeerChannels(MEMBERS, Optional.empty())) {
            TabletRouter router =
                    router(leader, channels, new Reachability(MEMBERS, () -> 0), timer, DEFAULT_ELECTION_TIMEOUT);

            CompletableFuture<Reply> answer = router.execute(
                    TabletId.CATALOG,
                    new RequestId(1, 1),
                    new CatalogCommand.AddTablets(1),
                    System.nanoTime() + TimeUnit.HOURS.toNanos(1),
                    OptionalLong.empty());

            assertThat(answer).isCompletedWithValue(Reply.Done.DONE);
            assertThat(TimeUnit.NANOSECONDS.toMillis(deadlineNanos.get() - System.nanoTime()))
                    .isLessThan(Limits.REPLY_KEPT_MILLIS);
        } finally {
            timer.stop();
        }
    }

    @Test
    void aReportUsesTheOwnCatalogOnlyWhileItsLeaderIsSilentAndAMajorityIsNot() {
        CatalogReply.Cluster own = new CatalogReply.Cluster(
                "c", "s", List.of(), List.of(), List.of(), false, Placement.INITIAL, EncryptionKeys.NONE);
        NodeId leader = new NodeId("n2");
        Leaderless follower = new Leaderless() {
            @Override
            public Optional<NodeId> leaderOf(TabletId tablet) {
                return Optional.of(leader);
            }

            @Override
            public Optional<Reply> queryStale(TabletId tablet, Query query) {
                return Optional.of(own);
            }
        };
        AtomicLong nanos = new AtomicLong();
        Reachability reachability = new Reachability(MEMBERS, nanos::get);
        StatusRounds.passWithoutAnswers(reachability, nanos, Reachability.SILENT_MILLIS);
        HashedWheelTimer timer = new HashedWheelTimer();
        try (PeerChannels channels = new PeerChannels(MEMBERS, Optional.empty())) {
            TabletRouter router = router(follower, channels, reachability, timer, DEFAULT_ELECTION_TIMEOUT);
            // With this deadline, a call that needs the leader fails before it connects.
            long pastNanos = System.nanoTime();

            assertFails(router.describeForReport(pastNanos), ProposeFailure.Kind.TIMED_OUT);

            StatusRounds.answer(reachability, new NodeId("n3"));
            assertThat(router.describeForReport(pastNanos)).isCompletedWithValue(own);

            StatusRounds.answer(reachability, leader);
            assertFails(router.describeForReport(pastNanos), ProposeFailure.Kind.TIMED_OUT);
        } finally {
            timer.stop();
        }
    }

    @Test
    void aCallWaitsForARelocatingQueueAndFollowsIt() {
        Relocating tablets = new Relocating();
        HashedWheelTimer timer = new HashedWheelTimer();
        try (PeerChannels channels = new PeerChannels(MEMBERS, Optional.empty())) {
            TabletRouter router =
                    router(tablets, channels, new Reachability(MEMBERS, () -> 0), timer, DEFAULT_ELECTION_TIMEOUT);
            long deadlineNanos = System.nanoTime() + TimeUnit.HOURS.toNanos(1);
            Query peek = new QueueQuery.Peek(Relocating.QUEUE);

            assertThat(router.query(Relocating.SOURCE, peek, deadlineNanos))
                    .succeedsWithin(1, TimeUnit.MINUTES)
                    .isEqualTo(Reply.Done.DONE);
            assertThat(tablets.asked).containsExactly(1, 1, 2);

            assertThat(router.query(Relocating.SOURCE, peek, deadlineNanos)).isCompleted();
            assertThat(tablets.asked)
                    .as("the former tablet is not needed again")
                    .containsExactly(1, 1, 2, 2);
        } finally {
            timer.stop();
        }
    }

    /** A topic would take a reply without the queue for its deletion, and drop the messages. */
    @Test
    void aDeliveryToSeveralQueuesFailsIfOneHasLeft() {
        List<DeliveryTarget> targets = Stream.of(Relocating.QUEUE, new ResourceId(8))
                .map(queue -> new DeliveryTarget(queue, 0, Bytes.EMPTY, false, List.of()))
                .toList();
        Command deliver = new TabletCommand.Deliver(new DeliveryBatch(new ResourceId(9), List.of(), targets));
        HashedWheelTimer timer = new HashedWheelTimer();
        try (PeerChannels channels = new PeerChannels(MEMBERS, Optional.empty())) {
            TabletRouter router = router(
                    new Relocating(), channels, new Reachability(MEMBERS, () -> 0), timer, DEFAULT_ELECTION_TIMEOUT);
            long deadlineNanos = System.nanoTime() + TimeUnit.HOURS.toNanos(1);

            assertFails(
                    router.execute(Relocating.SOURCE, RequestId.NONE, deliver, deadlineNanos, OptionalLong.empty()),
                    ProposeFailure.Kind.UNKNOWN);
        } finally {
            timer.stop();
        }
    }

    private static void assertFails(CompletableFuture<Reply> answer, ProposeFailure.Kind expected) {
        assertThat(answer)
                .failsWithin(1, TimeUnit.MINUTES)
                .withThrowableThat()
                .havingCause()
                .isInstanceOfSatisfying(
                        ProposeFailure.class,
                        failure -> assertThat(failure.kind()).isEqualTo(expected));
    }

    private static TabletRouter router(
            Leaderless tablets,
            PeerChannels channels,
            Reachability reachability,
            HashedWheelTimer timer,
            Duration electionTimeout) {
        return new TabletRouter(
                MEMBERS, tablets, tablets, channels, new CatalogCache(tablets), reachability, timer, electionTimeout);
    }

    /** The first call finds the queue closed on tablet 1. Later ones find that it has left for tablet 2. */
    private static final class Relocating extends Leaderless {
        static final ResourceId QUEUE = new ResourceId(7);
        static final TabletId SOURCE = new TabletId(1);

        final List<Integer> asked = new CopyOnWriteArrayList<>();

        @Override
        public boolean leads(TabletId tablet) {
            return true;
        }

        @Override
        public CompletableFuture<Reply> execute(TabletId tablet, ForwardedCommand call) {
            return query(tablet, new QueueQuery.Peek(QUEUE));
        }

        @Override
        public CompletableFuture<Reply> query(TabletId tablet, Query query) {
            asked.add(tablet.value());
            RejectionCode code = asked.size() == 1 ? RejectionCode.RELOCATING : RejectionCode.RELOCATED;
            return CompletableFuture.completedFuture(
                    tablet.equals(SOURCE) ? new Reply.Rejected(code, "2") : Reply.Done.DONE);
        }

        @Override
        public Optional<Reply> queryStale(TabletId tablet, Query query) {
            return Optional.of(
                    query instanceof CatalogQuery.GetName
                            ? new CatalogReply.Names(List.of(new ResourceName(ResourceKind.QUEUE, "0", "q")), false)
                            : new CatalogReply.Placed(QUEUE, new TabletId(2), true));
        }
    }

    private static final class SilentLeader extends Leaderless {
        private final AtomicLong refusalsLeft;

        SilentLeader(int refusals) {
            refusalsLeft = new AtomicLong(refusals);
        }

        @Override
        public boolean leads(TabletId tablet) {
            return true;
        }

        @Override
        public CompletableFuture<Reply> query(TabletId tablet, Query query) {
            return refusalsLeft.getAndDecrement() > 0 ? refused() : new CompletableFuture<>();
        }
    }

    /** Three leaders in a row hold the call and lose their leadership; the fourth answers. */
    private static final class ChangingLeaders extends Leaderless {
        private final Queue<Long> heldMillis = new ConcurrentLinkedQueue<>(List.of(0L, 2_600L, 2_600L));

        @Override
        public boolean leads(TabletId tablet) {
            return true;
        }

        @Override
        public CompletableFuture<Reply> query(TabletId tablet, Query query) {
            Long millis = heldMillis.poll();
            return millis == null
                    ? CompletableFuture.completedFuture(Reply.Done.DONE)
                    : CompletableFuture.runAsync(
                                    () -> {}, CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS))
                            .thenCompose(held -> refused());
        }
    }

    /** Replicas of tablets that nobody is known to lead. */
    private static class Leaderless implements Tablets, LocalTablets {
        static <T> CompletableFuture<T> refused() {
            return CompletableFuture.failedFuture(ProposeFailure.notLeader("no leader", Optional.empty()));
        }

        @Override
        public long logMillis(TabletId tablet) {
            throw new UnsupportedOperationException();
        }

        @Override
        public List<TabletId> held() {
            return List.of(TabletId.CATALOG);
        }

        @Override
        public boolean diskLow() {
            return false;
        }

        @Override
        public Optional<Replica> replica(TabletId tablet) {
            return Optional.empty();
        }

        @Override
        public int format(TabletId tablet) {
            return Format.NEWEST;
        }

        @Override
        public boolean leads(TabletId tablet) {
            return false;
        }

        @Override
        public Optional<NodeId> leaderOf(TabletId tablet) {
            return Optional.empty();
        }

        @Override
        public CompletableFuture<Reply> propose(
                TabletId tablet, RequestId requestId, Command command, byte[] encodedItem) {
            return refused();
        }

        @Override
        public CompletableFuture<Reply> execute(TabletId tablet, ForwardedCommand call) {
            return refused();
        }

        @Override
        public CompletableFuture<Reply> query(TabletId tablet, Query query) {
            return refused();
        }

        @Override
        public Optional<Reply> queryStale(TabletId tablet, Query query) {
            return Optional.empty();
        }

        @Override
        public List<Effect> hints(TabletId tablet) {
            return List.of();
        }

        @Override
        public boolean answered(TabletId tablet, RequestId requestId) {
            return false;
        }

        @Override
        public CompletableFuture<Void> create(TabletId tablet, List<NodeId> members) {
            return refused();
        }

        @Override
        public CompletableFuture<Void> transfer(TabletId tablet, NodeId to) {
            return refused();
        }
    }
}
