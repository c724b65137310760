package io.sluice.cluster.random;

import io.sluice.cluster.harness.NodeProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Draws faults. None blocks, and each lasts until the end of its round unless it says otherwise. */
record RandomFaults(EmbeddedCluster nodes, Moments moments, Random random) {
    private static final List<String> FILES =
            List.of(".*\\.sst", ".*\\.blob", ".*\\.seg", "MANIFEST-.*", "CURRENT", "log_\\d+-\\d+");

    /** With the last, the node takes its disk for one that hangs. */
    private static final List<Duration> SLOW_SYNCS =
            List.of(Duration.ofMillis(150), Duration.ofMillis(400), Duration.ofMillis(4_500));

    private record NodeFault(String name, Consumer<NodeProcess> make) {}

    void draw() {
        RelayNetwork network = nodes.network();
        List<NodeProcess> shuffled = new ArrayList<>(nodes.nodes());
        Collections.shuffle(shuffled, random);
        NodeProcess one = shuffled.get(0);
        NodeProcess other = shuffled.get(1);
        NodeFault fault = nodeFault();
        int choice = random.nextInt(Integer.MAX_VALUE);
        int kind = random.nextInt(100);
        if (kind < 50) {
            aim(Moments.LINES.get(choice % Moments.LINES.size()), fault);
        } else if (kind < 68) {
            nodes.note(fault.name + " on " + one);
            fault.make.accept(one);
        } else if (kind < 80) {
            nodes.note("stall from " + one + " to " + other);
            network.stall(one, other);
        } else if (kind < 87) {
            nodes.note("heal " + shuffled.subList(1, shuffled.size()));
            network.heal(shuffled.subList(1, shuffled.size()));
        } else if (kind < 93) {
            nodes.note(one + " and " + other + " trade addresses");
            network.tradeAddresses(one, other);
        } else if (kind < 95) {
            nodes.note("one connection loses its responses for good");
            network.loseOneConnection(choice);
        } else {
            damage(choice);
        }
    }

    /** Now and then makes a node slow. That outlasts the round, so a majority must also serve with such a node. */
    void drawSlowness() {
        NodeProcess node = nodes.nodes().get(random.nextInt(nodes.nodes().size()));
        int kind = random.nextInt(100);
        if (kind < 25) {
            Duration sync = SLOW_SYNCS.get(random.nextInt(SLOW_SYNCS.size()));
            Duration spell = Duration.ofSeconds(5 + random.nextInt(15));
            nodes.note("syncs of " + sync.toMillis() + " ms for " + spell.toSeconds() + " s on " + node);
            nodes.machine(node).slowDownDisk(sync, spell);
        } else if (kind < 50) {
            nodes.note("nothing reads the output of " + node);
            nodes.machine(node).stallOutput();
        }
    }

    /** Aims a fault at each moment at which none has fired yet. */
    void aimAtMissedMoments() {
        moments.missed().forEach(moment -> aim(moment, nodeFault()));
    }

    private void aim(String moment, NodeFault fault) {
        nodes.note(fault.name + " at the next '" + moment + "'");
        nodes.at(moment, node -> {
            moments.hit(moment);
            fault.make.accept(node);
        });
    }

    private NodeFault nodeFault() {
        RelayNetwork network = nodes.network();
        return switch (random.nextInt(8)) {
            case 0 ->
                new NodeFault("crash", node -> {
                    nodes.crash(node, () -> {});
                    nodes.start(node);
                });
            case 1, 2 -> new NodeFault("pause", network::stallBothWays);
            case 3 -> new NodeFault("refused connections", network::refuse);
            case 4 -> new NodeFault("one reset", network::reset);
            default ->
                new NodeFault("lost responses and a reset", node -> {
                    network.loseRaftResponses(node);
                    CompletableFuture.delayedExecutor(100, TimeUnit.MILLISECONDS)
                            .execute(() -> network.reset(node));
                });
        };
    }

    /** Always on the first node: damage can stay unnoticed for long, and must not add up to a majority. */
    private void damage(int choice) {
        NodeProcess node = nodes.nodes().get(0);
        nodes.note("crash with a damaged file on " + node);
        nodes.crash(node, () -> flipBit(node.dataDirectory(), new Random(choice)));
        nodes.start(node);
    }

    private void flipBit(Path directory, Random choices) {
        String names = FILES.get(choices.nextInt(FILES.size()));
        try (Stream<Path> all = Files.walk(directory)) {
            List<Path> files = all.filter(file -> file.getFileName().toString().matches(names)
                            && file.toFile().length() > 0)
                    .sorted()
                    .toList();
            if (!files.isEmpty()) {
                Path file = files.get(choices.nextInt(files.size()));
                byte[] bytes = Files.readAllBytes(file);
                bytes[choices.nextInt(bytes.length)] ^= 1;
                Files.write(file, bytes);
                nodes.note("flipped a bit in " + directory.relativize(file));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
