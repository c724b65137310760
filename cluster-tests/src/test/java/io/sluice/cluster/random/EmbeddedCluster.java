package io.sluice.cluster.random;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.MoreExecutors;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.Directories;
import io.sluice.cluster.harness.NodeProcess;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** Nodes in this JVM, linked by a {@link RelayNetwork}, with a record of all that was done to them. Thread-safe. */
final class EmbeddedCluster implements AutoCloseable {
    private static final String REMOVED = "was removed from its cluster";

    /** Ratis's line for each entry. The arguments are the replica's thread, the index and the entry. */
    private static final String APPLYING = "{}: applying nextIndex={}, nextLog={}";

    private final Cluster cluster;
    private final RelayNetwork network;
    private final RaftInvariants invariants = new RaftInvariants();
    private final RequestHolds holds = new RequestHolds();
    private final ThreadPauses pauses = new ThreadPauses();
    private final Map<NodeProcess, ExecutorService> supervisors = new HashMap<>();
    private final Map<NodeProcess, SimulatedMachine> machines = new HashMap<>();
    private final Set<NodeProcess> removed = ConcurrentHashMap.newKeySet();
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final List<String> deaths = new CopyOnWriteArrayList<>();
    private final Queue<Trigger> triggers = new ConcurrentLinkedQueue<>();

    private record Trigger(String line, Consumer<NodeProcess> fault) {}

    EmbeddedCluster(ClusterPlan plan, Path directory) throws IOException {
        cluster = Cluster.prepare(plan, directory, "n");
        network = new RelayNetwork(cluster.nodes(), () -> new RaftFrames(invariants, holds));
        for (NodeProcess node : cluster.nodes()) {
            supervisors.put(node, Executors.newSingleThreadExecutor());
            machines.put(node, new SimulatedMachine());
            node.startBy((file, variables) -> launch(node, file, variables));
        }
    }

    Cluster cluster() {
        return cluster;
    }

    List<NodeProcess> nodes() {
        return cluster.nodes();
    }

    RelayNetwork network() {
        return network;
    }

    RaftInvariants invariants() {
        return invariants;
    }

    RequestHolds holds() {
        return holds;
    }

    ThreadPauses pauses() {
        return pauses;
    }

    /** Fails if a node has ended by itself, or if a replica has broken a rule of Raft. */
    void assertSafe() {
        assertThat(invariants.violations()).as("broken rules of Raft").isEmpty();
        assertThat(deaths).as("nodes that ended by themselves").isEmpty();
    }

    SimulatedMachine machine(NodeProcess node) {
        return Objects.requireNonNull(machines.get(node));
    }

    /** Ends all faults of the network, the disks and the outputs. */
    void healAll() {
        network.heal(nodes());
        machines.values().forEach(SimulatedMachine::heal);
    }

    void note(String event) {
        String line = LocalTime.now(ZoneId.systemDefault()).truncatedTo(ChronoUnit.MILLIS) + " " + event;
        events.add(line);
        append(cluster.directory().resolve("events.log"), line + "\n");
    }

    List<String> events() {
        return events;
    }

    /** Cuts a node off at once, and stops it. Does not block. */
    void crash(NodeProcess node, Runnable whileDown) {
        network.setCrashed(node, true);
        supervisor(node).execute(() -> {
            node.kill();
            if (!node.isAlive()) {
                whileDown.run();
            }
        });
    }

    /** Starts a node unless it runs. Does not block. */
    void start(NodeProcess node) {
        supervisor(node).execute(node::start);
    }

    /** Makes a fault on the next node that logs a text, before that thread goes on. */
    void at(String line, Consumer<NodeProcess> fault) {
        triggers.add(new Trigger(line, fault));
    }

    void clearTriggers() {
        triggers.clear();
    }

    @Override
    public void close() {
        machines.values().forEach(SimulatedMachine::heal);
        pauses.end();
        holds.close();
        nodes().forEach(node -> crash(node, () -> {}));
        supervisors
                .values()
                .forEach(supervisor -> MoreExecutors.shutdownAndAwaitTermination(supervisor, Cluster.HEALTHY_WITHIN));
        cluster.close();
        network.close();
    }

    private ExecutorService supervisor(NodeProcess node) {
        return Objects.requireNonNull(supervisors.get(node));
    }

    private Process launch(NodeProcess node, Path file, Map<String, String> variables) {
        if (removed.remove(node)) {
            note(node + " was removed, and gets an empty disk");
            Directories.delete(node.dataDirectory());
        }
        network.setCrashed(node, false);
        return NodeLoader.of(node)
                .start(
                        file,
                        variables,
                        port -> network.resolve(node, port),
                        line -> logged(node, line),
                        () -> network.setCrashed(node, true),
                        (format, arguments) -> beforeLine(node, format, arguments),
                        machine(node));
    }

    private void beforeLine(NodeProcess node, String format, List<Object> arguments) {
        if (format.equals(APPLYING)) {
            String group = arguments.get(0).toString().replaceFirst(".*@(group-\\w+).*", "$1");
            invariants.applying(node.id(), group, (Long) arguments.get(1), (String) arguments.get(2));
        }
        machine(node).beforeLine(format);
        pauses.beforeLine(format);
    }

    private void logged(NodeProcess node, String line) {
        append(node.log(), line);
        if (line.contains(REMOVED)) {
            removed.add(node);
        } else if (line.startsWith("sluice-node: ") || line.contains("fatal error")) {
            deaths.add(node + " " + line);
        }
        for (Trigger trigger : List.copyOf(triggers)) {
            if (line.contains(trigger.line) && triggers.remove(trigger)) {
                note("hit " + node + " at '" + trigger.line + "'");
                trigger.fault.accept(node);
            }
        }
    }

    /** Not through a channel, which fails on an interrupted thread. */
    private static void append(Path file, String text) {
        try (OutputStream out = new FileOutputStream(file.toFile(), true)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
