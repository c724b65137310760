package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.sluice.api.v1.ReplicaStatus;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.api.v1.TabletStatus;
import io.sluice.client.AccessCredentials;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.clients.AccessKeys;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.FaultRun;
import io.sluice.cluster.harness.NetworkExtension;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Requests;
import io.sluice.cluster.harness.TestNetwork;
import io.sluice.cluster.harness.WorkloadPlan;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A leader is cut off: nothing is lost, service goes on, and it is back at once. */
@Tag("faults")
@ExtendWith(NetworkExtension.class)
final class PartitionTest {
    /** TCP repeats what was not confirmed after 12.6 s in all, and then not before 25.4 s. */
    private static final Duration PARTITION = Duration.ofSeconds(14);

    /** Far less than TCP would wait after such a partition. */
    private static final Duration BACK_WITHIN = Duration.ofSeconds(8);

    private static final Duration PATIENCE = Duration.ofSeconds(20);

    /** Enough to find out that a node cannot be reached, and to ask another one. */
    private static final Duration CALL = Duration.ofSeconds(4);

    @Test
    void aLeaderThatWasCutOffFromTheOthersRefusesCallsAndIsBackAtOnce(Cluster cluster, TestNetwork network)
            throws Exception {
        FaultRun run = new FaultRun(cluster, "partition.fifo", WorkloadPlan.fifo(21));

        run.run(load -> {
            NodeProcess leader = cluster.leaderOf(load.queueUrl());
            network.isolateFromNodes(network.of(leader));
            assertThatThrownBy(() -> send(cluster, leader, load.queueUrl()))
                    .isInstanceOfSatisfying(
                            StatusRuntimeException.class,
                            refused -> assertThat(refused.getStatus().getCode())
                                    .as("%s", refused.getStatus())
                                    .isEqualTo(Status.Code.UNAVAILABLE));
            load.runFor(PARTITION);
            load.awaitEveryOperation();
            Map<Integer, Long> committed = commits(cluster);
            network.heal();
            await("the replicas of " + leader)
                    .atMost(BACK_WITHIN)
                    .until(() -> hasApplied(cluster, leader.id(), committed));
            FaultRun.awaitProgress(load);
        });
    }

    private static String send(Cluster cluster, NodeProcess node, String url) {
        SendMessageRequest.Builder request = SendMessageRequest.newBuilder()
                .setQueueUrl(url)
                .setMessageBody("refused")
                .setMessageGroupId("refused")
                .setMessageDeduplicationId("refused");
        return cluster.endpoint(node)
                .queues(PATIENCE)
                .sendMessage(request.build())
                .getMessageId();
    }

    private static Map<Integer, Long> commits(Cluster cluster) {
        Map<Integer, Long> commits = new HashMap<>();
        for (TabletStatus tablet : cluster.tablets()) {
            tablet.getReplicasList()
                    .forEach(replica -> commits.merge(tablet.getTabletId(), replica.getCommitIndex(), Math::max));
        }
        return commits;
    }

    private static boolean hasApplied(Cluster cluster, String node, Map<Integer, Long> committed) {
        return cluster.tablets().stream()
                .allMatch(tablet -> tablet.getReplicasList().stream()
                        .filter(replica -> replica.getNodeId().equals(node))
                        .mapToLong(ReplicaStatus::getAppliedIndex)
                        .allMatch(applied -> applied >= committed.getOrDefault(tablet.getTabletId(), 0L)));
    }

    @Test
    void aClientLeavesALeaderThatItCannotReachBeforeItsAttemptTimesOut(Cluster cluster, TestNetwork network) {
        AccessCredentials key = AccessKeys.create(cluster, "111111111111", List.of("sqs:*"));
        String[] addresses =
                cluster.endpoints().stream().map(endpoint -> endpoint.address()).toArray(String[]::new);
        try (SluiceClient client = SluiceClient.builder(addresses)
                .credentials(key)
                .callTimeout(CALL)
                .attemptTimeout(CALL)
                .build()) {
            String url = client.queues().createQueue("unreachable-leader");
            client.queues().send("unreachable-leader", OutgoingMessage.of("before"));
            NodeProcess leader = cluster.leaderOf(url);
            network.isolate(network.of(leader));
            Requests.send(cluster.endpoint(cluster.otherThan(leader)), url, "to the next leader");

            String id = client.queues()
                    .send("unreachable-leader", OutgoingMessage.of("after"))
                    .messageId();

            assertThat(id).isNotEmpty();
        }
    }
}
