package io.sluice.node.cluster.replica;

import io.grpc.Status;
import io.netty.util.Timer;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.peer.PeerChannels;
import io.sluice.node.cluster.peer.UnaryReplies;
import io.sluice.node.cluster.replica.Comparison.Compared;
import io.sluice.node.cluster.replica.Comparison.Verdict;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.LogPosition;
import io.sluice.node.state.StateDigest;
import io.sluice.peer.v1.DigestReplicaRequest;
import io.sluice.peer.v1.DigestReplicaResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Requests digests of all replicas of a tablet until they are at the same log index and can be compared. */
public final class ReplicaComparison {
    /**
     * Maximum number of attempts per comparison. Under constant writes the replicas may never be at the same index, and
     * each attempt reads all rows.
     */
    private static final int ROUNDS_MAX = 10;

    private static final long PAUSE_MILLIS = 300;

    /** Part of the deadline that is reserved to return the result to the caller. */
    private static final long ANSWER_MILLIS = 300;

    private final Members members;
    private final PeerChannels channels;
    private final ReplicaDigests own;
    private final Timer timer;

    public ReplicaComparison(Members members, PeerChannels channels, ReplicaDigests own, Timer timer) {
        this.members = members;
        this.channels = channels;
        this.own = own;
        this.timer = timer;
    }

    /**
     * Compares all replicas of a tablet. A replica that cannot be read is reported in the result and does not fail the
     * future.
     */
    public CompletableFuture<Comparison> compare(TabletId tablet, List<NodeId> nodes, long deadlineNanos) {
        return round(tablet, nodes, deadlineNanos, 1);
    }

    private CompletableFuture<Comparison> round(TabletId tablet, List<NodeId> nodes, long deadlineNanos, int number) {
        long began = System.nanoTime();
        return ask(tablet, nodes, deadlineNanos).thenCompose(found -> {
            long tookMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
            boolean timeForAnother = millisLeft(deadlineNanos) > PAUSE_MILLIS + tookMillis;
            if (found.verdict() != Verdict.INCOMPARABLE || number == ROUNDS_MAX || !timeForAnother) {
                return CompletableFuture.completedFuture(found);
            }
            return later().thenCompose(waited -> round(tablet, nodes, deadlineNanos, number + 1));
        });
    }

    private CompletableFuture<Void> later() {
        CompletableFuture<Void> later = new CompletableFuture<>();
        var unused = timer.newTimeout(timeout -> later.complete(null), PAUSE_MILLIS, TimeUnit.MILLISECONDS);
        return later;
    }

    private CompletableFuture<Comparison> ask(TabletId tablet, List<NodeId> nodes, long deadlineNanos) {
        long millis = Math.max(1, millisLeft(deadlineNanos));
        List<CompletableFuture<Compared>> asked = new ArrayList<>();
        for (NodeId node : nodes) {
            CompletableFuture<ReplicaDigest> digest =
                    node.equals(members.self()) ? ownDigest(tablet, millis) : digestOf(node, tablet, millis);
            asked.add(digest.handle((found, failure) -> compared(node, found, failure)));
        }
        return CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new))
                .thenApply(done -> Comparison.of(
                        asked.stream().map(CompletableFuture::join).toList()));
    }

    private CompletableFuture<ReplicaDigest> ownDigest(TabletId tablet, long millis) {
        // A timeout completes the future, which also stops the computation.
        return own.of(tablet).orTimeout(millis, TimeUnit.MILLISECONDS);
    }

    private CompletableFuture<ReplicaDigest> digestOf(NodeId node, TabletId tablet, long millis) {
        CompletableFuture<DigestReplicaResponse> answer = new CompletableFuture<>();
        channels.to(node)
                .stub(millis)
                .digestReplica(
                        DigestReplicaRequest.newBuilder()
                                .setTablet(tablet.value())
                                .build(),
                        UnaryReplies.into(answer));
        return answer.thenApply(digest -> new ReplicaDigest(
                new LogPosition(digest.getTerm(), digest.getIndex()),
                new StateDigest(digest.getSha256(), digest.getRows())));
    }

    private static Compared compared(NodeId node, @Nullable ReplicaDigest digest, @Nullable Throwable failure) {
        return failure == null
                ? new Compared(node, Optional.ofNullable(digest), "")
                : new Compared(node, Optional.empty(), problem(failure));
    }

    private static String problem(Throwable failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        Status status = Status.fromThrowable(cause);
        return switch (status.getCode()) {
            case UNKNOWN -> cause instanceof TimeoutException ? "not in time" : text(cause);
            case DEADLINE_EXCEEDED -> "not in time";

            default -> status.getDescription() == null ? status.getCode().toString() : status.getDescription();
        };
    }

    private static String text(Throwable cause) {
        return String.valueOf(cause.getMessage());
    }

    private static long millisLeft(long deadlineNanos) {
        return TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime()) - ANSWER_MILLIS;
    }
}
