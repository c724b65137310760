package io.sluice.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.client.SluiceClient;
import io.sluice.client.bench.fanout.FanoutLoad;
import io.sluice.client.bench.fanout.FanoutOptions;
import io.sluice.client.bench.fanout.FanoutResult;
import io.sluice.client.bench.fanout.FanoutTarget;
import io.sluice.client.bench.fanout.StreamTarget;
import io.sluice.client.bench.fanout.TopicTarget;
import io.sluice.cluster.harness.Cluster;
import java.time.Duration;
import java.util.function.Function;

/** Loads on topics and streams, each over all tablets. Every reader must get every message. */
final class FanoutLoads {
    private static final int MESSAGES_PER_SECOND = 60;
    private static final int PROGRESS_MESSAGES = 25;

    private FanoutLoads() {}

    static void topic(Outage outage, boolean fifo) throws InterruptedException {
        TopicTarget.Shape shape = new TopicTarget.Shape(3, 2, TopicTarget.Delivery.ENVELOPE, fifo);
        run(outage, client -> new TopicTarget(client, shape));
    }

    static void stream(Outage outage) throws InterruptedException {
        run(outage, client -> new StreamTarget(client, 4, 2, Duration.ofMillis(200)));
    }

    private static void run(Outage outage, Function<SluiceClient, FanoutTarget> target) throws InterruptedException {
        FanoutOptions options =
                new FanoutOptions(3, 5, 512, Load.shareOf(MESSAGES_PER_SECOND, outage), 0, 600, 90, true);
        try (SluiceClient client = outage.cluster().client();
                FanoutLoad load = FanoutLoad.start(target.apply(client), options)) {
            awaitProgress(load);
            for (int round = 0; round < outage.rounds(); round++) {
                outage.begin();
                if (outage.fault().leavesMajority()) {
                    awaitProgress(load);
                }
                outage.end();
                awaitProgress(load);
            }
            load.stop();

            FanoutResult result = load.await(line -> {});
            System.out.println(
                    result.acknowledged() + " acknowledged, " + result.received() + " received, " + result.faults());
            assertThat(result.isClean()).as("%s", result).isTrue();
        }
    }

    private static void awaitProgress(FanoutLoad load) {
        long wanted = load.acknowledged() + PROGRESS_MESSAGES;
        await("further acknowledged messages")
                .atMost(Cluster.HEALTHY_WITHIN)
                .until(() -> load.acknowledged() >= wanted);
    }
}
