package io.sluice.node.app.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.concurrent.TimeUnit;
import org.slf4j.event.KeyValuePair;

/**
 * Anybody can cause a refusal, so the audit log takes only so many a minute. The next one that it takes says how many
 * were left out. Administrative calls always pass.
 */
public final class RefusalRateLimit extends Filter<ILoggingEvent> {
    static final int PER_MINUTE_MAX = 600;

    private long minute;
    private long refusals;

    @Override
    public synchronized FilterReply decide(ILoggingEvent event) {
        if (!event.getLevel().equals(Level.WARN)) {
            return FilterReply.NEUTRAL;
        }
        long now = TimeUnit.MILLISECONDS.toMinutes(event.getTimeStamp());
        if (now != minute) {
            if (refusals > PER_MINUTE_MAX && event instanceof LoggingEvent first) {
                first.addKeyValuePair(new KeyValuePair("omittedBefore", refusals - PER_MINUTE_MAX));
            }
            minute = now;
            refusals = 0;
        }
        return ++refusals > PER_MINUTE_MAX ? FilterReply.DENY : FilterReply.NEUTRAL;
    }
}
