package io.sluice.client.cli.support;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.api.v1.ReplicaVerdict;
import io.sluice.client.cli.Terminal;
import io.sluice.client.cli.Terminal.Ended;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What {@code status}, {@code await-ready} and {@code compare} make of faults that a shared cluster of real nodes
 * cannot be given. {@code ClusterVerbsTest} runs them against a healthy one.
 */
@Timeout(60)
final class UnhealthyClusterTest {
    @RegisterExtension
    private final Terminal terminal = new Terminal();

    @Test
    void showsAClockThatDiffers() throws IOException {
        Ended status = terminal.run("status", "-o", "json");

        assertThat(status.json().at("/nodes/1/clock_difference_ms").asLong()).isEqualTo(3_600_000);
        assertThat(terminal.run("status").out()).containsOnlyOnce("+3600.0 s");
    }

    @Test
    void isNotReadyWhileANodeThatAnswersLacksItsReplicas() throws IOException {
        terminal.cluster().loseReplicas(terminal.cluster().node(2));

        Ended status = terminal.run("status", "--check");

        assertThat(status.code()).isEqualTo(ExitCode.CONDITION);
        assertThat(status.out()).containsPattern("n2 +incomplete").contains("replicas are missing on n2");
        assertThat(terminal.run("status", "-o", "json").json().get("ready").asBoolean())
                .isFalse();
        assertThat(terminal.run("await-ready", "--timeout", "5", "--reachable", "1")
                        .code())
                .isZero();
    }

    @Test
    void aLowDiskLeadsToWhatFillsIt() throws IOException {
        terminal.cluster().diskFreeBytes(5L << 30);
        assertThat(terminal.run("status").out()).doesNotContain("sluice largest");

        terminal.cluster().diskFreeBytes(4L << 30);

        assertThat(terminal.run("status").out()).contains("disk space is low: n1 has 4 GiB free", "'sluice largest'");
        assertThat(terminal.run("status", "-o", "json")
                        .json()
                        .at("/nodes/0/disk_free_bytes")
                        .asLong())
                .isEqualTo(4L << 30);
    }

    @Test
    void aSlowDiskFailsTheCheckButKeepsNobodyWaiting() throws IOException {
        terminal.cluster().slowDownDisk(terminal.cluster().node(2));

        Ended status = terminal.run("status", "--check");

        assertThat(status.code()).isEqualTo(ExitCode.CONDITION);
        assertThat(status.out())
                .containsPattern("n2 +slow")
                .contains("n2 leads only where no other node can, because its disk is slow: a sync took 400 ms");
        assertThat(terminal.run("status", "-o", "json")
                        .json()
                        .at("/nodes/1/slow_disk")
                        .asText())
                .isEqualTo("a sync took 400 ms");
        assertThat(terminal.run("await-ready", "--timeout", "5").code()).isZero();
    }

    @Test
    void aNodeThatIsUnfitToLeadFailsTheCheck() throws IOException {
        terminal.cluster().breakNetwork(terminal.cluster().node(2));

        Ended status = terminal.run("status", "--check");

        assertThat(status.code()).isEqualTo(ExitCode.CONDITION);
        assertThat(status.out())
                .containsPattern("n2 +unfit")
                .contains("n2 leads only where no other node can, because probes to n1 fail");
        assertThat(terminal.run("status", "-o", "json")
                        .json()
                        .at("/nodes/1/unfit_to_lead")
                        .asText())
                .isEqualTo("probes to n1 fail");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10})
    void anOlderReleaseIsToldToStopAllNodes(int format) {
        terminal.cluster().format(format);

        for (Ended ended : List.of(terminal.run("status"), terminal.run("await-ready", "--timeout", "0"))) {
            assertThat(ended.code()).isEqualTo(ExitCode.ERROR);
            assertThat(ended.err()).contains("too old for a rolling upgrade: stop all nodes");
        }
        assertThat(terminal.run("status").out()).contains("VERSION").containsPattern("n2 +up");
    }

    @Test
    void isNotReadyWithoutLeaders() {
        assertThat(terminal.run("status", "--check").code()).isZero();

        terminal.cluster().lead(null);

        assertThat(terminal.run("status", "--check").code()).isEqualTo(ExitCode.CONDITION);
        Ended late = terminal.run("await-ready", "--timeout", "1");
        assertThat(late.code()).isEqualTo(ExitCode.ERROR);
        assertThat(late.err()).contains("0 of 2 tablets have a leader").contains("not ready after 1 s");
    }

    @Test
    void awaitsOnlyAsManyNodesAsItIsTold() {
        terminal.cluster().node(2).kill();

        assertThat(terminal.run("await-ready", "--timeout", "1").err()).contains("1 of 2 nodes reachable");
        assertThat(terminal.run("await-ready", "--timeout", "5", "--reachable", "1")
                        .code())
                .isZero();
        assertThat(terminal.run("await-ready", "--timeout", "1", "--reachable", "2")
                        .code())
                .isEqualTo(ExitCode.ERROR);
    }

    @Test
    void aComparisonFailsUnlessAllReplicasAreEqual() throws IOException {
        terminal.cluster().setVerdict(ReplicaVerdict.REPLICA_VERDICT_DIFFERENT);
        Ended all = terminal.run("compare", "-o", "json");
        assertThat(all.code()).isEqualTo(ExitCode.CONDITION);
        assertThat(all.json().get("equal").asBoolean()).isFalse();
        assertThat(all.json().at("/tablets/0/verdict").asText()).isEqualTo("equal");
        assertThat(all.json().at("/tablets/1/verdict").asText()).isEqualTo("different");

        terminal.cluster().setVerdict(ReplicaVerdict.REPLICA_VERDICT_INCOMPARABLE);
        assertThat(terminal.run("compare", "1").code()).isEqualTo(ExitCode.CONDITION);
    }
}
