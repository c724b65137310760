package io.sluice.cluster.listeners;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.Launcher;
import io.sluice.cluster.harness.NodeStarts;
import io.sluice.cluster.harness.Ports;
import io.sluice.cluster.harness.Prerequisites;
import io.sluice.cluster.listeners.ListeningSockets.Listener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** In every set-up that we ship, a caller without a credential gets only what the manual lists as public. */
@Tag("operations")
@Timeout(600)
final class ClosedListenersTest {
    private static final int PORTS_OF_THE_WARM_UP = 2 * Machine.PORTS;

    @BeforeAll
    static void needsLinux() {
        Prerequisites.require(Files.exists(Path.of("/proc/net/tcp")), "Linux", "run it there");
    }

    @ParameterizedTest
    @EnumSource
    void onlyWhatIsPublicAnswers(Setup setup) throws Exception {
        Path folder = Path.of("target", "clusters", "listeners-" + setup).toAbsolutePath();
        Directories.delete(folder);
        List<Machine> machines = setup.prepare(Files.createDirectories(folder));
        List<Integer> ports = Ports.free(Machine.PORTS * machines.size());
        // The warm-up listens too. Once is enough, because the set-ups do not change it.
        boolean warmsUp = setup == Setup.COMPOSE;
        List<Process> nodes = new ArrayList<>();
        try {
            for (Machine machine : machines) {
                nodes.add(machine.start(ports, warmsUp && nodes.isEmpty()));
            }
            for (Machine machine : machines) {
                await("the start of the node in " + machine.root())
                        .atMost(Cluster.HEALTHY_WITHIN.multipliedBy(2))
                        .until(() -> Files.readString(machine.log()).contains("node started"));
                NodeStarts.addFrom(machine.log(), Files.readString(machine.log()));
            }
            List<ProcessHandle> handles = nodes.stream().map(Process::toHandle).toList();
            int expected = ports.size() + (warmsUp ? PORTS_OF_THE_WARM_UP : 0);
            assertOnlyWhatIsPublic(answersAt(await("all ports")
                    .atMost(Cluster.HEALTHY_WITHIN)
                    .until(() -> listeners(handles), found -> found.size() >= expected)));
        } finally {
            for (Process node : nodes) {
                node.destroyForcibly().waitFor();
            }
        }
        Directories.delete(folder);
    }

    @Test
    void aLocalClusterWithKeysIsClosedToo() throws Exception {
        assertOnlyWhatIsPublic(answersOfLocalCluster(3, "--access=keys"));
    }

    /** Also shows that the stranger finds each kind of open door. */
    @Test
    void developmentModeIsOpenButOnlyOnLoopback() throws Exception {
        assertThat(answersOfLocalCluster(1, "--nodes=1"))
                .containsKeys(
                        "/metrics",
                        "/bucket-events/queue/orders",
                        "SQS ListQueues",
                        "SNS ListTopics",
                        "sluice.api.v1.QueueService/ListQueues",
                        "JSON sluice.api.v1.AdminService/ListNodes",
                        "sluice.peer.v1.PeerService/Status",
                        Stranger.RAFT_CONNECTION);
    }

    private static Map<String, String> answersOfLocalCluster(int nodes, String option) throws Exception {
        Launcher launcher = Launcher.forNodes(nodes, "listeners-up", Map.of());
        try {
            var started = launcher.run("up", "--port=" + launcher.port(), option);
            assertThat(started.exitCode()).as(started.output()).isZero();
            List<ProcessHandle> processes = new ArrayList<>();
            for (int node = 1; node <= nodes; node++) {
                String pid = Files.readString(launcher.data().resolve("n" + node + "/pid"));
                processes.add(ProcessHandle.of(Long.parseLong(pid.strip())).orElseThrow());
            }
            List<Listener> listeners = listeners(processes);
            assertThat(listeners).hasSize(nodes * Machine.PORTS).allMatch(Listener::onLoopback);
            return answersAt(listeners);
        } finally {
            launcher.run("down");
            launcher.deleteData();
        }
    }

    private static List<Listener> listeners(List<ProcessHandle> processes) throws IOException {
        List<Listener> listeners = new ArrayList<>();
        for (ProcessHandle process : processes) {
            listeners.addAll(ListeningSockets.of(process));
        }
        return listeners;
    }

    private static Map<String, String> answersAt(List<Listener> listeners) throws Exception {
        Stranger stranger = new Stranger();
        Map<String, String> answers = new TreeMap<>();
        // Those of the warm-up first, while they are open.
        for (Listener listener : listeners.stream()
                .sorted(Comparator.comparing(Listener::onLoopback).reversed())
                .toList()) {
            answers.putAll(stranger.answersAt(listener.port()));
        }
        return answers;
    }

    private static void assertOnlyWhatIsPublic(Map<String, String> answers) throws IOException {
        assertThat(answers)
                .as("the stranger has reached both APIs")
                .containsKeys("/healthz", "grpc.health.v1.Health/Check");
        List<String> listed = listedAsPublic();
        answers.keySet().removeIf(route -> listed.stream().anyMatch(name -> isNamed(route, name)));
        assertThat(answers).isEmpty();
    }

    /** The name of a path or of a gRPC service includes what is below it. That of an operation, all its protocols. */
    private static boolean isNamed(String route, String name) {
        return route.equals(name) || route.startsWith(name + "/") || route.matches(".*[ /]" + Pattern.quote(name));
    }

    /** What the first column of the manual's table has as code. */
    private static List<String> listedAsPublic() throws IOException {
        String section = Files.readString(Path.of("../node/docs/security.md"))
                .replaceFirst("(?s).*\n## What is public\n(.*?)\n## .*", "$1");
        return section.lines()
                .filter(line -> line.startsWith("| "))
                .flatMap(row -> Pattern.compile("`(.+?)`")
                        .matcher(row.split("\\|", -1)[1])
                        .results())
                .map(code -> code.group(1))
                .toList();
    }
}
