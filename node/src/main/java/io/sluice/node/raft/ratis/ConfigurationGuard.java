package io.sluice.node.raft.ratis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotReplyProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Keeps a follower's voters those of the last change in its log. Ratis 3.3.1 forgets every configuration from the
 * first index of a request on, even if the log keeps those entries. Once elected, such a replica would bring the former
 * voters back. Entries and snapshot requests must reach a replica one at a time.
 */
public final class ConfigurationGuard {
    private final ElectionState state = new ElectionState();

    /** Hands entries to Ratis, without what would reset the configuration. */
    public CompletableFuture<AppendEntriesReplyProto> append(
            RaftServer.Division replica, AppendEntriesRequestProto append) throws IOException {
        if (append.getEntriesCount() > 0) {
            LogEntryProto last = append.getEntries(append.getEntriesCount() - 1);
            if (hasConfigurationAfter(replica, last) && replica.getRaftLog().contains(TermIndex.valueOf(last))) {
                return repeat(replica, append, TermIndex.valueOf(last));
            }
        }
        CompletableFuture<AppendEntriesReplyProto> reply =
                replica.getRaftServer().appendEntriesAsync(append);
        for (LogEntryProto entry : append.getEntriesList()) {
            if (entry.hasConfigurationEntry()) {
                restore(replica, entry);
            }
        }
        return reply;
    }

    public InstallSnapshotReplyProto installSnapshot(RaftServer.Division replica, InstallSnapshotRequestProto install)
            throws IOException {
        return replica.getRaftServer().installSnapshot(filter(replica, install));
    }

    /** A heartbeat that follows the repeated entries makes the same checks, and removes nothing. */
    private static CompletableFuture<AppendEntriesReplyProto> repeat(
            RaftServer.Division replica, AppendEntriesRequestProto append, TermIndex last) throws IOException {
        return replica.getRaftServer()
                .appendEntriesAsync(append.toBuilder()
                        .clearEntries()
                        .setPreviousLog(last.toProto())
                        .build())
                .thenApply(heartbeat -> {
                    AppendEntriesReplyProto.Builder reply =
                            heartbeat.toBuilder().setIsHearbeat(false);
                    if (heartbeat.getResult() == AppendEntriesReplyProto.AppendResult.SUCCESS) {
                        reply.setMatchIndex(last.getIndex()).setNextIndex(last.getIndex() + 1);
                    }
                    return reply.build();
                });
    }

    /**
     * Ratis adopts the configuration even of a request that it refuses. It also drops the current one to set it again,
     * and a replica whose election timer fires in between finds itself no voter and closes.
     */
    private InstallSnapshotRequestProto filter(RaftServer.Division replica, InstallSnapshotRequestProto install) {
        LogEntryProto configuration = install.getLastRaftConfigurationLogEntryProto();
        boolean late = install.getLeaderTerm() < replica.getInfo().getCurrentTerm()
                || (hasConfigurationAfter(replica, configuration) && endsInTerm(replica, install.getLeaderTerm()));
        return late || VotersRecord.isCurrent(replica, configuration)
                ? install.toBuilder().clearLastRaftConfigurationLogEntryProto().build()
                : install;
    }

    /** If an append truncates the log, Ratis also forgets the configurations that this append has brought. */
    private void restore(RaftServer.Division replica, LogEntryProto configuration) {
        synchronized (replica) {
            if (replica.getRaftConf().getLogEntryIndex() < configuration.getIndex()
                    && state.isLoaded(replica)
                    && replica.getRaftLog().contains(TermIndex.valueOf(configuration))) {
                try {
                    state.adoptConfiguration(replica, configuration);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }
    }

    private boolean hasConfigurationAfter(RaftServer.Division replica, LogEntryProto entry) {
        return replica.getRaftConf().getLogEntryIndex() > entry.getIndex() && state.isLoaded(replica);
    }

    /** If so, the leader of that term has the whole log of this replica. */
    private static boolean endsInTerm(RaftServer.Division replica, long term) {
        TermIndex last = replica.getRaftLog().getLastEntryTermIndex();
        return last != null && last.getTerm() == term;
    }
}
