package io.sluice.node.app.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.spi.FilterReply;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.slf4j.event.KeyValuePair;

final class RefusalRateLimitTest {
    @Test
    void aFloodOfRefusalsIsCountedAndHidesNoAdministrativeCall() {
        RefusalRateLimit limit = new RefusalRateLimit();

        assertThat(Stream.generate(() -> limit.decide(event(Level.WARN, 0)))
                        .limit(RefusalRateLimit.PER_MINUTE_MAX + 7)
                        .filter(FilterReply.DENY::equals))
                .hasSize(7);
        assertThat(limit.decide(event(Level.INFO, 0))).isEqualTo(FilterReply.NEUTRAL);

        LoggingEvent later = event(Level.WARN, 60_000);
        assertThat(limit.decide(later)).isEqualTo(FilterReply.NEUTRAL);
        assertThat(later.getKeyValuePairs()).containsExactly(new KeyValuePair("omittedBefore", 7L));
    }

    private static LoggingEvent event(Level level, long millis) {
        LoggingEvent event = new LoggingEvent();
        event.setLevel(level);
        event.setTimeStamp(millis);
        return event;
    }
}
