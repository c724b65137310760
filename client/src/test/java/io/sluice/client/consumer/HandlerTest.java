package io.sluice.client.consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.client.OutgoingMessage;
import io.sluice.client.SluiceClient;
import io.sluice.client.fake.FakeCluster;
import io.sluice.client.preset.Recommended;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A handler's time limit, lease and retry delay. */
@Timeout(60)
final class HandlerTest {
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
        ConsumerSettings settings = ConsumerSettings.of(1)
                .withHandlerTimeout(Duration.ofMillis(200))
                .withRetryDelay(Duration.ZERO, Duration.ZERO);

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
    void aHandlerOutlivesItsFirstLeaseAndIsInterruptedWhenExtensionsGoUnanswered() {
        client.queues().send("q", OutgoingMessage.of("m"));
        Semaphore hanging = new Semaphore(0);
        ConsumerSettings settings =
                ConsumerSettings.of(1).withVisibility(Duration.ofSeconds(3)).withDrain(Duration.ZERO);

        try (QueueConsumer consumer =
                QueueConsumer.start(client.queues(), "q", settings, message -> hanging.acquire())) {
            await().atMost(Duration.ofSeconds(30)).until(() -> cluster.extended("q") >= 4);
            assertThat(consumer.stats().leasesLost()).isZero();

            cluster.node(1).kill();

            await().until(() -> consumer.stats().leasesLost() == 1 && !hanging.hasQueuedThreads());
        }
    }

    @Test
    void aHandlerThatReturnsAfterAStopCancelledItHasNotSucceeded() {
        client.queues().send("q", OutgoingMessage.of("m"));
        Semaphore hanging = new Semaphore(0);
        ConsumerSettings settings = ConsumerSettings.of(1).withDrain(Duration.ZERO);

        try (QueueConsumer unused = QueueConsumer.start(client.queues(), "q", settings, message -> {
            try {
                hanging.acquire();
            } catch (InterruptedException e) {
                // Gives up by returning.
            }
        })) {
            await().until(hanging::hasQueuedThreads);
        }

        await().until(() -> !hanging.hasQueuedThreads() && cluster.visible("q") == 1);
    }

    @Test
    void aHandlerThatReturnsInterruptedHasNotSucceeded() {
        client.queues().send("q", OutgoingMessage.of("m"));

        try (QueueConsumer consumer = QueueConsumer.start(
                client.queues(),
                "q",
                ConsumerSettings.of(1),
                message -> Thread.currentThread().interrupt())) {
            await().until(() -> consumer.stats().released() > 0);
        }

        assertThat(cluster.size("q")).isOne();
    }

    @Test
    void theDefaultsAreThoseOfThePresetAndAllowASession() {
        assertThat(ConsumerSettings.of(4)).isEqualTo(Recommended.worker(4));
        assertThat(ConsumerSettings.of(4).retryDelay()).hasSeconds(5);
        assertThat(Recommended.worker(4).withHeartbeat(Duration.ofSeconds(3)).keepsLeases())
                .isFalse();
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
    void aFirstRetryDelayOfTwelveHoursIsShortenedToWhatANodeTakes() {
        ConsumerSettings settings = ConsumerSettings.of(1).withRetryDelay(Duration.ofHours(12), Duration.ofHours(12));

        assertThat(settings.retryDelayAfter(1)).isEqualTo(Duration.ofHours(11));
    }
}
