package io.sluice.node.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.node.raft.ratis.VoteRecord;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Holds a thread of one real follower between a check and its action, and sends the request that must not pass it. */
@Timeout(120)
final class RequestOrderTest {
    private static final long TERM = 5;
    private static final TermIndex LAST = TermIndex.valueOf(TERM, 2);

    private TestCluster cluster;
    private ScriptedPeers peers;

    @BeforeEach
    void startFollower(@TempDir Path folder) throws IOException {
        cluster = new TestCluster(folder);
        peers = ScriptedPeers.start(cluster);
        assertThat(peers.append(TERM, TermIndex.valueOf(0, -1), 2, -1).join().getMatchIndex())
                .isEqualTo(2);
    }

    @AfterEach
    void stopFollower() {
        cluster.close();
        assertThat(cluster.fatal).isEmpty();
    }

    @Test
    void aVoteDoesNotOvertakeAnAppend() {
        CompletableFuture<AppendEntriesReplyProto> append;
        CompletableFuture<RequestVoteReplyProto> vote;
        try (ThreadTrap candidate = ThreadTrap.at(ThreadTrap.ELECTION_RESULT)) {
            candidate.awaitThread();
            append = peers.append(TERM, LAST, 3, -1);
            assertStays(() -> !append.isDone());
            vote = peers.askForVote(TERM + 1, LAST);
            assertStays(() -> !vote.isDone());
        }

        append.join();
        assertThat(vote.join().getServerReply().getSuccess())
                .as("a vote for a candidate without the entry")
                .isFalse();
    }

    @Test
    void onlyItsOwnThreadEndsACandidacy() {
        CompletableFuture<RequestVoteReplyProto> vote;
        try (ThreadTrap candidate = ThreadTrap.at(ThreadTrap.ELECTION_RESULT)) {
            candidate.awaitThread();
            vote = peers.askForVote(TERM + 2, LAST);
            assertStays(() -> peers.replica().getInfo().getCurrentTerm() == TERM);
        }

        assertThat(vote.join().getServerReply().getSuccess()).isTrue();
    }

    /** As when it could not store its own vote. */
    @Test
    void aCandidateWhoseThreadHasFailedFollowsTheNextLeader() {
        try (ThreadTrap candidate = ThreadTrap.at(ThreadTrap.ELECTION_RESULT)) {
            candidate.awaitThread();
            candidate.failThreads();
        }

        assertThat(peers.append(TERM + 1, LAST, 3, -1).join().getMatchIndex()).isEqualTo(3);
    }

    /** With the longest log it may be the only replica that can win. */
    @Test
    void aCandidateWhoseThreadHasFailedStandsAgain() {
        try (ThreadTrap candidate = ThreadTrap.at(ThreadTrap.ELECTION_RESULT)) {
            candidate.awaitThread();
            candidate.failThreads();
        }

        try (ThreadTrap candidate = ThreadTrap.at(ThreadTrap.ELECTION_RESULT)) {
            candidate.awaitThread();
        }
    }

    /** After a restart in the earlier term, that term's leader could replace the entry. */
    @Test
    void anEntryIsNotAcknowledgedUntilItsTermIsStored() throws IOException {
        RaftStorage storage = peers.replica().getRaftStorage();
        Path obstacle = storage.getStorageDir().getCurrentDir().toPath().resolve(VoteRecord.FILE + ".tmp");
        Files.createDirectory(obstacle);
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThat(peers.append(TERM + 1, LAST, 3, -1)).failsWithin(Duration.ofMinutes(1));
        }

        Files.delete(obstacle);

        await().until(() -> peers.append(TERM + 1, LAST, 3, -1).join().getMatchIndex() == 3);
        assertThat(storage.getMetadataFile().getMetadata().getTerm()).isEqualTo(TERM + 1);
    }

    @Test
    void anEntryIsNotAcknowledgedAfterAVoteInALaterTerm() {
        CompletableFuture<AppendEntriesReplyProto> append;
        try (ThreadTrap disk = ThreadTrap.at(ThreadTrap.LOG_SYNC)) {
            append = peers.append(TERM, LAST, 3, -1);
            disk.awaitThread();
            var vote = peers.askForVote(TERM + 1, TermIndex.valueOf(TERM, 3)).join();
            assertThat(vote.getServerReply().getSuccess()).isTrue();
        }

        assertThat(append.join().getResult()).isEqualTo(AppendResult.NOT_LEADER);
        assertThat(append.join().getTerm()).isEqualTo(TERM + 1);
    }

    @Test
    void aRepeatedEntryIsNotAcknowledgedBeforeItsSync() {
        try (ThreadTrap disk = ThreadTrap.at(ThreadTrap.LOG_SYNC)) {
            var unusedFirst = peers.append(TERM, LAST, 3, -1);
            disk.awaitThread();

            assertThat(peers.append(TERM, LAST, 3, -1).join().getMatchIndex()).isNegative();
        }
    }

    @Test
    void aReplacingEntryIsNotTakenForSyncedBecauseTheReplacedOneWas() {
        CompletableFuture<AppendEntriesReplyProto> repeated;
        try (ThreadTrap disk = ThreadTrap.at(ThreadTrap.LOG_SYNC)) {
            var unusedFirst = peers.append(TERM, LAST, 3, -1);
            disk.awaitThread();
            TermIndex common = TermIndex.valueOf(TERM, 1);
            var unusedReplacing = peers.append(TERM + 1, common, 2, -1);
            repeated = peers.append(TERM + 1, common, 2, -1);
            assertStays(() -> !repeated.isDone() || repeated.join().getMatchIndex() < 2);
        }

        assertThat(repeated.join().getMatchIndex()).isEqualTo(2);
    }

    private static void assertStays(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(10))
                .during(Duration.ofMillis(200))
                .atMost(Duration.ofSeconds(10))
                .until(condition);
    }
}
