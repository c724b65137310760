package io.sluice.node.raft;

import static io.sluice.node.raft.ScriptedPeers.REAL;
import static io.sluice.node.raft.TestCluster.LIMITS;
import static io.sluice.node.raft.TestCluster.TABLET;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.node.model.NodeId;
import io.sluice.node.storage.file.StoreFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.server.protocol.TermIndex;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica whose log or rows have entries of the first term that a later leader lacks. */
@Timeout(120)
final class DivergedReplicaTest {
    private static final TermIndex START = TermIndex.valueOf(0, -1);

    @TempDir
    private Path folder;

    private TestCluster cluster;

    @BeforeEach
    void prepare() {
        cluster = new TestCluster(folder.resolve("replica"));
    }

    @AfterEach
    void stop() {
        cluster.close();
        assertThat(cluster.fatal).isEmpty();
    }

    /** The leader's request either brings the entry, or names it as the previous one. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aReplicaThatAppliedAnotherEntryClosesAsDamaged(boolean afterRestart) throws IOException {
        ScriptedPeers peers = ScriptedPeers.start(cluster);
        peers.append(1, START, 3, 3).join();
        soon().until(() -> cluster.appliedIndex(REAL) == 3);
        if (afterRestart) {
            cluster.stop(REAL);
            cluster.start(REAL, LIMITS);
        }

        TermIndex previous = afterRestart ? TermIndex.valueOf(2, 3) : TermIndex.valueOf(1, 2);
        assertThatThrownBy(() -> peers.append(2, previous, 4, 4).join())
                .hasMessageContaining("has applied entry 1:3, but its leader has entry 2:3");

        soon().until(() -> cluster.host(REAL).lifecycle().damaged().equals(List.of(TABLET)));
    }

    @Test
    void aDeposedLeaderWithOtherEntriesClosesNoReplica() throws IOException {
        ScriptedPeers peers = ScriptedPeers.start(cluster);
        peers.append(2, START, 3, 3).join();
        soon().until(() -> cluster.appliedIndex(REAL) == 3);

        assertThat(peers.append(1, TermIndex.valueOf(1, 3), 4, 0).join().getTerm())
                .isEqualTo(2);

        assertThat(peers.append(2, TermIndex.valueOf(2, 3), 4, 3).join().getMatchIndex())
                .isEqualTo(4);
    }

    /** Such a replica would send its own entries to a follower once it leads. */
    @ParameterizedTest
    @ValueSource(ints = {1, 50})
    void aSnapshotEndsALogThatLacksItsEntry(int ownLastIndex) throws IOException {
        try (TestCluster others = new TestCluster(folder.resolve("others")).startAll(LIMITS)) {
            NodeId leader = leaderOfALaterTerm(others);
            ScriptedPeers peers = ScriptedPeers.start(cluster, others.parts(REAL));
            peers.append(1, START, ownLastIndex, -1).join();
            Path log = cluster.host(REAL).lifecycle().folder(TABLET).resolve(ReplicaFolders.LOG);
            Path logBefore = folder.resolve("log-before");
            StoreFiles.copy(log, logBefore);

            TermIndex snapshot = installSnapshot(peers, others, leader);
            soon().until(() -> cluster.appliedIndex(REAL) == snapshot.getIndex());
            assertThat(cluster.log(REAL).getLastEntryTermIndex()).isNull();

            if (ownLastIndex < snapshot.getIndex()) {
                // As if the node had died before the log's files were deleted.
                cluster.stop(REAL);
                StoreFiles.delete(log);
                StoreFiles.copy(logBefore, log);
                cluster.start(REAL, LIMITS, others.parts(REAL));
            }
            long next = snapshot.getIndex() + 1;
            assertThat(peers.append(snapshot.getTerm() + 1, snapshot, next, next)
                            .join()
                            .getMatchIndex())
                    .isEqualTo(next);
        }
    }

    @Test
    void aLeaderOfAnEarlierTermThanTheSnapshotClosesNoReplica() throws IOException {
        try (TestCluster others = new TestCluster(folder.resolve("others")).startAll(LIMITS)) {
            NodeId leader = leaderOfALaterTerm(others);
            ScriptedPeers peers = ScriptedPeers.start(cluster, others.parts(REAL));
            TermIndex snapshot = others.log(leader).getLastEntryTermIndex();
            soon().until(() ->
                    peers.requestSnapshot(leader.value(), 1, snapshot).join().getResult()
                            == InstallSnapshotResult.SNAPSHOT_INSTALLED);
            soon().until(() -> cluster.appliedIndex(REAL) == snapshot.getIndex());

            var refusal = peers.append(1, TermIndex.valueOf(1, snapshot.getIndex()), snapshot.getIndex(), -1);

            assertThat(refusal.join().getMatchIndex()).isNegative();
        }
    }

    @Test
    void aReplicaCastsNoVoteWhileItHasNeitherItsLogNorTheSnapshot() throws IOException {
        try (TestCluster others = new TestCluster(folder.resolve("others")).startAll(LIMITS)) {
            NodeId leader = leaderOfALaterTerm(others);
            ScriptedPeers peers = ScriptedPeers.start(cluster, others.parts(REAL));
            peers.append(1, START, 1, -1).join();
            CompletableFuture<Void> opened = new CompletableFuture<>();
            others.images.beforeOpen = directory -> {
                if (directory.endsWith("g1/rows")) {
                    opened.join();
                }
            };
            try {
                TermIndex snapshot = installSnapshot(peers, others, leader);

                assertThatThrownBy(() -> peers.askForVote(snapshot.getTerm() + 1, TermIndex.valueOf(1, 0))
                                .join())
                        .hasMessageContaining("installing a snapshot");
            } finally {
                opened.complete(null);
            }
        }
    }

    private static TermIndex installSnapshot(ScriptedPeers peers, TestCluster others, NodeId leader) {
        TermIndex snapshot = others.log(leader).getLastEntryTermIndex();
        soon().until(() -> peers.requestSnapshot(leader.value(), snapshot.getTerm(), snapshot)
                        .join()
                        .getResult()
                == InstallSnapshotResult.SNAPSHOT_INSTALLED);
        return snapshot;
    }

    /** Not the node whose name the replica under test has. */
    private static NodeId leaderOfALaterTerm(TestCluster others) {
        others.proposeAnywhere();
        NodeId next = others.followers().stream()
                .filter(node -> !node.equals(REAL))
                .findFirst()
                .orElseThrow();
        soon().ignoreExceptions().until(() -> {
            var unused = others.host(others.leader()).transfer(TABLET, next).join();
            return others.leader().equals(next);
        });
        others.proposeAnywhere();
        return next;
    }

    private static ConditionFactory soon() {
        return await().pollInSameThread().atMost(Duration.ofSeconds(30));
    }
}
