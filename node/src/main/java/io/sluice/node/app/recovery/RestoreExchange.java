package io.sluice.node.app.recovery;

import com.google.common.util.concurrent.Uninterruptibles;
import com.google.protobuf.ByteString;
import io.grpc.Server;
import io.grpc.StatusRuntimeException;
import io.sluice.node.cluster.PeerServer;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.peer.PeerChannels;
import io.sluice.node.cluster.peer.RestoreFiles;
import io.sluice.node.model.NodeId;
import io.sluice.node.raft.transport.SharedPort;
import io.sluice.node.storage.file.SmallFile;
import io.sluice.peer.v1.ReadRestoreFileRequest;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Publishes files to the other nodes of a restore in parts, and waits for theirs. A published file never changes. */
final class RestoreExchange implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RestoreExchange.class);
    private static final long CALL_MILLIS = 10_000;
    private static final long PAUSE_MILLIS = 200;
    private static final int PAUSES_PER_LINE = 50;

    private final Members members;
    private final RestoreFiles files;
    private final Path fetched;
    private final PeerChannels channels;
    private final Server server;

    /** Writes the content of a file. */
    interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    RestoreExchange(Path dataDir, Members members, RestoreNetwork network) throws IOException {
        this.members = members;
        this.files = new RestoreFiles(dataDir);
        this.fetched = Staging.in(dataDir).root().resolve("fetched");
        Files.createDirectories(files.directory());
        this.server = PeerServer.builder(members, network.bindHost(), new SharedPort(network.tls()), files)
                .build()
                .start();
        this.channels = new PeerChannels(members, network.tls());
    }

    /** Keeps what an interrupted restore has published, because others may have read it. */
    void publish(String name, Content content) throws IOException {
        Path file = files.directory().resolve(name);
        if (!Files.exists(file)) {
            Path fresh = file.resolveSibling(name + ".new");
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(fresh))) {
                content.writeTo(out);
            }
            SmallFile.sync(fresh);
            Files.move(fresh, file, StandardCopyOption.ATOMIC_MOVE);
            SmallFile.sync(files.directory());
            SmallFile.syncFolderOf(files.directory());
        }
    }

    void publishText(String name, String text) throws IOException {
        publish(name, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** Blocks until a node has published the file. The result is valid until the next call. */
    Path await(NodeId node, String name) throws IOException {
        if (node.equals(members.self())) {
            return files.directory().resolve(name);
        }
        for (int pauses = 1; ; pauses++) {
            try {
                return fetch(node, name);
            } catch (StatusRuntimeException e) {
                if (pauses % PAUSES_PER_LINE == 0) {
                    LOG.info(
                            "waiting for {} to restore its part file={} status={}",
                            node,
                            name,
                            e.getStatus().getCode());
                }
                Uninterruptibles.sleepUninterruptibly(Duration.ofMillis(PAUSE_MILLIS));
            }
        }
    }

    private Path fetch(NodeId node, String name) throws IOException {
        try (OutputStream out = Files.newOutputStream(fetched)) {
            var request = ReadRestoreFileRequest.newBuilder().setName(name);
            while (true) {
                ByteString data = channels.to(node)
                        .restoreStub(CALL_MILLIS)
                        .readRestoreFile(request.build())
                        .getData();
                if (data.isEmpty()) {
                    return fetched;
                }
                data.writeTo(out);
                request.setOffset(request.getOffset() + data.size());
            }
        }
    }

    @Override
    public void close() {
        channels.close();
        try {
            server.shutdownNow().awaitTermination();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
