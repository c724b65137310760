package io.sluice.client.trace;

import static org.assertj.core.api.Assertions.assertThat;

import io.opentelemetry.api.trace.Span;
import org.junit.jupiter.api.Test;

final class TraceContextTest {
    @Test
    void aHeaderBecomesTheContextOfAThreadAndBack() {
        String header = "Root=1-01234567-89abcdef0123456789abcdef;Parent=0123456789abcdef;Sampled=1;TraceState=a%3Db";

        Runnable leave = TraceContext.enter(header);
        String traceId = Span.current().getSpanContext().getTraceId();
        String passedOn = TraceContext.currentHeader();
        leave.run();

        assertThat(traceId).isEqualTo("0123456789abcdef0123456789abcdef");
        assertThat(passedOn).isEqualTo(header);
        assertThat(TraceContext.currentHeader()).isEmpty();
    }
}
