package io.sluice.client.cli.local;

import io.sluice.api.v1.AdminServiceGrpc;
import io.sluice.api.v1.ListNodesResponse;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.cli.admin.Readiness;
import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.GlobalOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Waits for starting nodes. A start may take any time, as long as something shows that it goes on. */
final class StartWait {
    private static final long QUIET_SECONDS_MAX = 60;
    private static final long POLL_MILLIS = 200;

    /** A poll starts processes and calls every node, which takes CPU from a warm-up. */
    private static final long WARM_UP_POLL_MILLIS = 500;

    private static final Duration CALL = Duration.ofSeconds(5);

    private final boolean awaitsWarmUp;
    private String lastSigns = "";
    private long lastSeconds;
    private int warmUpPolls;

    /** @param awaitsWarmUp false for a new cluster, which is ready while it warms up */
    StartWait(boolean awaitsWarmUp) {
        this.awaitsWarmUp = awaitsWarmUp;
    }

    /** Returns when the started nodes serve, so many are reachable and warm, and every tablet has a leader. */
    void await(
            LocalCluster cluster, GlobalOptions options, List<LocalNode> started, int reachable, PrintWriter progress)
            throws IOException, InterruptedException {
        options.useEnvironment(cluster.environment(Map.of()));
        String logs = cluster.installation().name() + " logs ";
        try (SluiceClient client = options.open(CALL)) {
            while (true) {
                TimeUnit.MILLISECONDS.sleep(warmUpPolls == 0 ? POLL_MILLIS : WARM_UP_POLL_MILLIS);
                String signs = starting(started, logs);
                signs = signs.isEmpty() ? missing(client, reachable, progress) : signs;
                if (signs.isEmpty()) {
                    return;
                }
                if (!goesOn(signs, TimeUnit.NANOSECONDS.toSeconds(System.nanoTime()))) {
                    throw new CommandFailure(
                            ExitCode.ERROR,
                            "the cluster is not ready, and nothing has changed for " + QUIET_SECONDS_MAX + " s ("
                                    + signs + "); see: " + logs + "N");
                }
            }
        }
    }

    boolean goesOn(String signs, long nowSeconds) {
        if (!signs.equals(lastSigns)) {
            lastSigns = signs;
            lastSeconds = nowSeconds;
        }
        return nowSeconds - lastSeconds < QUIET_SECONDS_MAX;
    }

    /** The nodes that do not listen yet, and for how long they have computed. */
    private static String starting(List<LocalNode> nodes, String logs) throws IOException {
        List<String> signs = new ArrayList<>();
        for (LocalNode node : nodes) {
            Optional<String> cpuTime = node.cpuTime();
            if (cpuTime.isEmpty()) {
                throw new CommandFailure(
                        ExitCode.ERROR,
                        "node " + node.number() + " ended while it started; all it said: " + logs + node.number() + "\n"
                                + LocalNode.output(
                                        List.of("tail", "-n", "5", node.log().toString())));
            }
            if (!node.listens()) {
                signs.add("node " + node.number() + " does not listen after " + cpuTime.get() + " of CPU");
            }
        }
        return String.join(", ", signs);
    }

    private String missing(SluiceClient client, int reachable, PrintWriter progress) {
        try {
            ListNodesResponse cluster = client.services().call(AdminServiceGrpc.getListNodesMethod());
            Readiness readiness = Readiness.of(
                    cluster,
                    client.services()
                            .call(AdminServiceGrpc.getListTabletsMethod())
                            .getTabletsList());
            return readiness.ready(reachable)
                    ? warmingUp(awaitsWarmUp ? Readiness.warmingUp(cluster) : List.of(), progress)
                    : readiness.toString();
        } catch (SluiceException e) {
            return "no node tells the state of the tablets";
        }
    }

    /** A node ends its warm-up by itself, so each poll counts as progress. */
    private String warmingUp(List<String> nodes, PrintWriter progress) {
        if (!nodes.isEmpty() && warmUpPolls++ == 0) {
            progress.println("warming up " + String.join(", ", nodes));
        }
        return nodes.isEmpty() ? "" : "warming up, poll " + warmUpPolls;
    }
}
