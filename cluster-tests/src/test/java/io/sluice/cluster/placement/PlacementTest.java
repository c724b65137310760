package io.sluice.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.api.v1.DiagnoseStreamRequest;
import io.sluice.api.v1.GetRecordsRequest;
import io.sluice.api.v1.GetShardIteratorRequest;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.client.OutgoingRecord;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.NumberedWrites;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Placements;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The life of a new cluster of five nodes. */
@Tag("operations")
final class PlacementTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER =
            ClusterExtension.of(() -> ClusterPlan.of(5).with("SLUICE_CLUSTER_REPAIR_AFTER", "8s"));

    private final Cluster cluster = CLUSTER.get();
    private final Operator operator = new Operator(cluster);
    private final Placements placements = new Placements(cluster);

    @Test
    @Timeout(900)
    void fiveNodesShareTheTabletsAndOutliveThreeDeaths() throws Exception {
        placements.until("five data tablets", () -> cluster.tablets().size() == 6);
        operator.awaitSettled();
        assertThat(cluster.nodes())
                .allSatisfy(node -> assertThat(placements.dataTabletsOf(node)).hasSize(3));
        assertThat(operator.attempt("tablet move 1 " + placements.outsiders(1).get(0) + " n1")
                        .output())
                .contains("has no replica of t1");
        dedicatedTabletsAreReused();
        aNodeWithoutAReplicaServesReaders();

        Path backups = cluster.directory().resolve("backups");
        try (NumberedWrites writes = new NumberedWrites(cluster, "kept")) {
            int before = writes.awaitMore();
            operator.run("backup create " + backups);
            int after = writes.awaitMore();

            List<NodeProcess> holders = placements.holders(1);
            holders.get(0).kill();
            placements.awaitEmptied(holders.get(0));
            holders.get(1).kill();
            writes.awaitMore();
            placements.until(
                    "two suspended members",
                    () -> cluster.nodeStatuses().stream()
                                    .filter(node -> node.getMemberState().equals("SUSPENDED"))
                                    .count()
                            == 2);
            holders.get(2).kill();
            writes.awaitMore();
            operator.run("queue create after-three-deaths");
            operator.awaitSettled();
            int written = writes.finish();
            writes.check(cluster, written, written);

            cluster.nodes().forEach(NodeProcess::kill);
            try (Cluster restored = operator.restore(backups.toString(), ClusterPlan.ofOne())) {
                writes.check(restored, before, after);
            }
        }
    }

    private void dedicatedTabletsAreReused() {
        assertThat(operator.attempt("stream create wide --shards 100 --dedicated 70")
                        .output())
                .contains("No dedicated tablet is available");
        assertThat(operator.attempt("queue create odd --tag sluice:dedicated=yes")
                        .output())
                .contains("must be true, false");
        for (String kind : List.of("queue", "topic")) {
            operator.run(kind + " create own --dedicated");
            assertThat(operator.run("status")).contains("tablet 6 is dedicated: " + kind + " own");
            operator.run(kind + " delete own");
        }
        operator.run("stream create own");
        operator.run("stream spread own --dedicated 1");
        assertThat(placements.ownedBy("stream own")).containsExactly(6);
        assertThat(cluster.tablets()).hasSize(7);
    }

    private void aNodeWithoutAReplicaServesReaders() throws Exception {
        var streams = StreamServiceGrpc.newFutureStub(
                cluster.endpoint(placements.outsiders(6).get(0)).channel());
        String iterator = streams.getShardIterator(GetShardIteratorRequest.newBuilder()
                        .setStreamName("own")
                        .setShardId("shardId-000000000003")
                        .setShardIteratorType("LATEST")
                        .build())
                .get()
                .getShardIterator();
        GetRecordsRequest request = GetRecordsRequest.newBuilder()
                .setShardIterator(iterator)
                .setWaitMillis(1_000)
                .build();
        assertThat(streams.getRecords(request).get().getRecordsCount()).isZero();
        try (SluiceClient client = cluster.client()) {
            client.streams().put("own", OutgoingRecord.of("key", "news"));
        }
        assertThat(streams.getRecords(request).get().getRecordsCount()).isOne();
        assertThat(streams.diagnoseStream(DiagnoseStreamRequest.newBuilder()
                                .setStreamName("own")
                                .setWindowSeconds(60)
                                .build())
                        .get()
                        .getShards(0)
                        .getHottestKey())
                .isEqualTo("key");
    }
}
