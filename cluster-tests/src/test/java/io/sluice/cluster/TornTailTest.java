package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClustersInTurn;
import io.sluice.cluster.harness.FaultRun;
import io.sluice.cluster.harness.Nemesis;
import io.sluice.cluster.harness.Nemesis.Tear;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.WorkloadPlan;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A node whose log ends in the middle of an entry starts, drops that end, and gets it from the others. */
@Tag("faults")
@Order(ClustersInTurn.DAMAGES_CLUSTER)
final class TornTailTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    @Test
    void eachKindOfTornTailIsRepairedFromTheOthers() throws Exception {
        Cluster cluster = CLUSTER.get();
        new FaultRun(cluster, "torn-tail", WorkloadPlan.unruly(8)).run(load -> {
            for (Tear tear : Tear.values()) {
                NodeProcess leader = cluster.leaderOf(load.queueUrl());
                leader.kill();
                assertThat(Nemesis.tearLogTails(leader, tear)).as("%s", tear).isNotEmpty();
                FaultRun.awaitProgress(load);
                FaultRun.revive(cluster, leader, load);
            }
        });
    }
}
