package io.sluice.node.raft.log;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.ratis.server.RaftServer;

/**
 * Keeps the thread that writes the log from waiting while a purge frees disk space, which takes tens of milliseconds
 * for each file where the file system discards blocks. That thread deletes the files, but they are held open meanwhile:
 * their space is freed when another thread closes them.
 */
public final class LogPurge {
    /** Further files of one purge are freed by the log's thread. */
    static final int OPEN_FILES_MAX = 32;

    private LogPurge() {}

    /** Purges the segments in a directory that a flush has made unnecessary. */
    public static void afterFlush(RaftServer.Division division, Path log, LogRetention retention, long flushedIndex)
            throws IOException {
        List<LogRetention.Segment> closed = LogRetention.segments(log);
        retention
                .lastPurgeable(closed, flushedIndex, Follower.of(division.getInfo()), LogIndex.keptEntriesMax(division))
                .ifPresent(last -> {
                    // Ratis logs failures itself.
                    var unused = run(
                            closed.stream()
                                    .filter(segment -> segment.last() <= last)
                                    .toList(),
                            () -> division.getRaftLog().purge(last));
                });
    }

    /** Runs a purge that deletes these segments. Completes as the purge does, once their space is free. */
    static CompletableFuture<?> run(List<LogRetention.Segment> segments, Supplier<CompletableFuture<?>> purge) {
        List<FileChannel> held = new ArrayList<>();
        try {
            for (LogRetention.Segment segment : segments.subList(0, Math.min(segments.size(), OPEN_FILES_MAX))) {
                held.add(FileChannel.open(segment.path()));
            }
        } catch (IOException e) {
            // An earlier purge deleted it, or descriptors are short. The purge works all the same.
        }
        return purge.get().whenCompleteAsync((done, thrown) -> held.forEach(LogPurge::close), LogPurge::start);
    }

    private static void start(Runnable work) {
        Thread thread = new Thread(work, "log-purge");
        thread.setDaemon(true);
        thread.start();
    }

    private static void close(FileChannel file) {
        try {
            file.close();
        } catch (IOException e) {
            // Nothing was written through it.
        }
    }
}
