package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.harness.Commands;
import io.sluice.cluster.harness.Launcher;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An unpacked release writes the archive of its classes, and uses none that Java cannot read. */
@Tag("operations")
final class ArchiveClassesTest {
    private static final String ARCHIVE_IN_USE =
            "SLUICE_JVM_OPTS=-XX:+PrintFlagsFinal bin/sluice-node --check-config | grep ' SharedArchiveFile '";

    private final Launcher launcher = Launcher.forNodes(1, "archive-classes", Map.of());

    @TempDir
    private Path release;

    @Test
    void itIsWrittenWithoutTheNodesSettingsAndIgnoredOnceItIsDamaged() {
        run("""
                tree=$(dirname $sluice)/..
                mkdir -p bin lib/node lib/client
                cp $tree/deploy/sluice{,-node} bin && cp -r $tree/deploy/launcher lib
                cp $tree/node/target/sluice-node.jar lib/node && ln -s $tree/node/target/lib lib/node
                cp $tree/client/cli/target/sluice-cli.jar lib/client && ln -s $tree/client/cli/target/lib lib/client
                """);

        assertThat(run("SLUICE_DATA_DIR=$PWD/data bin/sluice-node --archive-classes"))
                .contains("wrote");

        assertThat(release.resolve("data")).doesNotExist();
        assertThat(run(ARCHIVE_IN_USE)).contains("/lib/node/classes-java");
        assertThat(run("bin/sluice-node --archive-classes")).contains("is up to date");
        run("dd if=/dev/zero of=$(ls lib/node/classes-*.jsa) bs=1M seek=20 count=1 conv=notrunc");
        assertThat(run(ARCHIVE_IN_USE)).doesNotContain("/lib/node/classes-java");
        run("truncate -s 20M lib/node/classes-*.jsa");
        assertThat(run(ARCHIVE_IN_USE)).doesNotContain("/lib/node/classes-java");
    }

    private String run(String script) {
        Commands.Result result = launcher.bash("set -e; cd " + release + "\n" + script);
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }
}
