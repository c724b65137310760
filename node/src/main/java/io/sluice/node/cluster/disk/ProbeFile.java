package io.sluice.node.cluster.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file of one block that is only written to be timed. Unlike the syncs of a log, that is the same work on every node,
 * whether it is busy or idle. It loses its name when it is opened, so nothing is left behind. For one thread only.
 */
final class ProbeFile {
    private static final Logger LOG = LoggerFactory.getLogger(ProbeFile.class);
    private static final int BLOCK_BYTES = 4096;

    private final Path file;
    private @Nullable FileChannel channel;

    ProbeFile(Path file) {
        this.file = file;
    }

    /** Writes and syncs the block. A failure is not reported: no data depends on it, and the logs meet it too. */
    void sync() {
        LOG.trace("syncing the probe file={}", file);
        try {
            if (channel == null) {
                channel = FileChannel.open(
                        file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
            }
            channel.write(ByteBuffer.allocate(BLOCK_BYTES), 0);
            channel.force(false);
        } catch (IOException e) {
            LOG.debug("cannot sync the probe file={}: {}", file, e.toString());
        }
    }

    void close() {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException e) {
            LOG.debug("cannot close the probe file={}: {}", file, e.toString());
        }
    }
}
