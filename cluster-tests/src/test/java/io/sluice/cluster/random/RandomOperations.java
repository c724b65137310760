package io.sluice.cluster.random;

import static org.awaitility.Awaitility.await;

import com.google.protobuf.MessageOrBuilder;
import com.google.protobuf.TextFormat;
import io.sluice.api.v1.CancelRelocationRequest;
import io.sluice.api.v1.EncryptionKeyStatus;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.Commands;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.Relocations;
import io.sluice.cluster.storage.KeyFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Draws what an operator does. Commands run in the background, and may fail or be refused amid the faults. */
final class RandomOperations implements AutoCloseable {
    private final EmbeddedCluster nodes;
    private final ClusterView view;
    private final String stream;
    private final List<String> keys;
    private final List<String> queues;
    private final Operator operator;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final PendingRemovals removals = new PendingRemovals();
    private CompletableFuture<?> backup = CompletableFuture.allOf();
    private CompletableFuture<?> memberChange = CompletableFuture.allOf();
    private String relocating;

    /** Also has the records of the stream uploaded to the tier. */
    RandomOperations(EmbeddedCluster nodes, ClusterView view, String stream) {
        this.nodes = nodes;
        this.view = view;
        this.stream = stream;
        this.operator = new Operator(nodes.cluster());
        try (SluiceClient client = nodes.cluster().client()) {
            keys = KeyFiles.listed(client).stream()
                    .map(EncryptionKeyStatus::getKeyId)
                    .toList();
            // Each probe must stay on its tablet.
            queues = client.queues().listQueues("").stream()
                    .map(url -> url.substring(url.lastIndexOf('/') + 1))
                    .filter(queue -> !queue.startsWith("probe"))
                    .toList();
        }
        relocating = queues.getFirst();
        operator.run("stream set " + stream + " local-retention 1s");
    }

    void draw(Random random) {
        int kind = random.nextInt(100);
        int choice = random.nextInt(Integer.MAX_VALUE);
        int tablet = random.nextInt(Integer.MAX_VALUE) % view.tablets();
        List<String> voters = view.voters(tablet);
        List<String> others = view.activeMembers().stream()
                .filter(node -> !voters.contains(node))
                .toList();
        if (kind < 40 && !others.isEmpty()) {
            var unused = start("tablet move " + tablet + " " + pick(voters, choice) + " " + pick(others, choice));
        } else if (kind < 70) {
            var unused = start("transfer " + tablet + " " + pick(voters, choice));
        } else if (kind < 74) {
            var unused = start("tablet cancel " + tablet);
        } else if (kind < 82) {
            var unused = start("stream reshard " + stream + " " + (2 + choice % 3));
        } else if (kind < 87) {
            var unused = start("encryption activate " + pick(keys, choice));
        } else if (kind < 91 && backup.isDone()) {
            backup = start("backup create " + backups());
        } else if (memberChange.isDone()) {
            changeMembers(pick(nodes.nodes(), choice));
        }
        drawRelocation(new SplittableRandom(choice), tablet);
    }

    /** Relocates a queue of the loads to a tablet of its own or to this one, or cancels the last attempt. */
    private void drawRelocation(SplittableRandom random, int tablet) {
        int kind = random.nextInt(100);
        Endpoint endpoint = nodes.cluster().endpoint(pick(nodes.nodes(), random.nextInt(Integer.MAX_VALUE)));
        if (kind < 50) {
            relocating = pick(queues, random.nextInt(Integer.MAX_VALUE));
            // Each dedicated tablet costs every round some time, so only two queues ever get one.
            var request = queues.indexOf(relocating) < 2 && random.nextBoolean()
                    ? Relocations.request(relocating, true)
                    : Relocations.request(relocating, Math.max(1, tablet));
            call("relocate", request, () -> Relocations.stub(endpoint).relocateQueue(request));
        } else if (kind < 65) {
            var request =
                    CancelRelocationRequest.newBuilder().setQueue(relocating).build();
            call(
                    "cancel the relocation",
                    request,
                    () -> Relocations.stub(endpoint).cancelRelocation(request));
        }
    }

    private void call(String verb, MessageOrBuilder request, Supplier<?> call) {
        String command =
                verb + " " + TextFormat.printer().emittingSingleLine(true).printToString(request);
        nodes.note(command);
        var unused = CompletableFuture.supplyAsync(call, threads)
                .whenComplete((_, thrown) -> nodes.note(
                        thrown == null ? "  done: " + command : "  failed: " + command + ": " + thrown.getMessage()));
    }

    private void changeMembers(NodeProcess chosen) {
        if (view.stayingMembers().contains(chosen.id()) && removals.mayRemove(chosen.id(), view.activeMembers())) {
            remove(chosen.id());
        } else {
            outsiders()
                    .findFirst()
                    .ifPresentOrElse(
                            this::add,
                            () -> removals.toRepeat(view.activeMembers()).ifPresent(this::remove));
        }
    }

    private void remove(String node) {
        removals.requested(node);
        memberChange = start("node remove --no-wait " + node);
    }

    private void add(NodeProcess outsider) {
        removals.confirmed(outsider.id());
        memberChange = start("node add --no-wait " + outsider.place());
    }

    /** Waits for the running commands, and makes every node a member again. */
    void finish() {
        threads.shutdown();
        await("the operator's commands")
                .atMost(Cluster.HEALTHY_WITHIN.multipliedBy(2))
                .until(threads::isTerminated);
        await("all nodes to be members")
                .atMost(Cluster.HEALTHY_WITHIN)
                .pollInterval(Duration.ofMillis(300))
                .until(() -> {
                    nodes.nodes().forEach(nodes::start);
                    view.refresh();
                    outsiders().forEach(node -> operator.attempt("node add --no-wait " + node.place()));
                    return view.activeMembers().size() == nodes.nodes().size();
                });
    }

    /** No relocation may be stuck, and none may have left anything behind that stops the next one. */
    void assertRelocationsEnd() {
        Relocations relocations = new Relocations(nodes.cluster());
        await("the end of the last relocation")
                .atMost(Cluster.HEALTHY_WITHIN)
                .until(relocations::last, last -> Relocations.Step.of(last) == Relocations.Step.ENDED);
        List.of(1, 2).forEach(tablet -> relocations.complete(Relocations.request(relocating, tablet)));
    }

    void assertBackupIsWhole() {
        await("a backup")
                .atMost(Cluster.HEALTHY_WITHIN)
                .untilAsserted(() -> operator.run("backup create " + backups()));
        operator.run("backup verify " + backups());
    }

    private Stream<NodeProcess> outsiders() {
        return nodes.nodes().stream().filter(node -> !view.stayingMembers().contains(node.id()));
    }

    private Path backups() {
        return nodes.cluster().directory().resolve("backups");
    }

    private CompletableFuture<?> start(String command) {
        nodes.note(command);
        return CompletableFuture.runAsync(
                () -> {
                    Commands.Result result = operator.attempt(command);
                    nodes.note("  "
                            + (result.exitCode() == 0
                                    ? "done: " + command
                                    : "failed: " + command + ": "
                                            + result.output()
                                                    .lines()
                                                    .findFirst()
                                                    .orElse("")));
                },
                threads);
    }

    private static <T> T pick(List<T> all, int choice) {
        return all.get(choice % all.size());
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
