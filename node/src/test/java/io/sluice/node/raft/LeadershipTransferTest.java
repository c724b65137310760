package io.sluice.node.raft;

import static io.sluice.node.raft.TestCluster.LIMITS;
import static io.sluice.node.raft.TestCluster.TABLET;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.MoreExecutors;
import io.sluice.node.model.NodeId;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.grpc.server.GrpcServicesImpl;
import org.apache.ratis.proto.RaftProtos.StartLeaderElectionRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
final class LeadershipTransferTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    @TempDir
    private Path folder;

    @AfterEach
    void removeFault() {
        CodeInjectionForTesting.remove(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST);
    }

    @Test
    void aLeaderAcceptsWritesAfterATransferThatFailsAtOnce() throws Exception {
        try (TestCluster cluster = new TestCluster(folder).startAll(LIMITS)) {
            long acknowledged = cluster.proposeAnywhere();
            NodeId leader = cluster.leader();
            NodeId follower = cluster.followers().get(0);
            beforeElectionRequest(() -> {
                throw new IllegalStateException("connection refused");
            });

            AutoCloseable sameThread = sendOnCallingThread(cluster.division(leader));
            try (sameThread) {
                assertThat(cluster.host(leader).transfer(TABLET, follower))
                        .failsWithin(TIMEOUT)
                        .withThrowableThat()
                        .withMessageContaining("connection refused");
            }

            assertThat(cluster.proposeMany(leader, 1, 10)).containsExactly(acknowledged + 1);
            removeFault();
            assertThat(cluster.host(leader).transfer(TABLET, follower)).succeedsWithin(TIMEOUT);
            assertThat(cluster.leader()).isEqualTo(follower);
            assertThat(cluster.fatal).isEmpty();
        }
    }

    @Test
    void aRefusedTransferLeavesTheRunningOneAlone() throws IOException {
        try (TestCluster cluster = new TestCluster(folder).startAll(LIMITS)) {
            RaftHost leader = cluster.host(cluster.leader());
            List<NodeId> followers = cluster.followers();
            CompletableFuture<Boolean> started = new CompletableFuture<>();
            CompletableFuture<Boolean> released = new CompletableFuture<>();
            beforeElectionRequest(() -> {
                started.complete(true);
                released.join();
            });

            CompletableFuture<Void> running = leader.transfer(TABLET, followers.get(0));
            try {
                assertThat(started).succeedsWithin(TIMEOUT);
                assertThat(leader.transfer(TABLET, followers.get(1)))
                        .failsWithin(TIMEOUT)
                        .withThrowableThat()
                        .withMessageContaining("a previous");
            } finally {
                released.complete(true);
            }

            assertThat(running).succeedsWithin(TIMEOUT);
            assertThat(cluster.leader()).isEqualTo(followers.get(0));
        }
    }

    /** Runs a fault whenever a leader asks a follower to start an election. */
    private static void beforeElectionRequest(Runnable fault) {
        CodeInjectionForTesting.put(GrpcServicesImpl.GRPC_SEND_SERVER_REQUEST, (local, remote, arguments) -> {
            if (arguments[0] instanceof StartLeaderElectionRequestProto) {
                fault.run();
            }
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
