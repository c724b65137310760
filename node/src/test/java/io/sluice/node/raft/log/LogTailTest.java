package io.sluice.node.raft.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LogTailTest {
    private static final int OFFSET = 700;

    @Test
    void everyAlteredByteBeforeAWholeEntryIsDamage() throws IOException {
        for (int at = OFFSET; at < OFFSET + entry(5).length; at++) {
            byte[] file = file();
            file[at] ^= (byte) (1 << (at % Byte.SIZE));
            assertThat(LogTail.isAltered(file, OFFSET, 5)).as("byte %d", at).isTrue();
        }
    }

    @ParameterizedTest
    @CsvSource({"700, 1024", "1024, 1536", "1500, 8192", "700, 8192"})
    void sectorsThatWereNeverWrittenAreATornTail(int from, int to) throws IOException {
        byte[] file = file();
        Arrays.fill(file, from, to, (byte) 0);

        assertThat(LogTail.isAltered(file, OFFSET, 5)).isFalse();
    }

    private static byte[] file() throws IOException {
        return ByteBuffer.allocate(8_192)
                .position(OFFSET)
                .put(entry(5))
                .put(entry(6))
                .array();
    }

    private static byte[] entry(long index) throws IOException {
        LogEntryProto.Builder entry = LogEntryProto.newBuilder().setTerm(2).setIndex(index);
        entry.getStateMachineLogEntryBuilder().setLogData(ByteString.copyFromUtf8("x".repeat(2_000)));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        entry.build().writeDelimitedTo(out);
        CRC32C sum = new CRC32C();
        sum.update(out.toByteArray());
        return ByteBuffer.allocate(out.size() + Integer.BYTES)
                .put(out.toByteArray())
                .putInt((int) sum.getValue())
                .array();
    }
}
