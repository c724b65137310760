package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.ConsumerGroupClient;
import io.sluice.client.PipeClient;
import io.sluice.client.SluiceClient;
import io.sluice.client.StartPosition;
import io.sluice.client.StreamConsumer;
import io.sluice.client.StreamConsumerOptions;
import io.sluice.cluster.check.GroupHistory;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClustersInTurn;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.NumberedRecords;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Members in Java, Python and JavaScript share a stream while they and nodes fail, and shards split and merge. A pipe
 * runs beside them.
 */
@Tag("tools")
@Order(ClustersInTurn.KILLS_NODES)
final class GroupFaultsTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    private static final String STREAM = "shared-out";
    private static final String GROUP = "workers";
    private static final String QUEUE = "piped.fifo";

    private final Cluster cluster = CLUSTER.get();

    @AutoClose
    private final SluiceClient client = cluster.client();

    @AutoClose("shutdownNow")
    private final ScheduledExecutorService writer = Executors.newSingleThreadScheduledExecutor();

    private final ConsumerGroupClient groups = client.consumerGroups();
    private final NumberedRecords records = new NumberedRecords(client, STREAM, 5);
    private final GroupHistory history = new GroupHistory();

    @Test
    @Timeout(600)
    void eachRecordIsProcessedInOrderAndRepeatedOnlyAfterItsCheckpoint() throws Exception {
        cluster.createQueue(QUEUE, Map.of("FifoQueue", "true"));
        client.pipes()
                .create(
                        PipeClient.Source.ofStream(STREAM),
                        PipeClient.Definition.toQueue("p", QUEUE),
                        StartPosition.oldest());
        Future<?> writing = writer.scheduleWithFixedDelay(records::put, 0, 300, TimeUnit.MILLISECONDS);
        String all = cluster.endpoints().stream().map(Endpoint::address).collect(Collectors.joining(","));
        ForeignClient python = ClientPackage.PYTHON.program("group_consumer");
        try (CuttableLink link = new CuttableLink(cluster.node(2).grpcPort());
                ConsumerProcess near = start(python, all, "near");
                ConsumerProcess far = start(python, link.address(), "far");
                ConsumerProcess script = start(ClientPackage.TYPESCRIPT.program("group_consumer"), all, "script");
                StreamConsumer java = groups.consume(
                        StreamConsumerOptions.of(STREAM, GROUP).withName("java"), history.processors("java"))) {
            patiently().until(() -> Stream.of("near", "far", "script", "java").allMatch(history::hasProcessed));

            script.signal("STOP");
            records.split(0);
            awaitProgress("far", "java", "near");
            script.signal("CONT");
            link.cut();
            records.merge(1);
            awaitProgress("java", "near", "script");
            link.heal();
            NodeProcess leader = cluster.catalogLeader();
            near.kill();
            leader.kill();
            records.split(3);
            leader.start();
            cluster.awaitLed();
            awaitProgress("far", "java", "script");
            cluster.catalogLeader().whilePaused(() -> records.merge(0));
            far.kill();
            java.stop();
            awaitProgress("script");

            assertThat(writing).isNotDone();
            writer.shutdown();
            patiently()
                    .until(() -> writer.isTerminated()
                            && groups.describe(STREAM, GROUP).lagRecords()
                                            + groups.describe(STREAM, "pipe:p").lagRecords()
                                    == 0);
        }
        history.check(NumberedRecords.KEYS, records.numbers());
        records.checkPiped(QUEUE);
        client.streams().deleteStream(STREAM);
        assertThat(cluster.awaitConverged()).isEmpty();
    }

    private ConsumerProcess start(ForeignClient program, String addresses, String name) throws IOException {
        return program.start(
                cluster.directory().resolve(name + ".log"),
                line -> history.add(name, line),
                addresses,
                STREAM,
                GROUP,
                name);
    }

    private void awaitProgress(String... members) {
        patiently().until(() -> groups.describe(STREAM, GROUP).members(), List.of(members)::equals);
        int next = records.numbers().size() + 2;
        patiently().until(() -> history.keysThatReached(next) == NumberedRecords.KEYS.size());
    }

    private static ConditionFactory patiently() {
        return Awaitility.await().atMost(Cluster.HEALTHY_WITHIN.multipliedBy(2));
    }
}
