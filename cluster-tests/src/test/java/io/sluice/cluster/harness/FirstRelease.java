package io.sluice.cluster.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The node of the first release, built from the repository's own history and kept for later runs. Where this build has
 * its libraries nothing is downloaded, for the release has the same.
 */
public final class FirstRelease {
    private static final String COMMIT = "ed3c5bc148adf16981cd12b5decab22e96e84226";
    private static final Path DIRECTORY = Path.of("target", "released", "first").toAbsolutePath();
    private static final long BUILD_MINUTES_MAX = 10;

    private FirstRelease() {}

    /** Its jar, which is built before if need be. */
    public static synchronized Path node() {
        Path jar = DIRECTORY.resolve("node/target/sluice-node.jar");
        Path built = DIRECTORY.resolve("built");
        try {
            if (!Files.exists(built)) {
                Directories.delete(DIRECTORY);
                Files.createDirectories(DIRECTORY);
                unpack();
                build();
                Files.createFile(built);
            }
            return jar;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot build the first release in " + DIRECTORY, e);
        }
    }

    private static void unpack() {
        String archive = DIRECTORY.resolve("source.tar").toString();
        Commands.Result archived = Commands.attempt("git", "-C", "..", "archive", "--output", archive, COMMIT);
        if (archived.exitCode() != 0) {
            throw new IllegalStateException("commit " + COMMIT + " is not there: the test needs a clone with the whole"
                    + " history, as 'git fetch --unshallow' makes it; git said: " + archived.output());
        }
        Commands.run("tar", "-xf", archive, "-C", DIRECTORY.toString());
    }

    private static void build() throws IOException {
        if (!maven(List.of("-o")) && !maven(List.of())) {
            throw new IllegalStateException("the first release does not build; see " + log());
        }
    }

    private static Path log() {
        return DIRECTORY.resolve("build.log");
    }

    private static boolean maven(List<String> options) throws IOException {
        List<String> command = new ArrayList<>(List.of("./mvnw", "-B", "-q", "-Dquick", "-Dmaven.test.skip"));
        command.addAll(options);
        command.addAll(List.of("-pl", "node", "-am", "package"));
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(DIRECTORY.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().put("MAVEN_OPTS", "-XX:+UseParallelGC " + String.join(" ", NodeProcess.C1_ONLY));
        Process process = builder.start();
        try {
            if (process.waitFor(BUILD_MINUTES_MAX, TimeUnit.MINUTES)) {
                return process.exitValue() == 0;
            }
            process.destroyForcibly();
            return false;
        } catch (InterruptedException e) {
            process.destroyForcibly();
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while the first release was built", e);
        }
    }
}
