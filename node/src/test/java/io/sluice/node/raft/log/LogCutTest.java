package io.sluice.node.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.storage.file.StoreFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LogCutTest {
    @TempDir
    private Path log;

    @Test
    void aLongOpenFileLosesItsFrontAndItsIncompleteTail() throws IOException {
        Files.write(write("log_inprogress_5", 5, 20_000), new byte[] {9, 8}, StandardOpenOption.APPEND);

        LogCut.before(log, 18_000);

        assertThat(names()).containsExactly("log_inprogress_18000");
        assertHolds(18_000, 20_000);
    }

    @Test
    void aLongClosedFileLosesItsFront() throws IOException {
        write("log_0-19999", 0, 19_999);
        write("log_inprogress_20000", 20_000, 20_010);

        LogCut.before(log, 19_999);

        assertThat(names()).containsExactlyInAnyOrder("log_19999-19999", "log_inprogress_20000");
        assertHolds(19_999, 20_010);
    }

    @Test
    void aShortFileIsNotCopied() throws IOException {
        write("log_inprogress_0", 0, 5_000);

        LogCut.before(log, 4_999);

        assertThat(names()).containsExactly("log_inprogress_0");
    }

    @Test
    void aFileThatEndsBeforeTheCutStays() throws IOException {
        write("log_0-9999", 0, 9_999);

        LogCut.before(log, 10_000);

        assertThat(names()).containsExactly("log_0-9999");
    }

    @Test
    void aCutThatACrashInterruptedIsFinished() throws IOException {
        write("log_inprogress_0", 0, 100);
        write("log_inprogress_90", 90, 100);

        LogCut.finish(log, 89);
        assertThat(names()).as("the rows lack an entry of the copy").hasSize(2);
        LogCut.finish(log, 90);

        assertHolds(90, 100);
    }

    @Test
    void filesThatFollowEachOtherAreNoInterruptedCut() throws IOException {
        write("log_0-89", 0, 89);
        write("log_inprogress_90", 90, 100);

        LogCut.finish(log, 100);

        assertHolds(0, 100);
    }

    private Path write(String name, long first, long last) throws IOException {
        Path file = log.resolve(name);
        try (var out = new SegmentedRaftLogOutputStream(
                file.toFile(), false, 8 << 20, 0, ByteBuffer.allocateDirect(1 << 20))) {
            for (long index = first; index <= last; index++) {
                out.write(LogEntryProto.newBuilder().setTerm(1).setIndex(index).build());
            }
        }
        return file;
    }

    private List<String> names() throws IOException {
        return StoreFiles.list(log).stream()
                .map(file -> file.getFileName().toString())
                .toList();
    }

    private void assertHolds(long first, long last) throws IOException {
        List<Long> indexes = new ArrayList<>();
        assertThat(new StoredLog(log).read(false, entry -> indexes.add(entry.index())))
                .isTrue();
        assertThat(indexes)
                .isEqualTo(LongStream.rangeClosed(first, last).boxed().toList());
    }
}
