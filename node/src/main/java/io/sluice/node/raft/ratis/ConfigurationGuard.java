package io.sluice.node.raft.ratis;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * Keeps a follower's voters those of the last change in its log. Ratis 3.3.0 forgets every configuration from the
 * first index of a request on, even if the log keeps those entries. Once elected, such a replica would bring the former
 * voters back. Thread-safe.
 */
public final class ConfigurationGuard {
    private final ElectionState state = new ElectionState();

    /** After a reconnect, the old stream and the new one can deliver at the same time. */
    private final Map<RaftGroupId, Object> locks = new ConcurrentHashMap<>();

    /** Hands the request to Ratis, without what would reset the configuration. Heartbeats wait for no lock. */
    @SuppressWarnings("unchecked") // each copy has the type of the request
    public <Q> void deliver(RaftServer.Division replica, Q request, ResponseFilter<Q, ?> responses, Consumer<Q> ratis) {
        if (request instanceof AppendEntriesRequestProto append && append.getEntriesCount() > 0) {
            synchronized (lock(replica)) {
                ratis.accept((Q) filter(replica, append, responses));
                for (LogEntryProto entry : append.getEntriesList()) {
                    if (entry.hasConfigurationEntry()) {
                        restore(replica, entry);
                    }
                }
            }
        } else if (request instanceof InstallSnapshotRequestProto install) {
            synchronized (lock(replica)) {
                ratis.accept((Q) filter(replica, install));
            }
        } else {
            ratis.accept(request);
        }
    }

    /** A heartbeat that follows the repeated entries makes the same checks, and removes nothing. */
    private AppendEntriesRequestProto filter(
            RaftServer.Division replica, AppendEntriesRequestProto append, ResponseFilter<?, ?> responses) {
        LogEntryProto last = append.getEntries(append.getEntriesCount() - 1);
        if (!hasConfigurationAfter(replica, last) || !replica.getRaftLog().contains(TermIndex.valueOf(last))) {
            return append;
        }
        responses.respondAsAppend(append.getServerRequest().getCallId(), last.getIndex());
        return append.toBuilder()
                .clearEntries()
                .setPreviousLog(TermIndex.valueOf(last).toProto())
                .build();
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

    private Object lock(RaftServer.Division replica) {
        return locks.computeIfAbsent(replica.getMemberId().getGroupId(), group -> new Object());
    }
}
