package io.sluice.node.raft.ratis;

import java.io.IOException;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.function.CheckedSupplier;

/**
 * Decides when this node's replicas may ask for votes. A candidate whose requests all fail returns to follower.
 *
 * <p>Ratis 3.3.1 runs a candidate on a thread that raises the term, stores the vote and takes the lead without the
 * replica's lock. If a request deposed the candidate meanwhile, that thread could overwrite a later vote on disk, or
 * lead a term that it has not won. So no request deposes a candidate: it waits until the candidate's own thread has
 * ended the election, or {@link Elections#endFailedCandidacy} has found that thread gone. Thread-safe.
 */
public final class Candidacies {
    /** The candidate may have to sync its vote first. */
    private static final int WAITS_MAX = 5_000;

    private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final Set<RaftGroupId> suspended = ConcurrentHashMap.newKeySet();
    private final Set<Call> unanswered = ConcurrentHashMap.newKeySet();
    private volatile Predicate<RaftGroupId> mayStand = group -> true;

    private record Call(RaftGroupId group, CompletableFuture<RequestVoteReplyProto> reply) {}

    /**
     * Lets a replica begin an election only while a test holds, which must not block. It still votes, and still stands
     * when its leader transfers to it.
     */
    public void standOnlyIf(Predicate<RaftGroupId> test) {
        mayStand = test;
    }

    /** Sends a candidate's request, unless it may not stand now. */
    CompletableFuture<RequestVoteReplyProto> ask(
            RequestVoteRequestProto request, Supplier<CompletableFuture<RequestVoteReplyProto>> send) {
        RaftGroupId group = ProtoUtils.toRaftGroupId(request.getServerRequest().getRaftGroupId());
        if (suspended.contains(group) || (request.getPreVote() && !mayStand.test(group))) {
            return CompletableFuture.failedFuture(withdrawn());
        }
        Call call = new Call(group, send.get());
        unanswered.add(call);
        var unused = call.reply.whenComplete((answer, thrown) -> unanswered.remove(call));
        return call.reply;
    }

    /**
     * Ends the replica's election if it has one, and runs a step during which no other gets beyond its pre-vote. For
     * one thread of each replica at a time. Blocks.
     */
    public <T> T whileSuspended(RaftServer.Division replica, CheckedSupplier<T, IOException> step) throws IOException {
        RaftGroupId group = replica.getMemberId().getGroupId();
        suspended.add(group);
        try {
            for (int waits = 0; replica.getInfo().isCandidate(); waits++) {
                if (waits == WAITS_MAX || !replica.getInfo().isAlive()) {
                    throw new IOException("the replica's own election has not ended");
                }
                failRequestsOf(group);
                LockSupport.parkNanos(WAIT_NANOS);
            }
            return step.get();
        } finally {
            suspended.remove(group);
        }
    }

    private void failRequestsOf(RaftGroupId group) {
        unanswered.stream()
                .filter(call -> call.group.equals(group))
                .forEach(call -> call.reply.completeExceptionally(withdrawn()));
    }

    private static IOException withdrawn() {
        return new IOException("this replica does not stand for election now");
    }
}
