package io.sluice.node.cluster.peer;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.sluice.peer.v1.ReadRestoreFileRequest;
import io.sluice.peer.v1.ReadRestoreFileResponse;
import io.sluice.peer.v1.RestoreServiceGrpc;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Serves the files that this node has published during a restore in parts. It goes on doing so after its own restore,
 * because another node may have to begin again.
 */
public final class RestoreFiles extends RestoreServiceGrpc.RestoreServiceImplBase {
    private static final int CHUNK_BYTES = 1 << 20;

    private final Path directory;

    public RestoreFiles(Path dataDir) {
        this.directory = dataDir.resolve("restore-published");
    }

    public Path directory() {
        return directory;
    }

    @Override
    public void readRestoreFile(ReadRestoreFileRequest request, StreamObserver<ReadRestoreFileResponse> response) {
        if (!request.getName().matches("[a-z0-9-]{1,64}")) {
            response.onError(Status.INVALID_ARGUMENT.asException());
            return;
        }
        try (InputStream in = Files.newInputStream(directory.resolve(request.getName()))) {
            in.skipNBytes(request.getOffset());
            response.onNext(ReadRestoreFileResponse.newBuilder()
                    .setData(UnsafeByteOperations.unsafeWrap(in.readNBytes(CHUNK_BYTES)))
                    .build());
            response.onCompleted();
        } catch (IOException e) {
            response.onError(Status.NOT_FOUND.asException());
        }
    }
}
