package io.sluice.node.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
final class LogPurgeTest {
    @TempDir
    private Path log;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void holdsABoundedNumberOfFilesUntilThePurgeEnds(boolean succeeds) throws IOException {
        List<LogRetention.Segment> segments = new ArrayList<>();
        for (int i = 0; i < 2 * LogPurge.OPEN_FILES_MAX; i++) {
            segments.add(new LogRetention.Segment(Files.createFile(log.resolve("log_" + i + "-" + i)), i, i, 0));
        }
        CompletableFuture<Long> purge = new CompletableFuture<>();

        CompletableFuture<?> freed = LogPurge.run(segments, () -> purge);
        assertThat(openFiles()).isEqualTo(LogPurge.OPEN_FILES_MAX);

        if (succeeds) {
            purge.complete(1L);
        } else {
            purge.completeExceptionally(new IOException("the log is closed"));
        }
        assertThat(freed.handle((done, thrown) -> thrown == null).join()).isEqualTo(succeeds);
        assertThat(openFiles()).isZero();
    }

    private long openFiles() throws IOException {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            return descriptors.filter(this::isOfTheLog).count();
        }
    }

    private boolean isOfTheLog(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).startsWith(log.toRealPath());
        } catch (IOException closedMeanwhile) {
            return false;
        }
    }
}
