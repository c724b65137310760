package io.sluice.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.harness.Commands;
import io.sluice.cluster.harness.Launcher;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the launcher makes of the user's JVM options, of symbolic links and of the health file. Starts no node. */
@Tag("tools")
final class LauncherOptionsTest {
    private final Launcher launcher = Launcher.forNodes(1, "launcher-options", Map.of());

    @TempDir
    private Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            JAVA_TOOL_OPTIONS | -XX:+UseG1GC                  | $sluice --version           | UseG1GC true
            JDK_JAVA_OPTIONS  | -Xms1g                        | $sluice --version           | InitialHeapSize 1073741824
            JAVA_TOOL_OPTIONS | -Xshare:off                   | $sluice --version           | UseSerialGC true
            SLUICE_JVM_OPTS   | -XX:+UseG1GC                  | $sluice dev --help          | UseG1GC true
            SLUICE_JVM_OPTS   | -Xmx40m                       | $sluice dev --help          | MaxHeapSize 41943040
            SLUICE_JVM_OPTS   | -Xms1g                        | $sluice-node --check-config | MaxHeapSize 1073741824
            SLUICE_JVM_OPTS   | -Xms64m                       | $sluice-node --check-config | MaxHeapSize 671088640
            SLUICE_JVM_OPTS   | -Xmx256m                      | $sluice-node --check-config | MaxHeapSize 268435456
            SLUICE_JVM_OPTS   | -XX:MaxTenuringThreshold=0    | $sluice-node --check-config | UseG1GC true
            SLUICE_JVM_OPTS   | -Xss1m                        | $sluice-node --check-config | InitialHeapSize 50331648
            SLUICE_JVM_OPTS   | -XX:+UseParallelGC            | $sluice-node --check-config | InitialHeapSize 671088640
            JAVA_TOOL_OPTIONS | -XX:+UseParallelGC            | $sluice-node --check-config | NewRatio 1
            SLUICE_JVM_OPTS   | -XX:SoftMaxHeapSize=500m      | $sluice-node --check-config | MaxHeapSize 671088640
            JAVA_TOOL_OPTIONS | -XX:+UseSerialGC              | $sluice-node --check-config | UseG1GC false
            _JAVA_OPTIONS     | -XX:+UseG1GC -XX:MaxRAM=2g    | $sluice-node --check-config | MaxHeapSize 536870912
            """)
    void theUsersOptionsHold(String variable, String options, String command, String flag) {
        Commands.Result result = launcher.with(
                        Map.of(variable, options + " -XX:+PrintFlagsFinal", "NODE_HEAP_MB", "640"))
                .bash(command);

        assertThat(result.exitCode()).as(result.output()).isZero();
        assertThat(result.output()).containsPattern(" " + flag.replace(" ", " += ") + " ");
    }

    @Test
    void theOptionsThatComeWithTheParallelCollectorYieldToo() {
        theUsersOptionsHold(
                "JAVA_TOOL_OPTIONS",
                "-XX:+UseParallelGC -XX:-AlwaysPreTouch",
                "$sluice-node --check-config",
                "AlwaysPreTouch false");
    }

    @ParameterizedTest
    @CsvSource({"Diagnostic", "Experimental"})
    void theUserMayUnlockOptionsThatTheLauncherUnlocksToo(String kind) {
        String name = "Unlock" + kind + "VMOptions";

        theUsersOptionsHold("SLUICE_JVM_OPTS", "-XX:+" + name, "$sluice-node --check-config", name + " true");
    }

    @Test
    void optionsInAFileHoldToo() throws IOException {
        Path file = Files.writeString(folder.resolve("options"), "-XX:+UseG1GC\r\n");

        theUsersOptionsHold("JDK_JAVA_OPTIONS", "@" + file, "$sluice --version", "UseG1GC true");
    }

    @Test
    void itIsFoundThroughAChainOfLinks() {
        Commands.Result result = launcher.bash("cd " + folder
                + " && mkdir 'a b' && ln -s $sluice first && ln -s ../first 'a b/second' && 'a b/second' --version");

        assertThat(result.exitCode()).as(result.output()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"0, ready, 0 0", "0, not ready: warming up, 1 0", "60, ready, 1 1"})
    void theHealthFileTellsReadinessAndLiveness(int ageSeconds, String state, String exitCodes) throws IOException {
        Path file = Files.writeString(
                folder.resolve("health"), (Instant.now().getEpochSecond() - ageSeconds) + " " + state + "\n");

        Commands.Result result = launcher.with(Map.of("SLUICE_HEALTH_FILE", file.toString()))
                .bash("$sluice-node --health; ready=$?; $sluice-node --health live; echo $ready $?");

        assertThat(result.output().strip()).endsWith(exitCodes);
    }
}
