package io.sluice.client.backup;

import com.google.common.collect.AbstractSequentialIterator;
import io.grpc.MethodDescriptor;
import io.sluice.api.v1.BackupServiceGrpc;
import io.sluice.api.v1.CloseSnapshotRequest;
import io.sluice.api.v1.GetLogEndsRequest;
import io.sluice.api.v1.GetLogEndsResponse;
import io.sluice.api.v1.ListTierObjectsRequest;
import io.sluice.api.v1.ListTierObjectsResponse;
import io.sluice.api.v1.NodeStatus;
import io.sluice.api.v1.OpenSnapshotRequest;
import io.sluice.api.v1.OpenSnapshotResponse;
import io.sluice.api.v1.PutTierHoldRequest;
import io.sluice.api.v1.ReadLogRequest;
import io.sluice.api.v1.ReadLogResponse;
import io.sluice.api.v1.ReadSnapshotRequest;
import io.sluice.api.v1.ReadSnapshotResponse;
import io.sluice.api.v1.RecordBackupRequest;
import io.sluice.api.v1.TierHold;
import io.sluice.api.v1.TierServiceGrpc;
import io.sluice.api.v1.VerifySnapshotRequest;
import io.sluice.api.v1.VerifySnapshotResponse;
import io.sluice.client.ClientConfig;
import io.sluice.client.SluiceException;
import io.sluice.client.Transports;
import io.sluice.client.transport.CallFailure;
import io.sluice.client.transport.CallSpec;
import io.sluice.client.transport.Transport;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A node that a backup reads from. Calls fail with {@link SluiceException}. */
final class SourceNode implements AutoCloseable {
    private static final Duration CALL = Duration.ofSeconds(10);
    private static final Duration KEEP_LOG_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration SNAPSHOT = Duration.ofSeconds(60);

    private final String nodeId;
    private final String clusterId;
    private final Transport transport;
    private final String reader = UUID.randomUUID().toString();

    SourceNode(ClientConfig config, NodeStatus member, String clusterId) {
        this.clusterId = clusterId;
        this.nodeId = member.getNodeId();
        this.transport = Transports.open(config, List.of(member.getGrpcAddress()));
    }

    String nodeId() {
        return nodeId;
    }

    OpenSnapshotResponse openSnapshot(List<Integer> tablets) {
        return call(
                BackupServiceGrpc.getOpenSnapshotMethod(),
                OpenSnapshotRequest.newBuilder()
                        .addAllTabletIds(tablets)
                        .setReaderId(reader)
                        .build(),
                SNAPSHOT);
    }

    ReadSnapshotResponse read(int tablet, String file, long offset, String knownDigest) {
        return call(
                BackupServiceGrpc.getReadSnapshotMethod(),
                ReadSnapshotRequest.newBuilder()
                        .setReaderId(reader)
                        .setTabletId(tablet)
                        .setFile(file)
                        .setOffset(offset)
                        .setKnownSha256(knownDigest)
                        .build(),
                CALL);
    }

    VerifySnapshotResponse verify(int tablet, long sinceMillis) {
        return call(
                BackupServiceGrpc.getVerifySnapshotMethod(),
                VerifySnapshotRequest.newBuilder()
                        .setReaderId(reader)
                        .setTabletId(tablet)
                        .setModifiedSinceMillis(sinceMillis)
                        .build(),
                SNAPSHOT);
    }

    /** A failure does not matter, because snapshots expire. */
    void closeSnapshot() {
        tell(
                BackupServiceGrpc.getCloseSnapshotMethod(),
                CloseSnapshotRequest.newBuilder().setReaderId(reader).build());
    }

    /** A failure does not matter to the backup. */
    void recordBackup(long millis, boolean follows) {
        tell(
                BackupServiceGrpc.getRecordBackupMethod(),
                RecordBackupRequest.newBuilder()
                        .setMillis(millis)
                        .setFollows(follows)
                        .build());
    }

    /** False if the node runs 0.4.0, which has no holds. */
    boolean putHold(TierHold hold) {
        try {
            transport
                    .call(
                            TierServiceGrpc.getPutTierHoldMethod(),
                            PutTierHoldRequest.newBuilder().setHold(hold).build(),
                            new CallSpec("", CALL, CALL))
                    .join();
            return true;
        } catch (CompletionException e) {
            if (e.getCause() instanceof CallFailure.Rejected rejected
                    && rejected.code().equals("UNIMPLEMENTED")) {
                return false;
            }
            throw failure(e);
        }
    }

    private <Q, R> void tell(MethodDescriptor<Q, R> method, Q request) {
        var unused = transport
                .call(method, request, CallSpec.prompt("", CALL))
                .handle((answer, thrown) -> true)
                .join();
    }

    /** The pages of the objects that the cluster needs in its tier; each is read in its turn. */
    Iterable<ListTierObjectsResponse> tierObjects(boolean allowUnavailable) {
        Function<String, ListTierObjectsResponse> read = token -> call(
                TierServiceGrpc.getListTierObjectsMethod(),
                ListTierObjectsRequest.newBuilder()
                        .setNextToken(token)
                        .setAllowUnavailable(allowUnavailable)
                        .build(),
                SNAPSHOT);
        return () -> new AbstractSequentialIterator<>(read.apply("")) {
            @Override
            protected @Nullable ListTierObjectsResponse computeNext(ListTierObjectsResponse last) {
                return last.getNextToken().isEmpty() ? null : read.apply(last.getNextToken());
            }
        };
    }

    GetLogEndsResponse logEnds() {
        GetLogEndsResponse ends = call(
                BackupServiceGrpc.getGetLogEndsMethod(),
                GetLogEndsRequest.newBuilder().setAllowUnavailable(true).build(),
                CALL);
        if (!ends.getClusterId().equals(clusterId)) {
            throw new SluiceException.Unavailable(nodeId + " now belongs to another cluster");
        }
        return ends;
    }

    /** Completes normally in any case, because the log is only kept as a precaution. */
    CompletableFuture<?> keepLog(int tablet, long from) {
        var request = ReadLogRequest.newBuilder()
                .setReaderId(reader)
                .setTabletId(tablet)
                .setFromIndex(from)
                .setKeepOnly(true);
        return transport
                .call(BackupServiceGrpc.getReadLogMethod(), request.build(), CallSpec.prompt("", KEEP_LOG_TIMEOUT))
                .handle((answer, thrown) -> true);
    }

    ReadLogResponse readLog(int tablet, long from, boolean unapplied) {
        return call(
                BackupServiceGrpc.getReadLogMethod(),
                ReadLogRequest.newBuilder()
                        .setReaderId(reader)
                        .setTabletId(tablet)
                        .setFromIndex(from)
                        .setIncludeUnapplied(unapplied)
                        .build(),
                CALL);
    }

    private <Q, R> R call(MethodDescriptor<Q, R> method, Q request, Duration time) {
        try {
            return transport.call(method, request, new CallSpec("", time, time)).join();
        } catch (CompletionException e) {
            throw failure(e);
        }
    }

    private SluiceException failure(CompletionException e) {
        if (e.getCause() instanceof CallFailure.Rejected rejected
                && rejected.code().startsWith("AccessDenied")) {
            return new SluiceException.Rejected(rejected.code(), String.valueOf(rejected.getMessage()));
        }
        return new SluiceException.Unavailable(
                nodeId + ": " + Objects.requireNonNullElse(e.getCause(), e).getMessage());
    }

    @Override
    public void close() {
        transport.close();
    }
}
