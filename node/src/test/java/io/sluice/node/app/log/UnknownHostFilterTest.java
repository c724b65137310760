package io.sluice.node.app.log;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.spi.FilterReply;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class UnknownHostFilterTest {
    private final List<String> reported = new ArrayList<>();
    private final UnknownHostFilter filter = new UnknownHostFilter(reported::add);

    private FilterReply log(long millis, String message) {
        LoggingEvent event = new LoggingEvent();
        event.setMessage(message);
        event.setTimeStamp(millis);
        return filter.decide(event);
    }

    private FilterReply lookUp(long millis, String host) {
        return log(
                millis,
                "[Channel<3>: (" + host
                        + ":4567)] Failed to resolve name."
                        + " status=Status{description=Unable to resolve host "
                        + host + ", cause=\n\tat ...");
    }

    @Test
    void eachNameIsReportedOnceAMinute() {
        assertThat(List.of(lookUp(0, "a"), lookUp(1, "b"), lookUp(59_999, "a"), lookUp(60_000, "a")))
                .containsOnly(FilterReply.DENY);
        assertThat(reported).containsExactly("a", "b", "a");
        assertThat(log(0, "anything else")).isEqualTo(FilterReply.NEUTRAL);
    }
}
