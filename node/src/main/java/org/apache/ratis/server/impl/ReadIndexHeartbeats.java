package org.apache.ratis.server.impl;

import com.google.common.collect.MapMaker;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.exceptions.ReadIndexException;
import org.apache.ratis.server.leader.LogAppender;
import org.jspecify.annotations.Nullable;

/**
 * Holds each read of a leader until a majority has accepted a request that was sent after the read began. A follower is
 * asked for one confirmation at a time, so reads share heartbeats, and none pile up for a slow follower.
 *
 * <p>Replaces the class of Ratis 3.3.1, which confirms each commit index only once. A deposed leader's commit index
 * stands still, so it would answer with stale data. The names and signatures are those that Ratis calls.
 */
final class ReadIndexHeartbeats {
    /** An isolated leader may take longer to step down. The caller routes the read again. */
    private static final long TIMEOUT_SECONDS = 3;

    private final Queue<AppendEntriesListener> reads = new ConcurrentLinkedQueue<>();

    /** For each follower that owes a confirmation, the first call that can bring it. */
    private final ConcurrentMap<LogAppender, Long> awaitedCallIds =
            new MapMaker().weakKeys().makeMap();

    private volatile @Nullable Exception leadershipLost;

    AppendEntriesListener addAppendEntriesListener(long readIndex, Function<Long, AppendEntriesListener> newRead) {
        AppendEntriesListener read = newRead.apply(readIndex);
        reads.add(read);
        var unused = read.confirmed
                .completeOnTimeout(false, TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .thenAccept(inTime -> {
                    reads.remove(read);
                    read.end(inTime);
                });
        Exception lost = leadershipLost;
        if (lost == null) {
            read.firstCallIds.keySet().forEach(this::ask);
        } else {
            failListeners(lost);
        }
        return read;
    }

    void onAppendEntriesReply(
            LogAppender follower, AppendEntriesReplyProto reply, Predicate<Predicate<RaftPeerId>> isMajority) {
        // A follower that lacks entries has accepted the leader's term all the same.
        if (reply.getResult() == AppendResult.NOT_LEADER) {
            return;
        }
        long callId = reply.getServerReply().getCallId();
        Long awaited = awaitedCallIds.get(follower);
        if (awaited != null && callId >= awaited) {
            awaitedCallIds.remove(follower, awaited);
        }
        for (AppendEntriesListener read : reads) {
            if (!read.accept(follower, callId)) {
                ask(follower);
            } else if (isMajority.test(read.confirmedBy::contains)) {
                read.confirmed.complete(true);
            }
        }
    }

    /** If the heartbeat or its response is lost, the next periodic heartbeat takes its place. */
    private void ask(LogAppender follower) {
        if (awaitedCallIds.putIfAbsent(follower, follower.getCallId()) == null) {
            follower.triggerHeartbeat();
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
        private final CompletableFuture<Boolean> confirmed = new CompletableFuture<>();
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

        private void end(boolean inTime) {
            if (inTime) {
                future.complete(readIndex);
            } else {
                future.completeExceptionally(new ReadIndexException("no majority has confirmed the leader"));
            }
        }

        /** Counts a response, and returns whether its follower has confirmed this read by now. */
        private boolean accept(LogAppender follower, long callId) {
            if (callId >= firstCallIds.computeIfAbsent(follower, LogAppender::getCallId)) {
                confirmedBy.add(follower.getFollowerId());
            }
            return confirmedBy.contains(follower.getFollowerId());
        }
    }
}
