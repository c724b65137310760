package io.sluice.node.cluster.peer;

import io.sluice.node.model.NodeId;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.peer.v1.Failure;
import io.sluice.peer.v1.FailureKind;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;

/** Converts failures between futures, exceptions and messages to peers. */
public final class Failures {
    private Failures() {}

    /**
     * The failure that completed a future. For any exception other than {@link ProposeFailure} the outcome is unknown.
     */
    public static ProposeFailure of(Throwable thrown) {
        Throwable cause = thrown;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof ProposeFailure failure) {
            return failure;
        }
        if (cause instanceof CancellationException) {
            return ProposeFailure.unknown("the call was cancelled");
        }
        return ProposeFailure.unknown(cause.toString());
    }

    public static Failure toRecord(ProposeFailure failure) {
        Failure.Builder record = Failure.newBuilder()
                .setKind(
                        switch (failure.kind()) {
                            case NOT_LEADER -> FailureKind.FAILURE_KIND_NOT_LEADER;
                            case OVERLOADED, DISK_FULL -> FailureKind.FAILURE_KIND_OVERLOADED;
                            case UNKNOWN, CUT_OFF -> FailureKind.FAILURE_KIND_UNKNOWN;
                            case TIMED_OUT -> FailureKind.FAILURE_KIND_TIMED_OUT;
                            case NOT_UNDERSTOOD -> FailureKind.FAILURE_KIND_NOT_UNDERSTOOD;
                        })
                .setDetail(String.valueOf(failure.getMessage()))
                .setDiskFull(failure.kind() == ProposeFailure.Kind.DISK_FULL);
        failure.leader().ifPresent(leader -> record.setLeader(leader.value()));
        return record.build();
    }

    static ProposeFailure fromRecord(Failure record) {
        return switch (record.getKind()) {
            case FAILURE_KIND_NOT_LEADER ->
                ProposeFailure.notLeader(
                        record.getDetail(),
                        record.getLeader().isEmpty() ? Optional.empty() : Optional.of(new NodeId(record.getLeader())));
            case FAILURE_KIND_OVERLOADED ->
                record.getDiskFull()
                        ? ProposeFailure.diskFull(record.getDetail())
                        : ProposeFailure.overloaded(record.getDetail());
            case FAILURE_KIND_TIMED_OUT -> ProposeFailure.timedOut(record.getDetail());
            case FAILURE_KIND_NOT_UNDERSTOOD -> ProposeFailure.notUnderstood(record.getDetail());
            case FAILURE_KIND_UNKNOWN, FAILURE_KIND_UNSPECIFIED, UNRECOGNIZED ->
                ProposeFailure.unknown(record.getDetail());
        };
    }
}
