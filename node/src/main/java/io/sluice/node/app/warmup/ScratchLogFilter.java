package io.sluice.node.app.warmup;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import io.sluice.node.app.config.LoggingSettings;
import io.sluice.node.raft.api.ContextThreads;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import org.slf4j.LoggerFactory;
import org.slf4j.MDC;

/**
 * Keeps the scratch cluster out of the log, which it shares with the real node. Its own threads are marked. On threads
 * that libraries share, its lines are known by its name, which all its nodes, keys and resources bear. That name is
 * random, so no caller can use it to hide from the audit log.
 */
final class ScratchLogFilter extends Filter<ILoggingEvent> {
    private static final String MARK = "scratch";

    private final String name;

    ScratchLogFilter(String name) {
        this.name = name;
    }

    /** Hides the cluster until the filter is stopped, unless the log is for debugging. */
    void install(LoggingSettings settings) {
        start();
        if (settings.level().compareTo(LoggingSettings.Level.INFO) >= 0) {
            ((LoggerContext) LoggerFactory.getILoggerFactory())
                    .getLoggerList()
                    .forEach(logger ->
                            logger.iteratorForAppenders().forEachRemaining(appender -> appender.addFilter(this)));
        }
    }

    /** Makes marked threads. */
    static ThreadFactory hiddenThreads(String threadName) {
        try (MDC.MDCCloseable unused = MDC.putCloseable(MARK, "true")) {
            return new ContextThreads(threadName);
        }
    }

    @Override
    public FilterReply decide(ILoggingEvent event) {
        boolean scratch = event.getMDCPropertyMap().containsKey(MARK)
                || event.getThreadName().contains(name)
                || String.valueOf(event.getFormattedMessage()).contains(name)
                || Objects.requireNonNullElse(event.getKeyValuePairs(), List.of())
                        .toString()
                        .contains(name);
        boolean aboutIt = event.getLoggerName().equals(WarmUp.class.getName());
        return scratch && !aboutIt && isStarted() ? FilterReply.DENY : FilterReply.NEUTRAL;
    }
}
