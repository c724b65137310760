package io.sluice.node.cluster.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProbeFileTest {
    @Test
    void theProbeLeavesNoFileBehind(@TempDir Path folder) {
        ProbeFile probe = new ProbeFile(folder.resolve("probe"));

        probe.sync();
        probe.close();

        assertThat(folder).isEmptyDirectory();
    }
}
