package io.sluice.client.cli.support;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import jdk.nio.Channels;
import org.jspecify.annotations.Nullable;

/**
 * The output of the process. A write that succeeds proves little: a pipe takes text that its reader never reads, and a
 * file takes text that a power failure loses. This class can wait for both. Every failure, also of a wait, stays and
 * shows in {@link #checkError}.
 */
public final class StandardOutput extends PrintWriter {
    private static final int TYPE_BITS = 0170000;
    private static final int PIPE = 0010000;
    private static final int REGULAR_FILE = 0100000;

    /** A reader that keeps up needs microseconds, so the first looks at a pipe follow each other closely. */
    private static final int QUICK_LOOKS = 200;

    private static final long QUICK_PAUSE_NANOS = 10_000;
    private static final long PAUSE_MILLIS = 10;

    private final Descriptor descriptor;
    private final int type;
    private @Nullable Selector hangUp;

    /** The system drops what a failed sync could not store, so a later sync proves nothing. */
    private boolean syncFailed;

    private StandardOutput(Descriptor descriptor, int type) {
        super(descriptor, true, StandardCharsets.UTF_8);
        this.descriptor = descriptor;
        this.type = type;
    }

    public static StandardOutput ofProcess() {
        return of(FileDescriptor.out, Path.of("/dev/stdout"));
    }

    /** {@code path} names what {@code open} writes to. */
    public static StandardOutput of(FileDescriptor open, Path path) {
        return new StandardOutput(new Descriptor(open), typeOf(path));
    }

    private static int typeOf(Path path) {
        try {
            return (Integer) Files.getAttribute(path, "unix:mode") & TYPE_BITS;
        } catch (IOException | UnsupportedOperationException unknown) {
            return 0;
        }
    }

    Optional<String> failure() {
        return Optional.ofNullable(descriptor.failure);
    }

    /** For a pipe, waits until its reader has read all that was written, or has gone. For one thread at a time. */
    void awaitReader() throws InterruptedException {
        try {
            for (long look = 0; type == PIPE && !checkError() && descriptor.hasUnread(); look++) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                if (look < QUICK_LOOKS) {
                    LockSupport.parkNanos(QUICK_PAUSE_NANOS);
                } else if (hangUp().select(key -> {}, PAUSE_MILLIS) > 0 && descriptor.hasUnread()) {
                    throw new IOException("its reader has ended");
                }
            }
        } catch (IOException e) {
            fail(e);
        }
    }

    /** For a file, waits until what was written is on the disk. False if this or an earlier sync has failed. */
    synchronized boolean sync() {
        try {
            if (type == REGULAR_FILE) {
                descriptor.open.sync();
            }
        } catch (IOException e) {
            syncFailed = true;
            fail(e);
        }
        return !syncFailed;
    }

    private void fail(IOException cause) {
        descriptor.failure = cause.getMessage();
        setError();
    }

    /** The writing end of a pipe is never readable, so a selector reports it only when the last reader has gone. */
    private Selector hangUp() throws IOException {
        if (hangUp == null) {
            Selector selector = Selector.open();
            channel().configureBlocking(false).register(selector, SelectionKey.OP_READ);
            // Writes must block again, and a registered channel refuses that. Another one for the descriptor does it.
            channel().configureBlocking(false).configureBlocking(true);
            hangUp = selector;
        }
        return hangUp;
    }

    private SelectableChannel channel() {
        return Channels.readWriteSelectableChannel(descriptor.open, new Channels.SelectableChannelCloser() {
            @Override
            public void implCloseChannel(SelectableChannel channel) {}

            @Override
            public void implReleaseChannel(SelectableChannel channel) {}
        });
    }

    /** Keeps the cause of a failed write, which a {@link PrintWriter} forgets. */
    private static final class Descriptor extends OutputStream {
        private final FileDescriptor open;
        private final FileOutputStream writes;
        private final FileInputStream unread;
        private volatile @Nullable String failure;

        Descriptor(FileDescriptor open) {
            this.open = open;
            this.writes = new FileOutputStream(open);
            this.unread = new FileInputStream(open);
        }

        /** Linux tells how much a pipe holds at its writing end too. */
        boolean hasUnread() throws IOException {
            return unread.available() > 0;
        }

        @Override
        public void write(int one) throws IOException {
            write(new byte[] {(byte) one}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            try {
                writes.write(bytes, offset, length);
            } catch (IOException e) {
                failure = e.getMessage();
                throw e;
            }
        }
    }
}
