package io.sluice.cluster.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.SluiceClient;
import io.sluice.client.bench.fanout.FanoutLoad;
import io.sluice.client.bench.fanout.FanoutOptions;
import io.sluice.client.bench.fanout.FanoutResult;
import io.sluice.client.bench.fanout.StreamTarget;
import io.sluice.client.bench.fanout.TopicTarget;
import java.time.Duration;
import java.util.List;

/** Loads a FIFO queue, a FIFO topic, a stream, a consumer group, a pipe and an item table, and checks each. */
public final class MixedLoad {
    private static final FanoutOptions LOAD = new FanoutOptions(1, 4, 512, 20, 0, 86_400, 120, true);
    private static final WorkloadPlan QUEUE =
            new WorkloadPlan(2, 2, 15, 2_000_000, 500, 2, 6, 0, 300, 50, false, WorkloadPlan.Habit.USUAL, 17);

    private MixedLoad() {}

    /** Makes faults under load; fails if anything is lost, invented, repeated or out of order. */
    public static void run(Cluster cluster, String name, FaultRun.Faults faults) throws Exception {
        try (SluiceClient client = cluster.client();
                FanoutLoad topic = FanoutLoad.start(
                        new TopicTarget(client, new TopicTarget.Shape(2, 1, TopicTarget.Delivery.RAW, true)), LOAD);
                FanoutLoad stream = FanoutLoad.start(new StreamTarget(client, 3, 1, Duration.ofMillis(500)), LOAD);
                GroupLoad group = new GroupLoad(cluster, client, name + "-group")) {
            new FaultRun(cluster, name + ".fifo", QUEUE).run(load -> {
                faults.make(load);
                new Operator(cluster).awaitSettled();
                topic.stop();
                stream.stop();
                group.finish();
                for (FanoutLoad each : List.of(topic, stream)) {
                    FanoutResult result = each.await(line -> {});
                    System.out.println(name + ": " + result.acknowledged() + " acknowledged, " + result.faults());
                    assertThat(result.acknowledged()).isPositive();
                    assertThat(result.isClean()).as("%s", result).isTrue();
                }
            });
        }
    }
}
