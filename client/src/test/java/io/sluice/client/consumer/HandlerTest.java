package io.sluice.client.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.QueueSender;
import io.sluice.client.SluiceClient;
import io.sluice.client.fake.FakeCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A handler's time limit, retry delay and trace context. */
@Timeout(60)
final class HandlerTest {
    private static final String TRACE_ID = "0123456789abcdef0123456789abcdef";

    private FakeCluster cluster;
    private SluiceClient client;

    @BeforeEach
    void start() throws IOException {
        cluster = FakeCluster.start(1);
        client = SluiceClient.builder(cluster.addresses()).build();
        client.queues().createQueue("q");
    }

    @AfterEach
    void stop() {
        client.close();
        cluster.close();
    }

    @Test
    void aHandlerThatIgnoresItsTimeoutIsReplaced() {
        client.queues().send("q", OutgoingMessage.of("m"));
        AtomicInteger attempts = new AtomicInteger();
        Semaphore hanging = new Semaphore(0);
        ConsumerSettings settings = ConsumerSettings.of(1).withHandlerTimeout(Duration.ofMillis(200));

        try (QueueConsumer consumer = QueueConsumer.start(client.queues(), "q", settings, message -> {
            if (attempts.incrementAndGet() == 1) {
                hanging.acquireUninterruptibly();
            }
        })) {
            await().until(() -> cluster.size("q") == 0);
            assertThat(consumer.stats().failedHandlings()).isPositive();
        } finally {
            hanging.release();
        }
    }

    @Test
    void theRetryDelayDoublesUpToItsMaximum() {
        ConsumerSettings settings = ConsumerSettings.of(1).withRetryDelay(Duration.ofSeconds(2), Duration.ofSeconds(9));

        assertThat(LongStream.of(1, 2, 3, 4, 1_000)
                        .mapToObj(settings::retryDelayAfter)
                        .map(Duration::toSeconds))
                .containsExactly(2L, 4L, 8L, 9L, 9L);
    }

    @Test
    void aHandlerContinuesTheTraceOfItsSender() {
        Span span = Span.wrap(
                SpanContext.create(TRACE_ID, "0123456789abcdef", TraceFlags.getSampled(), TraceState.getDefault()));
        Map<String, String> traces = new ConcurrentHashMap<>();

        try (QueueSender sender = QueueSender.open(client.queues(), "q", QueueSender.Limits.inOrder());
                QueueConsumer consumer = QueueConsumer.start(
                        client.queues(),
                        "q",
                        ConsumerSettings.of(1),
                        message -> traces.put(
                                message.body(), Span.current().getSpanContext().getTraceId()))) {
            Runnable traced = () -> sender.send(OutgoingMessage.of("traced")).join();
            Context.root().with(span).wrap(traced).run();
            sender.send(OutgoingMessage.of("plain")).join();
            await().until(() -> consumer.stats().acknowledged() == 2);
        }

        assertThat(traces)
                .isEqualTo(Map.of(
                        "traced", TRACE_ID, "plain", SpanContext.getInvalid().getTraceId()));
    }
}
