package io.sluice.client.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class StartWaitTest {
    @Test
    void waitsForNodesForAsLongAsTheyMakeProgress() {
        StartWait wait = new StartWait(true);

        assertThat(wait.goesOn("no node answers", 0)).isTrue();
        assertThat(wait.goesOn("1 of 3 nodes reachable", 59)).isTrue();
        assertThat(wait.goesOn("1 of 3 nodes reachable", 118)).isTrue();
        assertThat(wait.goesOn("3 of 3 nodes reachable", 119)).isTrue();
        assertThat(wait.goesOn("3 of 3 nodes reachable", 178)).isTrue();
        assertThat(wait.goesOn("3 of 3 nodes reachable", 179)).isFalse();
    }
}
