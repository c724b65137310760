package io.sluice.node.raft;

import static io.sluice.node.raft.TestCluster.LIMITS;
import static io.sluice.node.raft.TestCluster.TABLET;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.command.Command;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.Receipt;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.node.raft.api.RaftLimits;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What nearly full disks refuse, and what they must not: whatever makes space. */
class FullDisksTest {
    private static final List<NodeId> THREE = List.of(new NodeId("n1"), new NodeId("n2"), new NodeId("n3"));
    private static final ResourceId QUEUE = new ResourceId(1);
    private static final RaftLimits FULL = new RaftLimits(
            LIMITS.waitingBytesMax(),
            LIMITS.entriesInFlightMax(),
            LIMITS.unansweredMax(),
            LIMITS.snapshotEntries(),
            LIMITS.snapshotLogBytes(),
            LIMITS.snapshotInterval(),
            LIMITS.logEntriesKept(),
            Long.MAX_VALUE / 4,
            LIMITS.replyThreads(),
            Duration.ofSeconds(1));

    @TempDir
    Path folder;

    @Test
    void aClusterWhoseDisksAreNearlyFullRefusesSendsAndTakesWhatMakesSpace() throws Exception {
        try (TestCluster cluster = new TestCluster(folder)) {
            Set<NodeId> nodes = cluster.peers.keySet();
            for (NodeId node : nodes) {
                cluster.start(node, FULL);
                cluster.host(node).noteLowDisks(nodes);
            }
            for (NodeId node : nodes) {
                cluster.host(node).create(TABLET, List.copyOf(nodes)).join();
            }
            NodeId leader = cluster.leader();

            RaftHostTest.assertKind(cluster.propose(leader, 10), ProposeFailure.Kind.DISK_FULL);
            for (Command each : List.of(
                    new QueueCommand.Receive(QUEUE, 10, OptionalLong.empty(), false),
                    new QueueCommand.Delete(QUEUE, List.of(new Receipt(1, 1))),
                    new QueueCommand.Purge(QUEUE, false),
                    new TabletCommand.Sweep(QUEUE))) {
                assertThat(propose(cluster, leader, each)).as("%s", each).isCompletedWithValueMatching(any -> true);
            }

            assertThat(cluster.leader()).isEqualTo(leader);
            assertThat(cluster.fatal).isEmpty();
        }
    }

    @Test
    void sendsAreRefusedWhileNoMajorityHasSpace() {
        FreeSpace space = new FreeSpace(folder, 100, new NodeId("n1"));
        DiskGuard guard = new DiskGuard(space, () -> THREE, query -> Optional.empty(), id -> false);
        Command send = TestCluster.command(10);

        space.heard(Set.of(new NodeId("n2"), new NodeId("holds-no-replica")));
        assertThat(guard.refusal(RequestId.NONE, send)).isEmpty();
        space.evaluate(99);
        assertThat(guard.refusal(RequestId.NONE, send))
                .hasValueSatisfying(why -> assertThat(why.kind()).isEqualTo(ProposeFailure.Kind.DISK_FULL))
                .hasValueSatisfying(why -> assertThat(why).hasMessageContaining("[n1, n2]"));
        space.heard(Set.of());
        assertThat(guard.refusal(RequestId.NONE, send))
                .as("another node takes the lead")
                .hasValueSatisfying(why -> assertThat(why.kind()).isEqualTo(ProposeFailure.Kind.NOT_LEADER));
        space.evaluate(125);
        assertThat(guard.refusal(RequestId.NONE, send)).isEmpty();
    }

    @Test
    void whatExistsOrWasDoneIsNoAddition() {
        FreeSpace space = new FreeSpace(folder, 100, new NodeId("n1"));
        RequestId done = new RequestId(1, 2);
        DiskGuard guard = new DiskGuard(
                space,
                () -> THREE.subList(0, 1),
                query -> Optional.of(new QueueReply.Readiness(true, false, 0, 0)),
                done::equals);
        space.evaluate(0);

        assertThat(guard.refusal(RequestId.NONE, new QueueCommand.Create(QUEUE, "q", new TreeMap<>(), new TreeMap<>())))
                .isEmpty();
        assertThat(guard.refusal(done, TestCluster.command(10))).isEmpty();
        assertThat(guard.refusal(new RequestId(1, 3), TestCluster.command(10))).isPresent();
    }

    private static CompletableFuture<Reply> propose(TestCluster cluster, NodeId node, Command command) {
        CompletableFuture<Reply> reply = cluster.host(node)
                .propose(TABLET, RequestId.NONE, command, EntryCodec.encodeItem(RequestId.NONE, command));
        var unused = reply.join();
        return reply;
    }
}
