package io.sluice.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/** Holds each thread that is about to log a line, at any level, until the trap is closed. */
final class ThreadTrap extends TurboFilter implements AutoCloseable {
    /** Before Ratis syncs its log. */
    static final String LOG_SYNC = "{}: flush {}";

    /** Before Ratis's candidate acts on the votes that it has got. */
    static final String ELECTION_RESULT = "{} {} round {}: result {}";

    /** When a replica has put a change of its voters in force. A leader has not sent it yet. */
    static final String NEW_VOTERS = "{}: set configuration {}";

    private final LoggerContext logging = (LoggerContext) LoggerFactory.getILoggerFactory();
    private final CountDownLatch caught = new CountDownLatch(1);
    private final CountDownLatch closed = new CountDownLatch(1);
    private final String line;
    private final Predicate<String> arguments;
    private volatile boolean fails;

    private ThreadTrap(String line, Predicate<String> arguments) {
        this.line = line;
        this.arguments = arguments;
    }

    static ThreadTrap at(String line) {
        return at(line, any -> true);
    }

    /** Catches a thread only if the text of the line's arguments passes a test. */
    static ThreadTrap at(String line, Predicate<String> arguments) {
        ThreadTrap trap = new ThreadTrap(line, arguments);
        trap.logging.addTurboFilter(trap);
        return trap;
    }

    void awaitThread() {
        assertThat(Uninterruptibles.awaitUninterruptibly(caught, Duration.ofMinutes(1)))
                .as("a thread has reached '%s'", line)
                .isTrue();
    }

    /** Has the caught threads throw when they go on. */
    void failThreads() {
        fails = true;
    }

    @Override
    public FilterReply decide(
            Marker marker, Logger logger, Level level, @Nullable String format, Object[] values, Throwable thrown) {
        if (line.equals(format) && arguments.test(Arrays.toString(values))) {
            caught.countDown();
            Uninterruptibles.awaitUninterruptibly(closed);
            if (fails) {
                throw new IllegalStateException("a planted failure");
            }
        }
        return FilterReply.NEUTRAL;
    }

    @Override
    public void close() {
        logging.getTurboFilterList().remove(this);
        closed.countDown();
    }
}
