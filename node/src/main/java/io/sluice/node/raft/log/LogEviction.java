package io.sluice.node.raft.log;

import java.util.Collection;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.segmented.CachedEntries;

/**
 * Removes the entries from the heap that this replica has applied and all others have. Ratis would keep up to two log
 * files of them, which each garbage collection copies. For one thread only.
 */
public final class LogEviction {
    private long next;

    public void run(RaftServer.Division division, long applied) {
        Collection<CommitInfoProto> replicas = division.getCommitInfos();
        if (replicas.size() < division.getRaftConf().getAllPeers().size()) {
            return;
        }
        RaftLog log = division.getRaftLog();
        long end = replicas.stream().mapToLong(CommitInfoProto::getCommitIndex).reduce(applied, Math::min);
        CachedEntries.evict(log, Math.max(next, log.getStartIndex()), end);
        next = Math.max(next, end);
    }
}
