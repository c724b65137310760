package io.sluice.cluster.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** A released version of the node. Its data must open, and its clusters must upgrade, for ever. */
public enum Release {
    FORMAT_1(1, "ed3c5bc148adf16981cd12b5decab22e96e84226"),
    FORMAT_4(4, "e34965bc24846bb0a41778e5ae4b746f9c86b84e"),
    FORMAT_8(8, "36da8ca1da01f8be9fc872663114a1e8856d880a"),
    FORMAT_10(10, "6b06fdfe593f9d62a7acc3d10672d618f98db059"),
    VERSION_0_3(10, "b73bab511329691491da1a2275d34ca17885cccd"),
    VERSION_0_4(15, "dafe78f4d07b0e56396383d015b4b980fc2d512e");

    private static final Duration BUILD_MAX = Duration.ofMinutes(10);
    private static final int NO_SUCH_COMMIT = 3;

    private final int format;
    private final String commit;

    Release(int format, String commit) {
        this.format = format;
        this.commit = commit;
    }

    public static Release newest() {
        return values()[values().length - 1];
    }

    /** The newest format that it understands. */
    public int format() {
        return format;
    }

    /** Whether it has placement, tiered storage and encryption at rest. */
    public boolean hasPlacement() {
        return format >= FORMAT_8.format;
    }

    /** Whether it has Firehose, queues on streams, handlers and roles. */
    public boolean hasDeliveries() {
        return format >= FORMAT_10.format;
    }

    /** Whether its recorded data has work that was stopped halfway. */
    public boolean hasRecordedUnfinishedWork() {
        return compareTo(VERSION_0_3) >= 0;
    }

    /** Whether it has bounded entries, limits and quotas, links, and filters for the handlers of queues. */
    public boolean hasLimitsAndLinks() {
        return format >= VERSION_0_4.format;
    }

    /** Whether it has topics and streams. */
    public boolean hasFanout() {
        return this != FORMAT_1;
    }

    /** Writes these files and folders of its source tree into a directory. */
    public void unpack(Path directory, String... paths) {
        String git = "git -C .. ";
        Prerequisites.require(
                Commands.attempt("sh", "-c", git + "cat-file -e " + commit).exitCode() == 0,
                "Commit " + commit,
                "use a git clone with the whole history");
        Commands.run(
                "sh",
                "-c",
                git + "archive " + commit + " " + String.join(" ", paths) + " | tar -xC '" + directory + "'");
    }

    /** Its jar, which is built from the repository's history unless the user's cache has it. */
    public Path node() {
        ProcessBuilder build = new ProcessBuilder("src/test/releases/build.sh", commit);
        build.environment().put("JAVA_HOME", System.getProperty("java.home"));
        Commands.Result built = Commands.attempt(build, BUILD_MAX);
        Prerequisites.require(
                built.exitCode() != NO_SUCH_COMMIT, "Commit " + commit, "use a git clone with the whole history");
        assertThat(built.exitCode()).as(built.output()).isZero();
        List<String> lines = built.output().lines().toList();
        return Path.of(lines.get(lines.size() - 1));
    }
}
