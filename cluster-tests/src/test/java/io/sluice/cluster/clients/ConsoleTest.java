package io.sluice.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.AccessCredentials;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.SluiceClient;
import io.sluice.client.StreamConsumer;
import io.sluice.client.StreamConsumerOptions;
import io.sluice.client.StreamRecord;
import io.sluice.client.cli.firehose.DestinationSettings;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClustersInTurn;
import io.sluice.cluster.harness.SharedCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** An operator's tasks in the console; {@code tasks.js} has them. */
@Tag("ci")
@Order(ClustersInTurn.KILLS_NODES)
@Timeout(value = 20, unit = TimeUnit.MINUTES)
final class ConsoleTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared(SharedCluster.WITH_KEYS);

    private final Cluster cluster = CLUSTER.get();

    @Test
    void anOperatorFindsAndMendsWhatIsWrong() throws IOException {
        AccessCredentials key = AccessKeys.create(cluster, "515151515151", List.of("*", "sluice:*"));
        try (SluiceClient client = AccessKeys.client(cluster, key)) {
            client.streams().createStream("clicks", 4);
            client.streams().putAll("clicks", List.of(OutgoingRecord.of("user-0", "{}")));
            CompletableFuture<StreamRecord> read = new CompletableFuture<>();
            try (StreamConsumer member = client.consumerGroups()
                    .consume(StreamConsumerOptions.of("clicks", "analytics"), lease -> read::complete)) {
                assertThat(read).succeedsWithin(Duration.ofMinutes(1));
            }
            client.firehose()
                    .create(DestinationSettings.defaults("archive", false)
                            .set("bucket", "unmounted")
                            .set("intervalSeconds", "0")
                            .creation("archive", "")
                            .build());
            client.firehose().putAll("archive", List.of(new byte[1]));
        }

        Browser.run("tasks.js", cluster.httpAddress(cluster.node(1)), key, this::killOrStart);
        cluster.awaitLed();
    }

    private void killOrStart(String line) {
        for (int node = 1; node <= 3; node++) {
            if (line.equals("kill " + node)) {
                cluster.node(node).kill();
            } else if (line.equals("start " + node)) {
                cluster.node(node).start();
            }
        }
    }
}
