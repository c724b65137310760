package io.sluice.node.raft.ratis;

import static io.sluice.node.raft.TestCluster.LIMITS;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.fixture.Http2Settings;
import io.sluice.node.raft.TestCluster;
import java.net.URI;
import java.nio.file.Path;
import org.apache.ratis.thirdparty.io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RaftSocketsTest {
    @Test
    void entriesTravelInLargeFramesAndWrites(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = new TestCluster(directory).startAll(LIMITS)) {
            int port = URI.create("//" + cluster.peers.get(cluster.peers.lastKey()))
                    .getPort();

            assertThat(Http2Settings.maxFrameSize(port)).isEqualTo(256 << 10);
            assertThat(new EmbeddedChannel().bytesBeforeUnwritable()).isGreaterThanOrEqualTo(1 << 20);
        }
    }
}
