package io.sluice.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.node.raft.TestCluster;
import io.sluice.peer.v1.ReplicaReport;
import io.sluice.peer.v1.StatusResponse;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DiskStatusTest {
    @Test
    void freeSpaceAndTheSizesOfReplicasChangeTogether(@TempDir Path folder) throws IOException {
        // A missing directory has no free space, which tells the first measurement from later ones on any disk.
        Path data = folder.resolve("data");
        DiskStatus disk = new DiskStatus(data, 1, "", List.of(), new LastBackup(data, new SimpleMeterRegistry()));
        assertThat(report(disk).getDiskFreeBytes()).isZero();

        try (TestCluster cluster = new TestCluster(data)) {
            cluster.startAll(TestCluster.LIMITS);
            disk.measure(cluster.host(cluster.leader()));
        }

        assertThat(report(disk).getDiskFreeBytes()).isPositive();
        assertThat(report(disk).getReplicas(0).getBytes()).isPositive();

        disk.replicaDeleted(TestCluster.TABLET);
        assertThat(report(disk).getReplicas(0).getBytes()).isZero();
    }

    private static StatusResponse report(DiskStatus disk) {
        StatusResponse.Builder status = StatusResponse.newBuilder()
                .addReplicas(ReplicaReport.newBuilder().setTablet(TestCluster.TABLET.value()));
        disk.addTo(status);
        return status.build();
    }
}
