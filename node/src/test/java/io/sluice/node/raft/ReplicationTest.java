package io.sluice.node.raft;

import static io.sluice.node.raft.TestCluster.LIMITS;
import static io.sluice.node.raft.TestCluster.TABLET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.RaftConfig;
import io.sluice.node.raft.ratis.RaftTransport;
import io.sluice.node.raft.transport.Method;
import io.sluice.node.raft.transport.Traffic;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.leader.LogAppender;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.AutoCloseableLock;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.apache.ratis.util.Timestamp;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the connections between nodes promise to Raft. */
final class ReplicationTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final TabletId OTHER = new TabletId(2);
    private static final String START_OF_LOG_WRITER = "SegmentedRaftLogWorker.runWorker";

    @TempDir
    private Path folder;

    @Test
    void aTabletWhoseReplicasAreAllLockedStallsNoOther() throws IOException {
        try (TestCluster cluster = new TestCluster(folder).startAll(LIMITS)) {
            cluster.proposeAnywhere();
            List<NodeId> nodes = List.copyOf(cluster.peers.keySet());
            nodes.forEach(node -> cluster.host(node).create(OTHER, nodes).join());
            await().atMost(TIMEOUT)
                    .until(() ->
                            nodes.stream().anyMatch(node -> cluster.host(node).leads(OTHER)));
            CompletableFuture<Void> released = new CompletableFuture<>();
            try {
                nodes.forEach(node -> holdLocks(replica(cluster.host(node), OTHER), released));
                NodeId stalled = nodes.get(0);
                NodeId caller = nodes.get(1);
                AppendEntriesRequestProto append = append(replica(cluster.host(stalled), OTHER), 0, caller);

                // Only a full line of requests proves that they have all arrived.
                await().atMost(TIMEOUT).until(() -> {
                    CompletableFuture<?> reply = send(cluster, caller, stalled, append);
                    cluster.proposeAnywhere(3, 1_000);
                    return reply.isCompletedExceptionally();
                });

                long last = cluster.appliedIndex(cluster.leader());
                await().atMost(TIMEOUT)
                        .until(() -> nodes.stream().allMatch(node -> cluster.appliedIndex(node) >= last));
            } finally {
                released.complete(null);
            }
            assertThat(cluster.fatal).isEmpty();
        }
    }

    @Test
    void aFollowerAcknowledgesARepeatedEntryOnlyAfterItsSync() throws IOException {
        NodeId follower = new NodeId("n1");
        NodeId leader = new NodeId("n2");
        CompletableFuture<Void> mayWrite = new CompletableFuture<>();
        try (TestCluster cluster = new TestCluster(folder)) {
            cluster.start(follower, LIMITS);
            cluster.start(leader, LIMITS);
            CodeInjectionForTesting.put(START_OF_LOG_WRITER, (local, remote, arguments) -> mayWrite.join() == null);
            try {
                cluster.host(follower)
                        .create(TABLET, List.copyOf(cluster.peers.keySet()))
                        .join();
                AppendEntriesRequestProto append = append(cluster.division(follower), 5, leader);
                CompletableFuture<AppendEntriesReplyProto> first = send(cluster, leader, follower, append);

                assertThat(send(cluster, leader, follower, append).join().getMatchIndex())
                        .isNegative();
                assertThat(first).isNotDone();
                mayWrite.complete(null);
                assertThat(first.join().getMatchIndex()).isZero();
                assertThat(send(cluster, leader, follower, append).join().getMatchIndex())
                        .isZero();
            } finally {
                mayWrite.complete(null);
                CodeInjectionForTesting.remove(START_OF_LOG_WRITER);
            }
        }
    }

    @Test
    void aFollowerGetsFurtherAppendsWhileItSyncs() throws IOException {
        CompletableFuture<Void> mayWrite = new CompletableFuture<>();
        try (TestCluster cluster = new TestCluster(folder).startAll(LIMITS.withEntriesInFlightMax(1))) {
            cluster.proposeAnywhere();
            NodeId slow = cluster.followers().get(0);
            cluster.stop(slow);
            CodeInjectionForTesting.put(START_OF_LOG_WRITER, (local, remote, arguments) -> mayWrite.join() == null);
            try {
                cluster.start(slow, LIMITS);
                for (int entry = 0; entry < 4; entry++) {
                    cluster.proposeAnywhere();
                    long next = cluster.log(cluster.leader()).getNextIndex();
                    // Sooner than an unanswered append is repeated, together with the later entries.
                    await().atMost(Duration.ofSeconds(8))
                            .until(() -> cluster.log(slow).getNextIndex() >= next);
                }
                assertThat(cluster.flushedIndex(slow))
                        .isLessThan(cluster.log(slow).getNextIndex() - 4);
            } finally {
                mayWrite.complete(null);
                CodeInjectionForTesting.remove(START_OF_LOG_WRITER);
            }
        }
    }

    @Test
    void afterAFailureAnAppenderAsksLongBeforeItsNextHeartbeatButAStoppedOneNever() throws IOException {
        try (TestCluster cluster = new TestCluster(folder).startAll(LIMITS)) {
            cluster.proposeAnywhere();
            RaftServer.Division leader = cluster.division(cluster.leader());
            RaftConfig patient = TestCluster.withElectionTimeout(
                    RaftConfig.of(cluster.leader(), "test", cluster.peers, folder),
                    Duration.ofHours(1),
                    Duration.ofHours(2));
            try (var transport = new RaftTransport(patient, (threads, votes) -> CompletableFuture::completedFuture)) {
                AtomicInteger ofStopped = new AtomicInteger();
                AtomicInteger ofRunning = new AtomicInteger();
                LogAppender stopped = toUnknownFollower(transport, leader, 0, ofStopped);
                stopped.stopAsync().join();

                stopped.start();
                toUnknownFollower(transport, leader, 0, ofRunning).start();
                AtomicInteger withoutEntries = new AtomicInteger();
                toUnknownFollower(transport, leader, leader.getRaftLog().getNextIndex(), withoutEntries)
                        .start();

                await().atMost(TIMEOUT).until(() -> ofRunning.get() >= 5 && withoutEntries.get() >= 4);
                assertThat(ofStopped).hasValue(0);
            }
        }
    }

    /** All its calls fail, because the follower has no address. */
    private static LogAppender toUnknownFollower(
            RaftTransport transport, RaftServer.Division leader, long nextIndex, AtomicInteger requests) {
        LeaderState state = stub(LeaderState.class, (method, arguments) -> switch (method) {
            case "newAppendEntriesRequestProto" -> {
                requests.incrementAndGet();
                var request = AppendEntriesRequestProto.newBuilder().setLeaderCommit(Long.MAX_VALUE);
                ((List<?>) arguments[1]).forEach(entry -> request.addEntries((LogEntryProto) entry));
                yield request.build();
            }
            default -> false;
        });
        FollowerInfo follower = stub(FollowerInfo.class, (method, arguments) -> switch (method) {
            case "getId" -> RaftPeerId.valueOf("n9");
            case "getName" -> "n9";
            case "getNextIndex" -> nextIndex;
            case "getSnapshotIndex", "getMatchIndex" -> 0L;
            case "getLastRpcSendTime" -> Timestamp.currentTime();
            default -> false;
        });
        return transport.newLogAppender(leader, state, follower);
    }

    private static <T> T stub(Class<T> type, BiFunction<String, Object[], Object> answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) -> answers.apply(method.getName(), arguments)));
    }

    /** The first entry of a log. */
    private static AppendEntriesRequestProto append(RaftServer.Division to, long term, NodeId from) {
        var request = AppendEntriesRequestProto.newBuilder().setLeaderTerm(term).setLeaderCommit(-1);
        request.getServerRequestBuilder()
                .setRequestorId(ByteString.copyFromUtf8(from.value()))
                .setReplyId(to.getId().toByteString())
                .getRaftGroupIdBuilder()
                .setId(to.getMemberId().getGroupId().toByteString());
        request.addEntriesBuilder().setTerm(term).getMetadataEntryBuilder().setCommitIndex(-1);
        return request.build();
    }

    private static CompletableFuture<AppendEntriesReplyProto> send(
            TestCluster cluster, NodeId from, NodeId to, AppendEntriesRequestProto append) {
        return cluster.host(from)
                .transport()
                .connections()
                .call(new PeerId(to, ""), Traffic.ENTRIES, Method.APPEND, append);
    }

    /** Holds the replica's lock and that of its log, as a thread does that waits for a disk. */
    private static void holdLocks(RaftServer.Division replica, CompletableFuture<Void> released) {
        CompletableFuture<Void> held = new CompletableFuture<>();
        new Thread(() -> {
                    synchronized (replica) {
                        AutoCloseableLock lock = ((RaftLogBase) replica.getRaftLog()).writeLock();
                        try (lock) {
                            held.complete(null);
                            released.join();
                        }
                    }
                })
                .start();
        held.join();
    }

    private static RaftServer.Division replica(RaftHost host, TabletId tablet) {
        return Objects.requireNonNull(
                host.hosted(tablet).orElseThrow().stateMachine().division());
    }
}
