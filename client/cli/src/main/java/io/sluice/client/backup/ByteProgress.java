package io.sluice.client.backup;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Counts bytes, and says every few seconds how many there are. */
final class ByteProgress {
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final Consumer<String> out;
    private final String suffix;
    private long bytes;
    private long saidNanos = System.nanoTime();

    ByteProgress(Consumer<String> out, String suffix) {
        this.out = out;
        this.suffix = suffix;
    }

    void add(long more) {
        bytes += more;
        if (System.nanoTime() - saidNanos > PAUSE_NANOS) {
            saidNanos = System.nanoTime();
            out.accept((bytes >> 20) + " MiB " + suffix);
        }
    }

    long bytes() {
        return bytes;
    }
}
