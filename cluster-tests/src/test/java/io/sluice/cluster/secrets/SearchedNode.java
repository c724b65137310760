package io.sluice.cluster.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.harness.Commands;
import io.sluice.cluster.harness.Launcher;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.regions.Region;

/** A node of the launcher, whose commands, files and processes must show none of the planted secrets. */
record SearchedNode(Launcher launcher, Map<String, String> environment, PlantedSecrets secrets) {
    void searchProcesses() throws IOException {
        ProcessHandle node = ProcessHandle.of(Long.parseLong(
                        Files.readString(launcher.data().resolve("n1/pid")).strip()))
                .orElseThrow();
        Stream.concat(Stream.of(node), node.descendants())
                .forEach(one -> search("a process", one.info().commandLine().orElseThrow()));
    }

    /** Logs, the data directory, backups, a restore, delivered objects and certificates. */
    void searchFiles() throws IOException {
        assertThat(secrets.inFiles(
                        launcher.data(),
                        List.of(
                                launcher.data().resolve("root.key"),
                                launcher.data().resolve("sealing.key"))))
                .isEmpty();
        assertThat(openToOthers()).isEmpty();
    }

    List<Path> openToOthers() throws IOException {
        List<Path> open = new ArrayList<>();
        try (Stream<Path> all = Files.walk(launcher.data())) {
            for (Path path : all.filter(path -> !Files.isSymbolicLink(path)).toList()) {
                if (!PosixFilePermissions.toString(Files.getPosixFilePermissions(path))
                        .endsWith("------")) {
                    open.add(path);
                }
            }
        }
        return open;
    }

    void search(String what, String text) {
        assertThat(secrets.in(text)).as("%s: %s", what, text).isEmpty();
    }

    /** Expects success. */
    String sluice(String key, String words) {
        Commands.Result result = attempt(key, words);
        assertThat(result.exitCode()).as("%s: %s", words, result.output()).isZero();
        return result.output();
    }

    /** Searches all that a command prints. */
    Commands.Result attempt(String key, String words) {
        Map<String, String> variables = new HashMap<>(environment);
        if (!key.isEmpty()) {
            variables.put("SLUICE_CREDENTIALS", key);
        }
        Commands.Result result = launcher.with(variables).bash("umask 022; \"$sluice\" " + words);
        search(words, result.output());
        return result;
    }

    ReadingCalls as(String key) {
        return new ReadingCalls("http://127.0.0.1:" + (launcher.port() + 1), key);
    }

    <B extends AwsClientBuilder<B, C>, C> C aws(B builder, String key) {
        String[] parts = key.split(":", 2);
        return builder.endpointOverride(URI.create(as(key).address()))
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(parts[0], parts[1])))
                .build();
    }
}
