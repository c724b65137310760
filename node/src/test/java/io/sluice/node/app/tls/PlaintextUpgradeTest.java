package io.sluice.node.app.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.cluster.Formation;
import io.sluice.node.model.NodeId;
import io.sluice.node.raft.api.PlaintextWindow;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PlaintextUpgradeTest {
    private PlaintextWindow window = new PlaintextWindow(System::nanoTime);

    @TempDir
    private Path directory;

    @Test
    void aNewDirectoryNeverTakesPlaintext() throws IOException {
        start(true).round(false, false);
        assertThat(window.isOpen()).isFalse();

        joinACluster();
        start(true).round(false, false);
        assertThat(window.isOpen()).isFalse();
    }

    @Test
    void aSingleNodeOfAnEarlierReleaseNeverTakesPlaintext() throws IOException {
        joinACluster();

        start(false);

        assertThat(window.isOpen()).isFalse();
    }

    @Test
    void anUpgradedNodeTakesPlaintextOnlyWhileAMemberMayRunTheEarlierRelease() throws IOException {
        joinACluster();
        PlaintextUpgrade upgrade = start(true);
        assertThat(window.isOpen()).isTrue();
        assertThat(upgrade.notice().orElseThrow()).contains("sluice cluster finalize");

        upgrade.round(false, true);
        assertThat(window.isOpen()).isFalse();
        assertThat(upgrade.notice()).isEmpty();

        upgrade.round(false, false);
        assertThat(window.isOpen()).as("for a node that goes back").isTrue();
    }

    @Test
    void afterFinalizingANodeTakesNoPlaintextFromTheFirstMomentOfEachStart() throws IOException {
        joinACluster();
        start(true).round(true, false);
        assertThat(window.isOpen()).isFalse();

        PlaintextUpgrade restarted = start(true);
        assertThat(window.isOpen()).isFalse();
        restarted.round(false, false);
        assertThat(window.isOpen()).isFalse();
    }

    private void joinACluster() {
        Formation.foundAlone(directory, new NodeId("n1"));
    }

    private PlaintextUpgrade start(boolean hasOthers) throws IOException {
        window = new PlaintextWindow(System::nanoTime);
        return new PlaintextUpgrade(directory, hasOthers, window);
    }
}
