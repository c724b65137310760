package org.apache.ratis.server.raftlog.segmented;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.SizeInBytes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Holds the replacement to the class in the jar of the Ratis release in use. */
final class BufferedWriteChannelTest {
    private static final int ENTRY_BYTES_MAX = 1 << 18;

    @TempDir
    private Path dir;

    @Test
    void ratisReadsEachFlushedEntryAndTheClosedFileEqualsThatOfTheOriginal() throws Exception {
        File replaced = writeLog("replaced", SegmentedRaftLogOutputStream.class);
        try (URLClassLoader ratis = new RatisFirst()) {
            assertThat(location(ratis.loadClass(BufferedWriteChannel.class.getName())))
                    .isNotEqualTo(location(BufferedWriteChannel.class));
            File original = writeLog("original", ratis.loadClass(SegmentedRaftLogOutputStream.class.getName()));

            assertThat(replaced).hasSameBinaryContentAs(original);
        }
    }

    /** Begins a file twice, as after a crash before its first entry, and then continues it as after restarts. */
    private File writeLog(String name, Class<?> stream) throws Exception {
        File file = dir.resolve(name).toFile();
        ByteBuffer memory = ByteBuffer.allocateDirect(ENTRY_BYTES_MAX + 65_536);
        Random random = new Random(3);
        List<LogEntryProto> written = new ArrayList<>();
        for (int opened = 0; opened < 5; opened++) {
            boolean append = opened > 1;
            if (!append) {
                written.clear();
            }
            try (Closeable out = (Closeable)
                    stream.getConstructor(File.class, boolean.class, long.class, long.class, ByteBuffer.class)
                            .newInstance(file, append, 8L << 20, 128L << 10, memory)) {
                for (int i = 0; i < 40; i++) {
                    written.add(entry(written.size(), random));
                    stream.getMethod("write", LogEntryProto.class).invoke(out, written.get(written.size() - 1));
                    if (random.nextInt(4) == 0) {
                        stream.getMethod("flush").invoke(out);
                        assertThat(read(file)).isEqualTo(written);
                    }
                }
            }
            assertThat(memory.position()).isZero();
        }
        return file;
    }

    private static LogEntryProto entry(long index, Random random) {
        byte[] data = new byte[random.nextInt(ENTRY_BYTES_MAX >> random.nextInt(12))];
        random.nextBytes(data);
        return LogEntryProto.newBuilder()
                .setTerm(1)
                .setIndex(index)
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(data)))
                .build();
    }

    private static List<LogEntryProto> read(File file) throws IOException {
        List<LogEntryProto> entries = new ArrayList<>();
        LogSegment.readSegmentFile(
                file,
                LogSegmentStartEnd.valueOf(0),
                SizeInBytes.valueOf("4MB"),
                CorruptionPolicy.EXCEPTION,
                null,
                entries::add);
        return entries;
    }

    private static URL location(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation();
    }

    /** Loads this package from Ratis's jar alone. */
    private static final class RatisFirst extends URLClassLoader {
        RatisFirst() {
            super(new URL[] {location(LogSegment.class)}, LogSegment.class.getClassLoader());
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (!name.startsWith(LogSegment.class.getPackageName())) {
                return super.loadClass(name, resolve);
            }
            Class<?> known = findLoadedClass(name);
            return known != null ? known : findClass(name);
        }
    }
}
