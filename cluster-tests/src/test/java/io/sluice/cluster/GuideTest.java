package io.sluice.cluster;

import io.sluice.cluster.harness.Launcher;
import io.sluice.cluster.harness.PageCommands;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@link LauncherTest} does the same for the README. */
@Tag("tools")
final class GuideTest {
    @Test
    @Timeout(1_200)
    void everyCommandOfTheGuideWorks() throws IOException {
        Launcher launcher = Launcher.forNodes(3, "GuideTest", Map.of());
        Launcher second = Launcher.forNodes(3, "GuideTest-second", Map.of());
        try {
            PageCommands.run("node/docs/guide.md", launcher, second);
        } finally {
            launcher.run("down");
            second.run("down");
            launcher.deleteData();
            second.deleteData();
        }
    }
}
