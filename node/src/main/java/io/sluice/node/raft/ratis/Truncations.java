package io.sluice.node.raft.ratis;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Appends that replace entries of a follower's log. Until the log's thread has truncated the file, the flush index
 * still counts the replaced entries. A further request would acknowledge or commit the new ones before they are on
 * disk, so it must wait.
 */
public final class Truncations {
    private static final long ALIVE_CHECK_MILLIS = 100;

    private Truncations() {}

    public static boolean replacesEntries(RaftLog log, AppendEntriesRequestProto append) {
        if (append.getEntriesCount() == 0 || append.getEntries(0).getIndex() >= log.getNextIndex()) {
            return false;
        }
        for (LogEntryProto entry : append.getEntriesList()) {
            TermIndex own = log.getTermIndex(entry.getIndex());
            if (own != null && own.getTerm() != entry.getTerm()) {
                return true;
            }
        }
        return false;
    }

    /** Blocks until the append is answered, or the replica is closed. */
    public static void await(RaftServer.Division replica, CompletableFuture<?> reply) {
        while (!reply.isDone() && replica.getInfo().isAlive()) {
            reply.handle((answer, thrown) -> true)
                    .completeOnTimeout(false, ALIVE_CHECK_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
        }
    }
}
