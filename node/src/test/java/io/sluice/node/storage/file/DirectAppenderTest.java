package io.sluice.node.storage.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DirectAppenderTest {
    private static final int BLOCK = DirectAppender.BLOCK_BYTES;

    private final ByteBuffer memory = ByteBuffer.allocateDirect(6 * BLOCK);

    @TempDir
    private Path dir;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void afterEachFlushTheFileHasWhatWasAppendedAndThenZeros(boolean direct) throws IOException {
        Random random = new Random(7);
        Path file = dir.resolve("file");
        ByteArrayOutputStream expected = new ByteArrayOutputStream();
        for (int opened = 0; opened < 20; opened++) {
            try (DirectAppender out = direct
                    ? DirectAppender.open(file, expected.size(), memory)
                    : DirectAppender.open(file, expected.size(), memory, StandardOpenOption.WRITE)) {
                for (int flushes = 0; flushes < 8; flushes++) {
                    for (int writes = random.nextInt(3); writes > 0; writes--) {
                        expected.write(write(out, random));
                    }
                    out.flush(random.nextInt(3) * 4 * BLOCK);

                    byte[] found = Files.readAllBytes(file);
                    assertThat(out.offset()).isEqualTo(expected.size()).isLessThanOrEqualTo(found.length);
                    assertThat(Arrays.mismatch(found, Arrays.copyOf(expected.toByteArray(), found.length)))
                            .isEqualTo(-1);
                }
                if (random.nextBoolean()) {
                    out.trim();
                    assertThat(Files.size(file)).isEqualTo(expected.size());
                }
            }
        }
        assertThat(memory.position()).isZero();
    }

    @Test
    void onlySmallWritesPreallocate() throws IOException {
        Path file = dir.resolve("file");
        try (DirectAppender out = DirectAppender.open(file, 0, memory)) {
            out.append(ByteBuffer.allocate(2 * BLOCK));
            out.flush(2 * BLOCK);
            assertThat(Files.size(file)).isEqualTo(2 * BLOCK);
            for (int i = 0; i < 3; i++) {
                out.append(ByteBuffer.allocate(BLOCK));
                out.flush(2 * BLOCK);
                assertThat(Files.size(file)).isEqualTo(5 * BLOCK);
            }
        }
    }

    @Test
    void refusesWhatCannotFitAndAnOffsetWithoutItsBytes() throws IOException {
        Path file = dir.resolve("file");
        try (DirectAppender out = DirectAppender.open(file, 0, memory)) {
            assertThatThrownBy(() -> out.reserve(7 * BLOCK)).hasMessageContaining("do not fit");
        }
        assertThatThrownBy(() -> DirectAppender.open(file, 10, memory)).hasMessage("cannot append at byte 10 of 0");
    }

    /** Some writes end at a block's end, and some exceed the buffer. */
    private static byte[] write(DirectAppender out, Random random) throws IOException {
        int rest = BLOCK - (int) (out.offset() % BLOCK);
        byte[] bytes = new byte[random.nextInt(4) == 0 ? rest : random.nextInt(1 << random.nextInt(17))];
        random.nextBytes(bytes);
        if (bytes.length <= 4 * BLOCK && random.nextBoolean()) {
            out.reserve(bytes.length).put(bytes);
        } else {
            out.append(ByteBuffer.wrap(bytes));
        }
        return bytes;
    }
}
