package io.sluice.cluster.listeners;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A machine or container of a {@link Setup}.
 *
 * @param root stands in for its file system
 * @param configuration its node.yaml
 */
record Machine(Path root, String configuration, Map<String, String> variables) {
    static final int PORTS = 3;

    private static final int FIRST_USUAL_PORT = 4565;
    private static final Pattern USUAL_PORT = Pattern.compile("\\b456[5-7]\\b");

    void mount(Path volume, String path) throws IOException {
        Path link = Path.of(root + path);
        Files.createDirectories(link.getParent());
        Files.createSymbolicLink(link, Files.createDirectories(volume));
    }

    String withOwnPaths(String text) {
        return text.replaceAll("/(etc|run|var/lib|tmp)/sluice", Matcher.quoteReplacement(root.toString()) + "$0");
    }

    Path log() {
        return root.resolve("node.log");
    }

    /**
     * Starts its node.
     *
     * @param ports for all members, who share this machine's loopback
     */
    Process start(List<Integer> ports, boolean warmsUp) throws IOException {
        Files.createDirectories(root.resolve("tmp"));
        Path file = Files.writeString(root.resolve("node.yaml"), moved(configuration, ports));
        ProcessBuilder node = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "@" + Path.of("../deploy/launcher/node.options").toAbsolutePath(),
                        "-Xmx640m",
                        "-XX:TieredStopAtLevel=1",
                        "-jar",
                        System.getProperty("sluice.node.jar"),
                        "--config",
                        file.toString())
                .redirectErrorStream(true)
                .redirectOutput(log().toFile());
        node.environment().keySet().removeIf(name -> name.startsWith("SLUICE_"));
        variables.forEach((name, value) -> node.environment().put(name, moved(value, ports)));
        node.environment().put("SLUICE_WARM_UP_MAX", warmsUp ? "60s" : "0s");
        return node.start();
    }

    private String moved(String text, List<Integer> ports) {
        Map<String, Integer> members = new HashMap<>();
        return USUAL_PORT
                .matcher(withOwnPaths(text).replaceAll("\\bhost: [\\w.-]+", "host: 127.0.0.1"))
                .replaceAll(port -> {
                    int member = members.merge(port.group(), 1, Integer::sum) - 1;
                    return ports.get(member * PORTS + Integer.parseInt(port.group()) - FIRST_USUAL_PORT)
                            .toString();
                });
    }
}
