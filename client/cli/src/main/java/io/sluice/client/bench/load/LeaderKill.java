package io.sluice.client.bench.load;

import io.sluice.api.v1.AdminServiceGrpc;
import io.sluice.api.v1.NodeStatus;
import io.sluice.client.BrowseOptions;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Kills the leader of a queue with a shell command and restarts it with another. The exit codes are not trusted: the
 * cluster must report the node as unreachable and later as reachable again.
 */
public final class LeaderKill {
    /**
     * Timing.
     *
     * @param restartAfter how long the node stays down
     * @param patience how long to wait for each step: finding the leader, its failure and its return
     */
    public record Pace(Duration restartAfter, Duration patience) {
        public static final Pace USUAL = new Pace(Duration.ofSeconds(5), Duration.ofSeconds(20));
    }

    private static final Duration LOOK = Duration.ofMillis(100);

    private final SluiceClient client;
    private final KillCommands death;
    private final Pace pace;
    private final Consumer<String> progress;
    private final CompletableFuture<Optional<String>> trouble = new CompletableFuture<>();

    private LeaderKill(SluiceClient client, KillCommands death, Pace pace, Consumer<String> progress) {
        this.client = client;
        this.death = death;
        this.pace = pace;
        this.progress = progress;
    }

    /** Starts a thread that kills the current leader of the queue. */
    public static LeaderKill start(
            SluiceClient client, String queue, KillCommands death, Pace pace, Consumer<String> progress) {
        LeaderKill kill = new LeaderKill(client, death, pace, progress);
        Thread thread = new Thread(() -> kill.run(queue), "sluice-leader-kill");
        thread.setDaemon(true);
        thread.start();
        return kill;
    }

    /** Waits for the end. Returns why the leader was not killed or did not return; empty when all went well. */
    public Optional<String> awaitTrouble() throws InterruptedException {
        Duration most = Shell.TIME_MAX
                .multipliedBy(2)
                .plus(pace.restartAfter())
                .plus(pace.patience().multipliedBy(4));
        try {
            return trouble.get(most.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            return Optional.of("the death of the leader is not over after " + most.toSeconds() + " s");
        } catch (ExecutionException e) {
            throw new IllegalStateException("the thread that kills the leader ended", e.getCause());
        }
    }

    private void run(String queue) {
        try {
            Optional<String> found = killAndRestart(queue);
            found.ifPresent(progress);
            trouble.complete(found);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            trouble.complete(Optional.of("interrupted while the leader was to die"));
        } catch (RuntimeException | Error e) {
            trouble.completeExceptionally(e);
            throw e;
        }
    }

    private Optional<String> killAndRestart(String queue) throws InterruptedException {
        Optional<String> leader = awaitLeader(queue);
        if (leader.isEmpty()) {
            return Optional.of("nobody was killed: no node is known to lead the queue");
        }
        String node = leader.get();
        progress.accept("killing the leader, node " + node);
        String command = filled(death.killCommand(), node);
        long killedNanos = System.nanoTime();
        Optional<String> refused = Shell.trouble(command);
        if (refused.isPresent()) {
            return refused.map(why -> "nobody was killed: " + why);
        }
        boolean missed = sees(node, seen -> !seen.getReachable() || startedSince(killedNanos, seen));
        Optional<String> away = death.restartCommand().isBlank() ? Optional.empty() : restart(node, killedNanos);
        return missed ? away : Optional.of("nobody was killed: node " + node + " went on after '" + command + "'");
    }

    private Optional<String> restart(String node, long killedNanos) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(pace.restartAfter().toNanos());
        progress.accept("restarting node " + node);
        String command = filled(death.restartCommand(), node);
        Optional<String> refused = Shell.trouble(command);
        if (refused.isEmpty() && !sees(node, seen -> seen.getReachable() && startedSince(killedNanos, seen))) {
            refused = Optional.of("the cluster does not see it after '" + command + "'");
        }
        return refused.map(why -> "node " + node + " was killed and did not come back: " + why);
    }

    /** Sends requests for the queue until a response names its leader. */
    private Optional<String> awaitLeader(String queue) throws InterruptedException {
        return within(() -> {
            client.queues().browse(queue, BrowseOptions.upTo(1));
            return leader(client, client.queues().leaderAddress(queue));
        });
    }

    /** Returns the id of the node with this address. */
    public static Optional<String> leader(SluiceClient client, String leaderAddress) {
        return client.services().call(AdminServiceGrpc.getListNodesMethod()).getNodesList().stream()
                .filter(node -> node.getGrpcAddress().equals(leaderAddress))
                .findFirst()
                .map(NodeStatus::getNodeId);
    }

    /** Waits until the cluster reports the node in the wanted state. */
    private boolean sees(String nodeId, Predicate<NodeStatus> wanted) throws InterruptedException {
        return within(() -> client.services().call(AdminServiceGrpc.getListNodesMethod()).getNodesList().stream()
                        .filter(node -> node.getNodeId().equals(nodeId))
                        .filter(wanted)
                        .findFirst())
                .isPresent();
    }

    /** Polls until a value is present; returns empty after {@link Pace#patience}. */
    private <T> Optional<T> within(Supplier<Optional<T>> look) throws InterruptedException {
        long untilNanos = System.nanoTime() + pace.patience().toNanos();
        do {
            try {
                Optional<T> seen = look.get();
                if (seen.isPresent()) {
                    return seen;
                }
            } catch (SluiceException e) {
                // An election is in progress, or the node just failed; try again.
            }
            TimeUnit.MILLISECONDS.sleep(LOOK.toMillis());
        } while (System.nanoTime() - untilNanos < 0);
        return Optional.empty();
    }

    private static boolean startedSince(long nanos, NodeStatus node) {
        return TimeUnit.MILLISECONDS.toNanos(node.getUptimeMillis()) < System.nanoTime() - nanos;
    }

    private static String filled(String command, String nodeId) {
        return command.replace("{node}", number(nodeId));
    }

    /** Returns the number at the end of a node id, such as 2 for {@code n2}; the whole id when it has none. */
    public static String number(String nodeId) {
        String digits = nodeId.replaceAll("^.*?(\\d*)$", "$1");
        return digits.isEmpty() ? nodeId : digits;
    }
}
