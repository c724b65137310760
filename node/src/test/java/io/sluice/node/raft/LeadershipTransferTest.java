package io.sluice.node.raft;

import static io.sluice.node.raft.TestCluster.LIMITS;
import static io.sluice.node.raft.TestCluster.TABLET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.util.concurrent.MoreExecutors;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.Reply;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.ResourceId;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
final class LeadershipTransferTest {
    private static final String START_ELECTION = "RaftServerImpl.startLeaderElection";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Query COUNT = new QueueQuery.Peek(new ResourceId(1));

    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private TestCluster cluster;
    private NodeId leader;
    private List<NodeId> followers;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        cluster = new TestCluster(folder, TestCluster::withLongTimeouts);
        cluster.startAll(LIMITS).proposeAnywhere();
        leader = cluster.leader();
        followers = cluster.followers();
        await().atMost(TIMEOUT)
                .until(() -> followers.stream()
                        .allMatch(node -> cluster.appliedIndex(node) == cluster.appliedIndex(leader)));
    }

    @AfterEach
    void stop() {
        released.complete(true);
        CodeInjectionForTesting.remove(START_ELECTION);
        cluster.close();
        assertThat(cluster.fatal).isEmpty();
    }

    @Test
    void aLeaderAcceptsWritesAfterATransferThatFailsAtOnce() throws Exception {
        beforeElectionRequest(() -> {
            throw new IllegalStateException("connection refused");
        });

        AutoCloseable sameThread = sendOnCallingThread(cluster.division(leader));
        try (sameThread) {
            assertThat(transferTo(followers.get(0)))
                    .failsWithin(TIMEOUT)
                    .withThrowableThat()
                    .withMessageContaining("connection refused");
        }

        assertThat(cluster.propose(leader, 10)).succeedsWithin(TIMEOUT);
    }

    @Test
    void aRefusedTransferLetsTheRunningOneEnd() throws IOException {
        CompletableFuture<RaftClientReply> running = holdTransferTo(followers.get(0));

        // A slow follower can fail an attempt before it reaches Ratis.
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(transferTo(followers.get(1)))
                        .failsWithin(TIMEOUT)
                        .withThrowableThat()
                        .withMessageContaining("a previous"));
        released.complete(true);

        assertThat(running).succeedsWithin(TIMEOUT).matches(RaftClientReply::isSuccess);
    }

    @Test
    void aLeaderThatMissedTheElectionAnswersNoRead() throws Exception {
        NodeId successor = followers.get(0);
        var unused = holdTransferTo(successor);

        assertNoReadAfterElection(successor, () -> released.complete(true));
    }

    /** As after a transfer that it has given up: a majority has just responded, and it expects no election. */
    @Test
    void aLeaderThatALateElectionReplacedAnswersNoRead() throws Exception {
        NodeId successor = followers.get(0);
        RaftServer.Division candidate = cluster.division(successor);
        var late = StartLeaderElectionRequestProto.newBuilder()
                .setLeaderLastEntry(cluster.log(leader).getLastEntryTermIndex().toProto());
        late.getServerRequestBuilder()
                .setRequestorId(cluster.division(leader).getId().toByteString())
                .setReplyId(candidate.getId().toByteString())
                .getRaftGroupIdBuilder()
                .setId(candidate.getMemberId().getGroupId().toByteString());

        assertNoReadAfterElection(successor, () -> candidate.getRaftServer().startLeaderElection(late.build()));
    }

    private void assertNoReadAfterElection(NodeId successor, Callable<?> startElection) throws Exception {
        assertThat(cluster.host(leader).query(TABLET, COUNT)).succeedsWithin(TIMEOUT);

        CompletableFuture<Reply> read;
        // A replica takes no request and cannot step down while its lock is held.
        synchronized (cluster.division(leader)) {
            startElection.call();
            await().atMost(TIMEOUT).until(() -> cluster.host(successor).leads(TABLET));
            assertThat(cluster.propose(successor, 10)).succeedsWithin(TIMEOUT);
            read = cluster.host(leader).query(TABLET, COUNT);
        }

        assertThat(read).failsWithin(TIMEOUT).withThrowableThat().withMessageContaining("not the leader");
    }

    private CompletableFuture<Void> transferTo(NodeId follower) {
        return cluster.host(leader).transfer(TABLET, follower);
    }

    /** Begins a transfer with a long timeout, whose request to the follower waits for {@link #released}. */
    private CompletableFuture<RaftClientReply> holdTransferTo(NodeId follower) throws IOException {
        CompletableFuture<Boolean> held = new CompletableFuture<>();
        beforeElectionRequest(() -> {
            held.complete(true);
            released.join();
        });
        RaftServer.Division from = cluster.division(leader);
        CompletableFuture<RaftClientReply> transfer = from.getRaftServer()
                .transferLeadershipAsync(new TransferLeadershipRequest(
                        ClientId.randomId(),
                        from.getId(),
                        from.getMemberId().getGroupId(),
                        1,
                        cluster.division(follower).getId(),
                        TIMEOUT.toMillis()));
        assertThat(held).succeedsWithin(TIMEOUT);
        return transfer;
    }

    /** Runs a fault whenever a leader asks a follower to start an election. */
    private static void beforeElectionRequest(Runnable fault) {
        CodeInjectionForTesting.put(START_ELECTION, (local, remote, arguments) -> {
            fault.run();
            return true;
        });
    }

    /** Decides a race in Ratis: the request to the follower has ended before the transfer looks at its result. */
    private static AutoCloseable sendOnCallingThread(RaftServer.Division leader) throws ReflectiveOperationException {
        Field executor = leader.getClass().getDeclaredField("serverExecutor");
        executor.setAccessible(true);
        Object original = executor.get(leader);
        executor.set(leader, MoreExecutors.newDirectExecutorService());
        return () -> executor.set(leader, original);
    }
}
