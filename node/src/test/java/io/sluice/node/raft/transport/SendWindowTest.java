package io.sluice.node.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.raft.transport.SendWindow.Turn;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tablets share a simulated line, which queues all that it is given. */
final class SendWindowTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long MILLISECOND = TimeUnit.MILLISECONDS.toNanos(1);

    private final Deque<Append> line = new ArrayDeque<>();
    private long nowNanos;
    private final SendWindow window = new SendWindow(() -> nowNanos);
    private long bytesPerSecond = 1_000_000_000;
    private long roundTripNanos = MILLISECOND;
    private long lineFreeNanos;

    private record Append(Tablet tablet, Turn turn, long bytes, long askedNanos, long answeredNanos) {}

    @ParameterizedTest
    @CsvSource({
        "125000, 2, 100",
        "125000, 2, 250000",
        "1250000, 1, 100",
        "1250000, 30, 250000",
        "1250000, 300, 10000",
        "1250000, 1, 3000000",
        "12500000, 300, 10000",
        "100000000, 30, 250000",
        "1000000000, 1, 1000"
    })
    void backlogsFillTheLineEvenlyAndASmallCommitPassesThem(long speed, long roundTripMillis, long entryBytes) {
        bytesPerSecond = speed;
        roundTripNanos = roundTripMillis * MILLISECOND;
        window.connected(2 * roundTripNanos);
        List<Tablet> backlogs = backlogs(12, entryBytes);
        Tablet small = new Tablet(100, false);
        small.send();

        run(120 * SECOND);

        long append = Math.max(entryBytes, SendWindow.WINDOW_BYTES_MIN / 2);
        var sent = backlogs.stream().mapToLong(each -> each.answeredBytes).summaryStatistics();
        assertThat(sent.getSum()).isGreaterThan(speed * 120 * 9 / 10);
        assertThat(sent.getMin()).isGreaterThan(sent.getMax() * 9 / 10 - 2 * append);
        assertThat(small.longestNanos)
                .isLessThan(4 * roundTripNanos + 3 * SendWindow.QUEUE_NANOS + 3 * append * SECOND / speed);
    }

    @Test
    void theWindowShrinksWhenTheLineNarrows() {
        Tablet backlog = backlogs(3, 1_000).get(0);
        run(SECOND);
        assertThat(backlog.sender.appendBytesMax()).isEqualTo(SendWindow.WINDOW_BYTES_MAX / 2);

        bytesPerSecond = 1_000_000;
        run(60 * SECOND);

        assertThat(line.stream().mapToLong(Append::bytes).sum()).isLessThan(bytesPerSecond / 2);
    }

    @Test
    void aWindowThatIsNotUsedShrinks() {
        Tablet backlog = backlogs(1, 1_000).get(0);
        run(SECOND);
        backlog.goesOn = false;
        run(10 * SECOND);

        new Tablet(100, false).send();

        assertThat(backlog.sender.appendBytesMax()).isEqualTo(SendWindow.WINDOW_BYTES_MIN / 2);
    }

    @Test
    void aReplicaThatAnswersNothingLeavesRoomForOthers() {
        Tablet silent = new Tablet(1 << 20, true);
        silent.isAnswered = false;
        silent.send();
        Tablet other = backlogs(1, 1 << 20).get(0);

        run(SECOND);

        assertThat(silent.sentBytes).isBetween(SendWindow.SENDER_BYTES_MAX, SendWindow.SENDER_BYTES_MAX * 3 / 2);
        assertThat(other.answeredBytes).isGreaterThan(bytesPerSecond / 2);
    }

    @Test
    void allTabletsTogetherHaveOneBoundOnUnansweredBytes() {
        List<Tablet> tablets = backlogs(40, 1 << 20);
        tablets.forEach(each -> each.isAnswered = false);

        run(SECOND);

        assertThat(tablets.stream().mapToLong(each -> each.sentBytes).sum())
                .isBetween(SendWindow.UNANSWERED_BYTES_MAX, SendWindow.UNANSWERED_BYTES_MAX + (4 << 20));
    }

    @Test
    void aTurnThatIsNotUsedPassesOnOnce() {
        List<Turn> admitted = new ArrayList<>();
        Turn first = window.newSender().takeTurn(1 << 20, admitted::add).orElseThrow();
        assertThat(window.newSender().takeTurn(1 << 20, admitted::add)).isEmpty();
        assertThat(window.newSender().takeTurn(1 << 20, admitted::add)).isEmpty();

        first.end();
        first.end();

        assertThat(admitted).hasSize(1);
    }

    private List<Tablet> backlogs(int count, long entryBytes) {
        List<Tablet> tablets =
                Stream.generate(() -> new Tablet(entryBytes, true)).limit(count).toList();
        tablets.forEach(Tablet::send);
        return tablets;
    }

    private void run(long nanos) {
        long end = nowNanos + nanos;
        while (!line.isEmpty() && line.getFirst().answeredNanos <= end) {
            Append append = line.removeFirst();
            nowNanos = append.answeredNanos;
            append.turn.arrived();
            append.tablet.arrived(append);
        }
        nowNanos = end;
    }

    /** With a backlog it sends all that it may, and otherwise one entry after the other. */
    private final class Tablet {
        final SendWindow.Sender sender = window.newSender();
        final long entryBytes;
        final boolean hasBacklog;
        boolean goesOn = true;
        boolean isAnswered = true;
        long sentBytes;
        long answeredBytes;
        long longestNanos;

        Tablet(long entryBytes, boolean hasBacklog) {
            this.entryBytes = entryBytes;
            this.hasBacklog = hasBacklog;
        }

        void send() {
            long bytes = entryBytes * (hasBacklog ? Math.max(1, sender.appendBytesMax() / entryBytes) : 1);
            long asked = nowNanos;
            sender.takeTurn(bytes, turn -> transmit(turn, bytes, asked))
                    .ifPresent(turn -> transmit(turn, bytes, asked));
        }

        void transmit(Turn turn, long bytes, long askedNanos) {
            sentBytes += bytes;
            lineFreeNanos = Math.max(lineFreeNanos, nowNanos) + bytes * SECOND / bytesPerSecond;
            line.addLast(new Append(this, turn, bytes, askedNanos, lineFreeNanos + roundTripNanos));
            if (hasBacklog && goesOn) {
                send();
            }
        }

        void arrived(Append append) {
            if (isAnswered) {
                answeredBytes += append.bytes;
                longestNanos = Math.max(longestNanos, nowNanos - append.askedNanos);
                append.turn.end();
                if (!hasBacklog) {
                    send();
                }
            }
        }
    }
}
