package io.sluice.client.preset;

import io.sluice.client.ClientConfig;
import io.sluice.client.QueueSender;
import io.sluice.client.SluiceClient;
import io.sluice.client.consumer.ConsumerSettings;
import java.util.Map;

/**
 * Short ways to a client, a worker and a sender with the defaults, which are the same in all languages.
 *
 * <pre>{@code
 * try (SluiceClient client = Recommended.client();
 *         QueueConsumer worker = QueueConsumer.start(client.queues(), "orders", Recommended.worker(8), this::ship)) {
 *     ...
 * }
 * }</pre>
 */
public final class Recommended {
    private Recommended() {}

    /** Opens a client with the {@link #config} of this process's environment. */
    public static SluiceClient client() {
        return SluiceClient.open(config(System.getenv()));
    }

    /** See {@link ClientConfig#fromEnvironment}. */
    public static ClientConfig config(Map<String, String> environment) {
        return ClientConfig.fromEnvironment(environment);
    }

    /** See {@link ConsumerSettings#of}. */
    public static ConsumerSettings worker(int concurrency) {
        return ConsumerSettings.of(concurrency);
    }

    /** Opens a sender with {@link QueueSender.Limits#defaults}. */
    public static QueueSender sender(SluiceClient client, String queue) {
        return QueueSender.open(client.queues(), queue, QueueSender.Limits.defaults());
    }
}
