package io.sluice.cluster.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.client.OutgoingRecord;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.Metrics;
import io.sluice.cluster.harness.Operator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What the command line's backups do to the deletions in a tier. */
@Tag("storage")
final class TierHoldsTest {
    private static final Path ROOT = Path.of("target", "clusters", "holds").toAbsolutePath();
    private static final Path TIER = ROOT.resolve("tier");
    private static final Path DAILY = ROOT.resolve("daily");
    private static final Path ONCE = ROOT.resolve("once");

    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.of(() -> {
        Directories.delete(ROOT);
        return ClusterPlan.ofOne().with("SLUICE_TIER_LOCATION", TIER.toString()).with("SLUICE_TIER_DELETE_DELAY", "1s");
    });

    private final Cluster cluster = CLUSTER.get();
    private final Operator operator = new Operator(cluster);

    @Test
    void objectsStayUntilNoBackupNeedsThem() throws IOException {
        try (SluiceClient client = cluster.client()) {
            client.streams().createStream("ledger", 1);
            operator.run("stream set ledger local-retention 1s");
            client.streams().put("ledger", OutgoingRecord.of("key", "entry"));
            await().atMost(Cluster.HEALTHY_WITHIN)
                    .until(() -> Metrics.of(cluster).sum("sluice_tier_stored_bytes") > 0);
            operator.run("backup create " + DAILY);
            operator.run("backup create " + ONCE);
            client.streams().deleteStream("ledger");
        }
        assertStaysWhole(DAILY);
        assertThat(operator.run("backup create --keep 1 " + DAILY)).contains("deleted backup");
        assertStaysWhole(ONCE);
        assertABackupFailsWhileTheTierIsLost();

        String hold = operator.run("tier holds")
                .lines()
                .filter(line -> line.contains(ONCE.toString()))
                .findFirst()
                .orElseThrow();
        operator.run("tier release " + hold.split(" ", -1)[0]);

        await().atMost(Cluster.HEALTHY_WITHIN).until(() -> verify(ONCE) == 4);
        assertThat(verify(DAILY)).isZero();
        assertThat(operator.attempt("tier release " + hold.split(" ", -1)[0]).exitCode())
                .isEqualTo(3);
    }

    private void assertABackupFailsWhileTheTierIsLost() throws IOException {
        Path unmounted = Files.move(TIER, ROOT.resolve("unmounted"));
        Operator.Ended ended = operator.execute("backup create " + DAILY);
        Directories.delete(TIER);
        Files.move(unmounted, TIER);

        assertThat(ended.err()).contains("does not hold its objects");
        assertThat(ended.exitCode()).isEqualTo(4);
    }

    private void assertStaysWhole(Path backups) {
        await().during(Duration.ofSeconds(6))
                .atMost(Duration.ofSeconds(15))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> verify(backups) == 0);
    }

    private int verify(Path backups) {
        return operator.attempt("backup verify " + backups + " --tier " + TIER).exitCode();
    }
}
