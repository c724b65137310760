package io.sluice.node.edge.admin;

import com.google.common.hash.Hashing;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.sluice.api.v1.BackupServiceGrpc;
import io.sluice.api.v1.CloseSnapshotRequest;
import io.sluice.api.v1.CloseSnapshotResponse;
import io.sluice.api.v1.GetLogEndsRequest;
import io.sluice.api.v1.GetLogEndsResponse;
import io.sluice.api.v1.LogEntry;
import io.sluice.api.v1.OpenSnapshotRequest;
import io.sluice.api.v1.OpenSnapshotResponse;
import io.sluice.api.v1.ReadLogRequest;
import io.sluice.api.v1.ReadLogResponse;
import io.sluice.api.v1.ReadSnapshotRequest;
import io.sluice.api.v1.ReadSnapshotResponse;
import io.sluice.api.v1.RestoreNeeds;
import io.sluice.api.v1.SnapshotFile;
import io.sluice.api.v1.TabletSnapshot;
import io.sluice.api.v1.VerifySnapshotRequest;
import io.sluice.api.v1.VerifySnapshotResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.cluster.BackupSnapshots;
import io.sluice.node.cluster.LastBackup;
import io.sluice.node.cluster.LogEnds;
import io.sluice.node.command.codec.BytesCodec;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.ReplicaCopies;
import io.sluice.node.raft.log.LoggedEntry;
import io.sluice.node.storage.file.StoreFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Serves BackupService. */
public record BackupEndpoint(
        BackupSnapshots snapshots,
        LogEnds ends,
        ReplicaCopies copies,
        LastBackup last,
        RestorePause pause,
        LongFunction<RestoreNeeds> needsByDeadline,
        AdminBinder binder,
        Executor executor)
        implements BindableService {
    private static final int CHUNK_BYTES = 4 << 20;
    private static final Pattern READER = Pattern.compile("[A-Za-z0-9-]{1,64}");
    private static final Pattern FILE = Pattern.compile("\\w[\\w.-]{0,99}");

    @Override
    public ServerServiceDefinition bindService() {
        var service = ServerServiceDefinition.builder(BackupServiceGrpc.getServiceDescriptor());
        binder.blocking(service, BackupServiceGrpc.getOpenSnapshotMethod(), executor, this::open);
        binder.blocking(service, BackupServiceGrpc.getReadSnapshotMethod(), executor, this::read);
        binder.blocking(service, BackupServiceGrpc.getCloseSnapshotMethod(), executor, this::close);
        binder.blocking(service, BackupServiceGrpc.getGetLogEndsMethod(), executor, this::logEnds);
        binder.blocking(service, BackupServiceGrpc.getReadLogMethod(), executor, this::readLog);

        binder.blocking(service, BackupServiceGrpc.getVerifySnapshotMethod(), executor, this::verify);
        binder.blocking(
                service, BackupServiceGrpc.getRecordBackupMethod(), executor, (call, request) -> last.record(request));
        binder.blocking(
                service, BackupServiceGrpc.getDescribeRestoreMethod(), executor, (call, request) -> pause.describe());
        binder.blocking(
                service,
                BackupServiceGrpc.getResumeAfterRestoreMethod(),
                executor,
                (call, request) -> pause.resume(call.deadlineNanos()));
        return service.build();
    }

    private OpenSnapshotResponse open(ApiCall call, OpenSnapshotRequest request) throws IOException {
        String reader = reader(request.getReaderId());
        OpenSnapshotResponse.Builder response =
                OpenSnapshotResponse.newBuilder().setClusterId(ends.clusterId());
        List<TabletId> wanted = request.getTabletIdsList().stream()
                .distinct()
                .map(id -> AdminBinder.tablet(id).orThrow())
                .toList();
        for (Map.Entry<TabletId, Long> taken : snapshots.open(reader, wanted).entrySet()) {
            TabletSnapshot.Builder tablet = response.addTabletsBuilder()
                    .setTabletId(taken.getKey().value())
                    .setIndex(taken.getValue());
            for (Path file : StoreFiles.list(snapshots.directory(reader, taken.getKey()))) {
                tablet.addFiles(SnapshotFile.newBuilder()
                        .setName(file.getFileName().toString())
                        .setSize(Files.size(file))
                        .setModifiedMillis(
                                StoreFiles.isImmutable(file) ? file.toFile().lastModified() : 0));
            }
        }
        return response.build();
    }

    private VerifySnapshotResponse verify(ApiCall call, VerifySnapshotRequest request) throws IOException {
        BackupSnapshots.Verified step = snapshots.verify(
                reader(request.getReaderId()),
                AdminBinder.tablet(request.getTabletId()).orThrow(),
                request.getModifiedSinceMillis());
        return VerifySnapshotResponse.newBuilder()
                .setDone(step.done())
                .setVerifiedBytes(step.bytes())
                .build();
    }

    private ReadSnapshotResponse read(ApiCall call, ReadSnapshotRequest request) throws IOException {
        Path directory = snapshots.directory(
                reader(request.getReaderId()),
                AdminBinder.tablet(request.getTabletId()).orThrow());
        require(
                FILE.matcher(request.getFile()).matches() && Files.exists(directory.resolve(request.getFile())),
                "The snapshot has no such file.");
        Path file = directory.resolve(request.getFile());
        require(request.getOffset() >= 0 && request.getOffset() <= Files.size(file), "The offset is outside the file.");
        byte[] data = new byte[(int) Math.min(CHUNK_BYTES, Files.size(file) - request.getOffset())];
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            in.seek(request.getOffset());
            in.readFully(data);
        }
        String sha256 = Hashing.sha256().hashBytes(data).toString();
        ReadSnapshotResponse.Builder response =
                ReadSnapshotResponse.newBuilder().setSha256(sha256).setSize(data.length);
        if (!sha256.equals(request.getKnownSha256())) {
            response.setData(UnsafeByteOperations.unsafeWrap(data));
        }
        return response.build();
    }

    private CloseSnapshotResponse close(ApiCall call, CloseSnapshotRequest request) throws IOException {
        snapshots.close(reader(request.getReaderId()));
        return CloseSnapshotResponse.getDefaultInstance();
    }

    private GetLogEndsResponse logEnds(ApiCall call, GetLogEndsRequest request) {
        long millis = ends.clock().millis();
        List<Long> indexes = ends.indexes(request.getAllowUnavailable(), call.deadlineNanos());
        return GetLogEndsResponse.newBuilder()
                .setClusterId(ends.clusterId())
                .setMillis(millis)
                .setNeeds(needsByDeadline.apply(call.deadlineNanos()))
                .addAllIndexes(indexes)
                .addAllUnavailableTabletIds(IntStream.range(0, indexes.size())
                        .filter(tablet -> indexes.get(tablet) == LogEnds.UNAVAILABLE)
                        .boxed()
                        .toList())
                .build();
    }

    private ReadLogResponse readLog(ApiCall call, ReadLogRequest request) throws IOException {
        require(request.getFromIndex() >= 0, "from_index must not be negative.");
        if (request.getKeepOnly()) {
            copies.keepLog(
                    AdminBinder.tablet(request.getTabletId()).orThrow(),
                    request.getFromIndex(),
                    reader(request.getReaderId()));
            return ReadLogResponse.getDefaultInstance();
        }
        Optional<List<LoggedEntry>> entries = copies.readLog(
                AdminBinder.tablet(request.getTabletId()).orThrow(),
                request.getFromIndex(),
                request.getIncludeUnapplied(),
                reader(request.getReaderId()));
        return ReadLogResponse.newBuilder()
                .setPurged(entries.isEmpty())
                .addAllEntries(entries.orElse(List.of()).stream()
                        .map(BackupEndpoint::shown)
                        .toList())
                .build();
    }

    /** An entry in the form that backups hold. */
    public static LogEntry shown(LoggedEntry entry) {
        return LogEntry.newBuilder()
                .setTerm(entry.position().term())
                .setIndex(entry.position().index())
                .setData(BytesCodec.wrap(entry.data()))
                .build();
    }

    private static String reader(String given) {
        require(READER.matcher(given).matches(), "reader_id must be 1 to 64 letters, digits or hyphens.");
        return given;
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new ApiFailure(AdminBinder.invalid(otherwise));
        }
    }
}
