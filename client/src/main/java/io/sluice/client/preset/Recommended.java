package io.sluice.client.preset;

import io.sluice.client.ClientConfig;
import io.sluice.client.QueueSender;
import io.sluice.client.SluiceClient;
import io.sluice.client.consumer.ConsumerSettings;
import java.time.Duration;
import java.util.Map;

/**
 * The defaults of the clients for Python, Go and TypeScript. Java's own defaults stay as they were released; a new
 * program should begin with these.
 *
 * <pre>{@code
 * try (SluiceClient client = Recommended.client();
 *         QueueConsumer worker = QueueConsumer.start(client.queues(), "orders", Recommended.worker(8), this::ship)) {
 *     ...
 * }
 * }</pre>
 */
public final class Recommended {
    private static final Duration CALL_TIMEOUT = Duration.ofMinutes(1);
    private static final Duration SILENCE_MAX = Duration.ofSeconds(5);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(5);
    private static final int HELD_PER_HANDLER_MAX = 10;

    private Recommended() {}

    /** Opens a client with the {@link #config} of this process's environment. */
    public static SluiceClient client() {
        return SluiceClient.open(config(System.getenv()));
    }

    /**
     * Returns the settings that {@code SLUICE_ENDPOINTS} and the other variables describe. A call is retried for a
     * minute, and a silent node is left after 5 s.
     */
    public static ClientConfig config(Map<String, String> environment) {
        ClientConfig usual = ClientConfig.fromEnvironment(environment);
        return new ClientConfig(
                usual.addresses(),
                CALL_TIMEOUT,
                CALL_TIMEOUT,
                SILENCE_MAX,
                usual.backoffMin(),
                usual.backoffMax(),
                usual.badFor(),
                usual.inboundBytesMax(),
                usual.tls(),
                usual.credentials(),
                usual.callbacks(),
                usual.token());
    }

    /**
     * Returns the settings of a worker with so many handlers. It holds few messages, keeps them through a broken
     * connection, and retries a failed one after 5 s.
     */
    public static ConsumerSettings worker(int concurrency) {
        ConsumerSettings usual = ConsumerSettings.of(concurrency);
        return new ConsumerSettings(
                concurrency,
                concurrency * HELD_PER_HANDLER_MAX,
                usual.visibility(),
                usual.extendMax(),
                RETRY_DELAY,
                SILENCE_MAX,
                usual.drain(),
                usual.systemAttributes(),
                usual.attributes(),
                usual.heartbeat(),
                usual.name(),
                RETRY_DELAY,
                usual.handlerTimeout(),
                /* keepsLeases= */ true,
                /* adaptivePrefetch= */ true);
    }

    /** Opens a sender that keeps each message group in order, and in a FIFO queue stops it after a failure. */
    public static QueueSender sender(SluiceClient client, String queue) {
        return QueueSender.open(client.queues(), queue, QueueSender.Limits.inOrder());
    }
}
