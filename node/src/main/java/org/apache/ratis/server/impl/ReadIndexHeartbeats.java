package org.apache.ratis.server.impl;

import java.util.Iterator;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.leader.LogAppender;
import org.jspecify.annotations.Nullable;

/**
 * Holds the reads of a leader without a valid lease, each until a majority has accepted a request that was sent after
 * the read began.
 *
 * <p>Replaces the class of Ratis 3.3.0, which confirms each commit index only once. A deposed leader's commit index
 * stands still, so it would answer with stale data. The names and signatures are those that Ratis calls.
 */
final class ReadIndexHeartbeats {
    private final Queue<AppendEntriesListener> reads = new ConcurrentLinkedQueue<>();
    private volatile @Nullable Exception leadershipLost;

    AppendEntriesListener addAppendEntriesListener(long readIndex, Function<Long, AppendEntriesListener> newRead) {
        AppendEntriesListener read = newRead.apply(readIndex);
        reads.add(read);
        Exception lost = leadershipLost;
        if (lost == null) {
            read.firstCallIds.keySet().forEach(LogAppender::triggerHeartbeat);
        } else {
            failListeners(lost);
        }
        return read;
    }

    void onAppendEntriesReply(
            LogAppender follower, AppendEntriesReplyProto reply, Predicate<Predicate<RaftPeerId>> isMajority) {
        // A follower that lacks entries has accepted the leader's term all the same.
        if (reads.isEmpty() || reply.getResult() == AppendResult.NOT_LEADER) {
            return;
        }
        for (Iterator<AppendEntriesListener> waiting = reads.iterator(); waiting.hasNext(); ) {
            AppendEntriesListener read = waiting.next();
            read.accepted(follower, reply.getServerReply().getCallId());
            if (isMajority.test(read.confirmedBy::contains)) {
                waiting.remove();
                read.future.complete(read.readIndex);
            }
        }
    }

    /** Fails the waiting reads, and all later ones. */
    void failListeners(Exception cause) {
        leadershipLost = cause;
        for (AppendEntriesListener read = reads.poll(); read != null; read = reads.poll()) {
            read.future.completeExceptionally(cause);
        }
    }

    /** One waiting read. */
    static final class AppendEntriesListener {
        private final long readIndex;
        private final CompletableFuture<Long> future = new CompletableFuture<>();
        private final Set<RaftPeerId> confirmedBy = ConcurrentHashMap.newKeySet();

        /** By appender, not by follower: a restarted appender counts its calls from zero. */
        private final Map<LogAppender, Long> firstCallIds = new ConcurrentHashMap<>();

        AppendEntriesListener(long readIndex, Iterable<LogAppender> followers) {
            this.readIndex = readIndex;
            followers.forEach(follower -> firstCallIds.put(follower, follower.getCallId()));
        }

        CompletableFuture<Long> getFuture() {
            return future;
        }

        private void accepted(LogAppender follower, long callId) {
            if (callId >= firstCallIds.computeIfAbsent(follower, LogAppender::getCallId)) {
                confirmedBy.add(follower.getFollowerId());
            } else {
                // Ratis forgets a trigger that comes while it sends a request.
                follower.triggerHeartbeat();
            }
        }
    }
}
