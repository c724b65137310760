package io.sluice.node.app.log;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * gRPC logs a stack trace at each failed look-up of a name, and a node looks up the name of a missing peer several
 * times a second. This reports each name once a minute instead. Thread-safe.
 */
public final class UnknownHostFilter extends Filter<ILoggingEvent> {
    private static final Pattern UNKNOWN_HOST =
            Pattern.compile("Failed to resolve name.*?Unable to resolve host ([^\\s,]+)");
    private static final long PAUSE_MILLIS = 60_000;
    private static final int HOSTS_MAX = 100;

    private final Map<String, Long> reportedMillis = new HashMap<>();
    private final Consumer<String> report;

    /** @param report gets the name */
    public UnknownHostFilter(Consumer<String> report) {
        this.report = report;
    }

    @Override
    public FilterReply decide(ILoggingEvent event) {
        Matcher unknown = UNKNOWN_HOST.matcher(String.valueOf(event.getFormattedMessage()));
        if (!unknown.find()) {
            return FilterReply.NEUTRAL;
        }
        if (isDue(unknown.group(1), event.getTimeStamp())) {
            report.accept(unknown.group(1));
        }
        return FilterReply.DENY;
    }

    private synchronized boolean isDue(String host, long nowMillis) {
        reportedMillis.values().removeIf(millis -> Math.abs(nowMillis - millis) >= PAUSE_MILLIS);
        return reportedMillis.size() < HOSTS_MAX && reportedMillis.putIfAbsent(host, nowMillis) == null;
    }
}
