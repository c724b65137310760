package io.sluice.node.raft;

import static io.sluice.node.raft.TestCluster.LIMITS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestClusterTest {
    /** A node that is left running would resolve the names of all later clusters to its own peers. */
    @Test
    void aClusterThatFailsToStartDoesNotSpoilTheNext(@TempDir Path failing, @TempDir Path next) throws Exception {
        TestCluster first = new TestCluster(failing);
        int port = URI.create("//" + first.peers.get(first.peers.lastKey())).getPort();
        try (ServerSocket taken = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            assertThatIOException()
                    .isThrownBy(() -> first.startAll(LIMITS))
                    .withMessageContaining("cannot listen on 127.0.0.1:" + taken.getLocalPort());
        }

        try (TestCluster second = new TestCluster(next).startAll(LIMITS)) {
            assertThat(second.proposeAnywhere()).isPositive();
        }
    }
}
