package io.sluice.cluster.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** An ext4 file system in a file, which can lose power, fail and stall. Needs root. */
public final class FaultyDisk implements AutoCloseable {
    /** EXT4_IOC_SHUTDOWN with EXT4_GOING_FLAGS_NOLOGFLUSH. */
    private static final String SHUTDOWN = "import fcntl, os, struct, sys;"
            + " fcntl.ioctl(os.open(sys.argv[1], os.O_RDONLY), 0x8004587D, struct.pack('I', 2))";

    private final String directory;
    private final String image;

    public FaultyDisk(Path directory, int megabytes) throws IOException {
        this.directory = Files.createDirectories(directory).toAbsolutePath().toString();
        this.image = this.directory + ".img";
        Commands.run("mkfs.ext4", "-q", "-F", "-m0", image, megabytes + "M");
        mount();
    }

    public Path directory() {
        requireMounted();
        return Path.of(directory);
    }

    /** Drops all that is not synced; every further operation fails with an I/O error until {@link #remount}. */
    public void fail() {
        requireMounted();
        Commands.run("python3", "-c", SHUTDOWN, directory);
    }

    public void remount() {
        Commands.run("umount", directory);
        mount();
    }

    /** Blocks all writes for as long as something runs. */
    public void whileStalled(Runnable during) {
        requireMounted();
        Commands.run("fsfreeze", "--freeze", directory);
        try {
            during.run();
        } finally {
            Commands.run("fsfreeze", "--unfreeze", directory);
        }
    }

    /** After a failed mount, a fault would hit the machine's own file system, which then holds the directory. */
    private void requireMounted() {
        Commands.run("mountpoint", directory);
    }

    private void mount() {
        Commands.run("mount", "-o", "loop", image, directory);
    }

    @Override
    public void close() throws IOException {
        Commands.attempt("umount", "-l", directory);
        Files.deleteIfExists(Path.of(image));
    }
}
