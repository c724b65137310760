package io.sluice.node.app.log;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.node.app.log.LogBuffer.Kind;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class LogBufferTest {
    private final StalledOutput out = new StalledOutput();
    private final AtomicLong nanos = new AtomicLong();
    private final LogBuffer buffer = LogBuffer.writingTo(out, nanos::get);
    private final MeterRegistry meters = new SimpleMeterRegistry();

    @AfterEach
    void close() {
        out.resume();
        buffer.close();
    }

    @Test
    void eachKindFillsItsOwnRoomAndDropsTheLineBeyondIt() {
        buffer.bindTo(meters);

        buffer.add(Kind.ORDINARY, line("o".repeat(LogBuffer.BYTES_MAX - 1)));
        buffer.add(Kind.ORDINARY, line(""));
        buffer.add(Kind.ORDINARY, line(""));
        buffer.add(Kind.AUDIT, line("a".repeat(LogBuffer.BYTES_MAX - 1)));
        assertThat(List.of(dropped("ordinary"), dropped("audit"))).containsExactly(2.0, 0.0);

        buffer.add(Kind.AUDIT, line(""));
        assertThat(dropped("audit")).isEqualTo(1);
    }

    @Test
    void aReaderThatIsBackGetsTheBufferedLinesInOrderAndFreesTheirRoom() {
        buffer.add(Kind.AUDIT, line("first"));
        buffer.add(Kind.ORDINARY, line("x".repeat(LogBuffer.BYTES_MAX - 1)));
        buffer.add(Kind.AUDIT, line("last"));

        out.resume();
        await().until(() -> out.lines().size() == 3);
        buffer.add(Kind.ORDINARY, line("later"));

        await().until(() -> out.lines().size() == 4);
        assertThat(out.lines()).startsWith("first").endsWith("last", "later");
    }

    @Test
    void aLineThatTheOutputRefusesIsWrittenWhenItHasRoomAgain() {
        out.resume();
        AtomicInteger writes = new AtomicInteger();
        OutputStream fullAtFirst = new FilterOutputStream(out) {
            @Override
            public void write(byte[] bytes) throws IOException {
                if (writes.incrementAndGet() == 1) {
                    throw new IOException("No space left on device");
                }
                super.write(bytes);
            }
        };
        try (LogBuffer refused = LogBuffer.writingTo(fullAtFirst)) {
            refused.add(Kind.AUDIT, line("kept"));

            await().untilAsserted(() -> assertThat(out.lines()).containsExactly("kept"));
        }
    }

    @Test
    void theOutputHasStalledWhileALineHasWaitedTooLong() {
        buffer.add(Kind.ORDINARY, line("waits"));
        nanos.set(LogBuffer.STALL.toNanos() - 1);
        assertThat(buffer.isStalled()).isFalse();

        nanos.incrementAndGet();
        assertThat(buffer.isStalled()).isTrue();

        out.resume();
        await().until(() -> !buffer.isStalled());
    }

    @Test
    void theOutputHasStalledLongBeforeAnAuditLineFindsNoRoom() {
        buffer.add(Kind.AUDIT, line("a".repeat(LogBuffer.BYTES_MAX / 2 - 1)));
        assertThat(buffer.isStalled()).isFalse();

        buffer.add(Kind.AUDIT, line(""));
        assertThat(buffer.isStalled()).isTrue();
    }

    @Test
    void theLastLineFollowsTheBufferedOnes() {
        buffer.add(Kind.ORDINARY, line("buffered"));
        out.resume();

        buffer.printLast(new PrintStream(out, true, UTF_8), "last");

        await().untilAsserted(() -> assertThat(out.lines()).containsExactly("buffered", "last"));
    }

    @Test
    void theEndOfTheProcessDoesNotWaitForAStalledReader() {
        buffer.add(Kind.ORDINARY, line("buffered"));

        buffer.printLast(new PrintStream(out, true, UTF_8), "last");

        assertThat(out.lines()).isEmpty();
    }

    private double dropped(String kind) {
        return meters.get("sluice.log.dropped.lines")
                .tag("kind", kind)
                .functionCounter()
                .count();
    }

    private static byte[] line(String text) {
        return (text + "\n").getBytes(UTF_8);
    }
}
