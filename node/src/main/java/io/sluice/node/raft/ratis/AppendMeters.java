package io.sluice.node.raft.ratis;

import java.net.SocketTimeoutException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.grpc.metrics.GrpcServerMetrics;
import org.apache.ratis.metrics.Timekeeper;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;

/** The metrics {@code ratis_log_appender_*} of one follower, under the names that Ratis's own appender gives them. */
final class AppendMeters implements AutoCloseable {
    private final GrpcServerMetrics metrics;
    private final String follower;
    private final AtomicInteger inFlight = new AtomicInteger();
    private volatile boolean closed;

    AppendMeters(RaftGroupMemberId leader, RaftPeerId follower) {
        this.metrics = new GrpcServerMetrics(leader.toString());
        this.follower = follower.toString();
        metrics.addPendingRequestsCount(this.follower, inFlight::get);
    }

    /** Returns a result that completes after the call was counted. */
    CompletableFuture<AppendEntriesReplyProto> measure(
            boolean isHeartbeat, CompletableFuture<AppendEntriesReplyProto> call) {
        metrics.onRequestCreate(isHeartbeat);
        inFlight.addAndGet(isHeartbeat ? 0 : 1);
        Timekeeper.Context timer =
                metrics.getGrpcLogAppenderLatencyTimer(follower, isHeartbeat).time();
        return call.whenComplete((reply, thrown) -> {
            inFlight.addAndGet(isHeartbeat ? 0 : -1);
            if (closed) {
                return;
            }
            if (thrown == null) {
                timer.stop();
                count(reply, isHeartbeat);
            } else if (thrown instanceof SocketTimeoutException) {
                metrics.onRequestTimeout(follower, isHeartbeat);
            } else {
                metrics.onRequestRetry();
            }
        });
    }

    private void count(AppendEntriesReplyProto reply, boolean isHeartbeat) {
        switch (reply.getResult()) {
            case SUCCESS -> metrics.onRequestSuccess(follower, isHeartbeat);
            case NOT_LEADER -> metrics.onRequestNotLeader(follower);
            default -> metrics.onRequestInconsistency(follower);
        }
    }

    @Override
    public void close() {
        closed = true;
        metrics.unregister();
    }
}
