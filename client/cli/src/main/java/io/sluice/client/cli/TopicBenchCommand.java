package io.sluice.client.cli;

import io.sluice.client.bench.fanout.TopicTarget;
import io.sluice.client.bench.fanout.UnreadTopicTarget;
import io.sluice.client.bench.fanout.WebhookTarget;
import io.sluice.client.cli.support.Cluster;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code sluice bench topic}. */
@Command(
        name = "topic",
        mixinStandardHelpOptions = true,
        description = "Publishes to a temporary topic, and receives and deletes from its queues.")
final class TopicBenchCommand implements Callable<Integer> {

    @Mixin
    private Cluster cluster;

    @Mixin
    private FanoutBench bench;

    @Option(names = "--senders", defaultValue = "48", description = "Publish calls in flight (default: 48).")
    private int senders;

    @Option(names = "--batch", defaultValue = "10", description = "Messages per call, 1 to 100 (default: 10).")
    private int batch;

    @Option(names = "--queues", defaultValue = "1", description = "Subscribed queues, 1 to 1000 (default: 1).")
    private int queues;

    @Option(names = "--receivers", description = "Long polls on each queue (default: none, but Consume streams).")
    private int receivers;

    @Option(
            names = "--delivery",
            paramLabel = "raw|envelope|signed",
            description = "What the queues get (default: raw).")
    private TopicTarget.Delivery delivery = TopicTarget.Delivery.RAW;

    @Option(names = "--fifo", description = "Use a FIFO topic and FIFO queues, with one group per sender.")
    private boolean fifo;

    @Option(
            names = "--read-afterwards",
            description = "Measure only publishing and delivery; raise --drain-secs for reading the queues.")
    private boolean readAfterwards;

    @Option(
            names = "--webhooks",
            paramLabel = "N",
            description = "Deliver to N signed HTTP endpoints in this process instead of queues, 1 to 200.")
    private int webhooks;

    @Option(names = "--dead-webhooks", paramLabel = "N", description = "Further endpoints that never answer.")
    private int deadWebhooks;

    @Option(
            names = "--listen",
            paramLabel = "ADDRESS",
            defaultValue = "127.0.0.1",
            description = "Where they listen; topics.allowedNetworks must include it (default: ${DEFAULT-VALUE}).")
    private String listen;

    @Override
    public Integer call() throws InterruptedException {
        if (webhooks != 0 || deadWebhooks != 0) {
            return bench.run(
                    cluster, senders, batch, client -> new WebhookTarget(client, listen, webhooks, deadWebhooks));
        }

        TopicTarget.Shape shape = new TopicTarget.Shape(queues, receivers, delivery, fifo);
        return bench.run(
                cluster,
                senders,
                batch,
                client -> readAfterwards
                        ? new UnreadTopicTarget(new TopicTarget(client, shape))
                        : new TopicTarget(client, shape));
    }
}
