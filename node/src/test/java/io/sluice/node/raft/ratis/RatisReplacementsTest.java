package io.sluice.node.raft.ratis;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.junit.jupiter.api.Test;

final class RatisReplacementsTest {
    @Test
    void aClassPathThatBeginsWithRatisIsRefused() throws IOException {
        URL ratis = LogSegment.class.getProtectionDomain().getCodeSource().getLocation();
        try (URLClassLoader originals = new URLClassLoader(new URL[] {ratis}, null)) {
            assertThatThrownBy(() -> RatisReplacements.requireLoadedBy(originals))
                    .hasMessageContainingAll("BufferedWriteChannel", "ratis-server", "first on the class path");
        }
    }
}
