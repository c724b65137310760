package io.sluice.client.cli.admin;

import io.sluice.api.v1.AdminServiceGrpc;
import io.sluice.api.v1.ListNodesResponse;
import io.sluice.api.v1.NodeStatus;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.Seconds;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "await-ready",
        mixinStandardHelpOptions = true,
        description = "Waits until every node is reachable and has all its replicas, and every tablet has a leader;"
                + " prints the endpoints. Within the timeout it also waits for nodes that warm up.")
public final class AwaitReadyCommand implements Callable<Integer> {
    private static final Duration LOOK = Duration.ofMillis(200);
    private static final Duration CALL = Duration.ofSeconds(2);

    @Mixin
    private Cluster cluster;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "60",
            description = "Maximum time to wait (default: ${DEFAULT-VALUE}).",
            converter = Seconds.class)
    private int timeoutSeconds;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            defaultValue = "1",
            description = "Minimum number of nodes in the cluster (default: ${DEFAULT-VALUE}).")
    private int nodesMin;

    @Option(names = "--reachable", paramLabel = "N", description = "Minimum number of reachable nodes (default: all).")
    private @Nullable Integer reachableMin;

    @Override
    public Integer call() throws InterruptedException {
        long untilNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
        return cluster.await(CALL, (client, out) -> await(client, out, untilNanos));
    }

    private int await(SluiceClient client, Output out, long untilNanos) throws InterruptedException {
        String shown = "";
        while (true) {
            @Nullable ListNodesResponse found = null;
            boolean serves;
            String seen;
            try {
                found = client.services().call(AdminServiceGrpc.getListNodesMethod());
                Readiness readiness = Readiness.of(
                        found,
                        client.services()
                                .call(AdminServiceGrpc.getListTabletsMethod())
                                .getTabletsList());
                boolean ready = reachableMin == null ? readiness.ready() : readiness.ready(reachableMin);
                serves = ready && readiness.nodes() >= nodesMin;
                List<String> warming = Readiness.warmingUp(found);
                if (serves && (warming.isEmpty() || System.nanoTime() - untilNanos >= 0)) {
                    print(found, out);
                    return ExitCode.OK;
                }
                seen = serves ? "warming up: " + String.join(", ", warming) : readiness.toString();
            } catch (SluiceException.Rejected refusal) {
                serves = false;
                seen = String.valueOf(refusal.getMessage());
            } catch (SluiceException e) {
                serves = false;
                seen = found == null ? "no node answers yet" : withoutTablets(found);
            }
            if (!seen.equals(shown)) {
                cluster.err().println(seen);
                shown = seen;
            }
            if (!serves && System.nanoTime() - untilNanos >= 0) {
                cluster.err()
                        .println("sluice: not ready after " + timeoutSeconds + " s: " + seen
                                + "\n  see the nodes' logs; for a cluster on this machine: sluice logs N");
                return ExitCode.ERROR;
            }
            TimeUnit.MILLISECONDS.sleep(LOOK.toMillis());
        }
    }

    private static String withoutTablets(ListNodesResponse nodes) {
        return Readiness.isTooOld(nodes) ? Readiness.TOO_OLD : "the state of the tablets is not available yet";
    }

    private static void print(ListNodesResponse ready, Output out) {
        List<String> addresses =
                ready.getNodesList().stream().map(NodeStatus::getGrpcAddress).toList();
        out.print(() -> Fields.of("ready", true, "endpoints", addresses), () -> String.join(",", addresses));
    }
}
