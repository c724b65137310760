package io.sluice.client.cli.local;

import com.fasterxml.jackson.databind.node.TextNode;
import io.sluice.client.cli.admin.Authority;
import io.sluice.client.cli.admin.DurableFiles;
import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.GlobalOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The directory of a cluster on this machine, with a folder for each node. It need not exist. */
record LocalCluster(Installation installation, Path data) {
    private static final String BUCKETS = "buckets";

    static final int NODES_MAX = 9;
    static final int USUAL_PORT = 4565;
    static final int PORTS_PER_NODE = 10;

    private static final int SECRET_BYTES = 30;
    private static final String SEALING_FILE = "sealing.key";

    static LocalCluster of(GlobalOptions options) {
        Installation installation = Installation.ofProcess()
                .orElseThrow(() -> new CommandFailure(
                        ExitCode.USAGE, "a cluster on this machine needs deploy/sluice or bin/sluice"));
        Path data = options.data()
                .or(() -> options.variable("SLUICE_DATA").map(Path::of))
                .orElse(installation.usualData());
        // The shell's name for the working directory, because running nodes are found by the text of their paths.
        return new LocalCluster(
                installation,
                Path.of(options.variable("PWD").orElse(""))
                        .resolve(data)
                        .toAbsolutePath()
                        .normalize());
    }

    List<LocalNode> nodes() throws IOException {
        return planned(NODES_MAX).stream()
                .filter(node -> Files.exists(node.configuration()))
                .toList();
    }

    LocalNode node(int number) throws IOException {
        return nodes().stream()
                .filter(node -> node.number() == number)
                .findFirst()
                .orElseThrow(
                        () -> new CommandFailure(ExitCode.NOT_FOUND, "there is no node " + number + " in " + data));
    }

    int running() throws IOException {
        int count = 0;
        for (LocalNode node : nodes()) {
            count += node.state() == LocalNode.State.RUNNING ? 1 : 0;
        }
        return count;
    }

    Path authority() {
        return data.resolve("tls/ca.pem");
    }

    boolean hasTls() {
        return Files.exists(authority());
    }

    boolean needsKeys() {
        return Files.exists(data.resolve("access"));
    }

    /** The variables that lead to this cluster. Of the given ones, only the user's key and certificate still count. */
    Map<String, String> environment(Map<String, String> given) throws IOException {
        Map<String, String> variables = new HashMap<>(given);
        variables.values().removeIf(String::isEmpty);
        variables.put(
                "SLUICE_ENDPOINTS", nodes().stream().map(LocalNode::address).collect(Collectors.joining(",")));
        if (hasTls()) {
            variables.put("SLUICE_TLS_CA", authority().toString());
        } else {
            variables.keySet().removeIf(name -> name.startsWith("SLUICE_TLS_"));
        }
        if (needsKeys()
                && !variables.containsKey("SLUICE_CREDENTIALS")
                && !variables.containsKey("SLUICE_TOKEN_FILE")) {
            variables.putIfAbsent(
                    "SLUICE_CREDENTIALS_FILE", data.resolve("root.key").toString());
        }
        return variables;
    }

    void create(int count, int port, boolean tls, boolean keys) throws IOException {
        LocalNode.requireFree(port);
        Files.createDirectories(data);
        DurableFiles.write(data.resolve("port"), port + "\n");
        if (keys) {
            DurableFiles.writeSecret(data.resolve("root.key"), "root:" + newSecret());
            DurableFiles.write(data.resolve("access"), "keys\n");
        }
        if (tls) {
            Authority.in(data.resolve("tls")).issue(count, List.of(), "client", Authority.USUAL_DAYS);
        }
        List<LocalNode> nodes = planned(count);
        for (LocalNode node : nodes) {
            Files.createDirectories(node.folder());
            DurableFiles.write(node.configuration(), configuration(node, nodes));
        }
    }

    /** Puts a link to one secret into each data directory, where a node with access keys looks for its sealing file. */
    void shareSealingFile() throws IOException {
        Path shared = data.resolve(SEALING_FILE);
        if (!Files.exists(shared)) {
            DurableFiles.writeSecret(shared, newSecret());
        }
        for (LocalNode node : nodes()) {
            Path directory = Files.createDirectories(node.folder().resolve("data"));
            Path link = directory.resolve(SEALING_FILE);
            if (Files.notExists(link, LinkOption.NOFOLLOW_LINKS)) {
                Files.createSymbolicLink(link, directory.relativize(shared));
            }
        }
    }

    private static String newSecret() {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        return Base64.getEncoder().encodeToString(secret) + "\n";
    }

    private List<LocalNode> planned(int count) throws IOException {
        Path file = data.resolve("port");
        int first = Files.exists(file) ? Integer.parseInt(Files.readString(file).strip()) : USUAL_PORT;
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> new LocalNode(
                        installation, number, data.resolve("n" + number), first + PORTS_PER_NODE * (number - 1)))
                .toList();
    }

    private String configuration(LocalNode node, List<LocalNode> members) {
        String id = "n" + node.number();
        List<String> lines = new ArrayList<>(List.of(
                "# Written by sluice up; config/node.yaml explains every key.",
                "nodeId: " + id,
                "dataDir: " + quoted(id + "/data"),
                "firehose: {directory: " + quoted(BUCKETS) + "}"));
        if (needsKeys()) {
            lines.add("access: {mode: keys, rootKeyFile: " + quoted("root.key") + "}");
        }
        lines.addAll(List.of("cluster:", "  members:"));
        for (LocalNode member : members) {
            int port = member.grpcPort();
            lines.add("    - {id: n%s, host: 127.0.0.1, grpcPort: %s, httpPort: %s, peerPort: %s}"
                    .formatted(member.number(), port, port + 1, port + 2));
        }
        if (hasTls()) {
            lines.addAll(List.of(
                    "tls:",
                    "  certificateFile: " + quoted("tls/" + id + ".pem"),
                    "  keyFile: " + quoted("tls/" + id + ".key"),
                    "  clientCaFile: " + quoted("tls/ca.pem"),
                    "  clientScopes: [{name: client, allow: [\"*\"], on: [\"*\"]}]",
                    "  peerCaFile: " + quoted("tls/ca.pem")));
        }
        return String.join("\n", lines) + "\n";
    }

    private String quoted(String file) {
        return TextNode.valueOf(data.resolve(file).toString()).toString();
    }

    /** Has a folder for each bucket of Firehose. */
    Path buckets() {
        return data.resolve(BUCKETS);
    }
}
