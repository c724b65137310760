package io.sluice.node.app;

import io.sluice.node.model.NodeId;
import io.sluice.node.storage.file.SmallFile;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data directory. Only one process may use it at a time ({@code node.lock} is locked and holds the process id), and
 * it belongs to one node permanently ({@code node.id}).
 */
final class DataDir implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DataDir.class);

    private final Path path;
    private final FileChannel lockFile;

    private DataDir(Path path, FileChannel lockFile) {
        this.path = path;
        this.lockFile = lockFile;
    }

    /** Creates the directory if needed, locks it, and checks that it belongs to this node. */
    static DataDir open(Path path, NodeId owner) throws StartException {
        try {
            Files.createDirectories(path);
            closeToOthers(path);
            FileChannel lockFile = lock(path.resolve("node.lock"));
            try {
                claim(path, owner);
            } catch (IOException | StartException refused) {
                lockFile.close();
                throw refused;
            }
            return new DataDir(path, lockFile);
        } catch (IOException unusable) {
            throw new StartException(
                    ExitCode.DATA_DIR, "cannot use data directory " + path + ": " + unusable, unusable);
        }
    }

    Path path() {
        return path;
    }

    /** Releases the lock but keeps the file: if it were deleted, two processes could lock two different files. */
    @Override
    public void close() throws IOException {
        lockFile.close();
    }

    /** The directory holds messages and secrets. One that is already closed to all but a group stays so. */
    private static void closeToOthers(Path path) {
        try {
            Set<PosixFilePermission> permissions = new HashSet<>(Files.getPosixFilePermissions(path));
            boolean openToAll = permissions.contains(PosixFilePermission.OTHERS_EXECUTE);
            if (openToAll && permissions.retainAll(PosixFilePermissions.fromString("rwx------"))) {
                Files.setPosixFilePermissions(path, permissions);
            }
        } catch (IOException | UnsupportedOperationException refused) {
            LOG.warn("cannot close the data directory to other users path={} reason={}", path, refused.toString());
        }
    }

    private static FileChannel lock(Path file) throws IOException, StartException {
        FileChannel channel =
                FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
        if (tryLock(channel) == null) {
            channel.close();
            throw new StartException(
                    ExitCode.DATA_DIR,
                    "data directory " + file.getParent() + " is in use by process "
                            + Files.readString(file).strip(),
                    null);
        }
        try {
            channel.truncate(0);
            channel.write(StandardCharsets.UTF_8.encode(ProcessHandle.current().pid() + "\n"));
        } catch (IOException full) {
            // The disk may be full. The id is only informative, and a failed start would not be retried.
            LOG.warn("cannot write the process id to the lock file file={} reason={}", file, full.getMessage());
        }
        return channel;
    }

    private static @Nullable FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException heldInThisProcess) {
            return null;
        }
    }

    private static void claim(Path path, NodeId owner) throws IOException, StartException {
        Path file = path.resolve("node.id");
        // An empty file names no owner; identity.properties still keeps other nodes out.
        if (!Files.exists(file) || Files.readString(file).isBlank()) {
            SmallFile.write(file, owner + "\n");
        }
        String found = Files.readString(file).strip();
        if (!found.equals(owner.value())) {
            throw new StartException(
                    ExitCode.DATA_DIR,
                    "data directory " + path + " belongs to node " + found + ", but nodeId is " + owner
                            + ": correct nodeId or dataDir",
                    null);
        }
    }
}
