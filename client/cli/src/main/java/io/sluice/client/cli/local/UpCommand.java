package io.sluice.client.cli.local;

import io.sluice.client.cli.support.CommandFailure;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.GlobalOptions;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

@Command(
        name = "up",
        mixinStandardHelpOptions = true,
        description = {
            "Starts a cluster on this machine.",
            "Creates it if there is none, starts the nodes that do not run, and waits until every tablet has a leader."
                    + " It also waits for restarted nodes to warm up."
        })
public final class UpCommand implements Callable<Integer> {
    private static final int USUAL_NODES = 3;
    private static final int PORT_MAX = 65_535 - LocalCluster.NODES_MAX * LocalCluster.PORTS_PER_NODE;

    enum Access {
        KEYS
    }

    @Spec
    private CommandSpec spec;

    @Option(names = "--nodes", paramLabel = "N", description = "Number of nodes, 1 to 9 (default: 3).")
    private @Nullable Integer count;

    @Option(
            names = "--port",
            paramLabel = "P",
            description = "gRPC port of node 1; the other ports follow it, 10 for each node (default: 4565).")
    private @Nullable Integer port;

    @Option(names = "--tls", description = "Use TLS on every port; the certificates are in DIR/tls.")
    private boolean tls;

    @Option(
            names = "--access",
            paramLabel = "keys",
            description = "Accept only calls with an access key; the first key is in DIR/root.key.")
    private @Nullable Access access;

    @Override
    public Integer call() throws IOException, InterruptedException {
        start(
                GlobalOptions.of(spec),
                spec.commandLine().getOut(),
                spec.commandLine().getErr());
        return ExitCode.OK;
    }

    void start(GlobalOptions options, PrintWriter out, PrintWriter err) throws IOException, InterruptedException {
        long beganNanos = System.nanoTime();
        require(
                count == null || (count >= 1 && count <= LocalCluster.NODES_MAX),
                "--nodes is 1 to " + LocalCluster.NODES_MAX + ", not '" + count + "'");
        require(port == null || (port >= 1 && port <= PORT_MAX), "--port is 1 to " + PORT_MAX + ", not '" + port + "'");
        LocalCluster cluster = LocalCluster.of(options);
        boolean isNew = cluster.nodes().isEmpty();
        if (isNew) {
            cluster.create(
                    Objects.requireNonNullElse(count, USUAL_NODES),
                    Objects.requireNonNullElse(port, LocalCluster.USUAL_PORT),
                    tls,
                    access != null);
        }
        List<LocalNode> nodes = cluster.nodes();
        requireAsAsked(cluster, nodes);
        cluster.shareSealingFile();
        NodeJvmOptions jvm = NodeJvmOptions.onThisMachine(nodes.size());
        int starting = nodes.size() - cluster.running();
        for (LocalNode node : nodes) {
            node.start(jvm, starting > 1);
        }
        new StartWait(!isNew).await(cluster, options, nodes, nodes.size(), err);
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - beganNanos);
        out.println(nodes.size() + " nodes are up after " + seconds + " s; data in " + cluster.data());
        for (LocalNode node : nodes) {
            String url = (cluster.hasTls() ? "https" : "http") + "://127.0.0.1:" + (node.grpcPort() + 1);
            out.printf("  n%s  gRPC %s  AWS %s  metrics %s/metrics%n", node.number(), node.address(), url, url);
        }
        out.println("  console  " + (cluster.hasTls() ? "https" : "http") + "://127.0.0.1:"
                + (nodes.get(0).grpcPort() + 1) + "/");
        if (starting > 0) {
            jvm.notice().ifPresent(notice -> out.println("  " + notice));
        }
        if (cluster.hasTls()) {
            out.println("  everything speaks TLS; for other programs: export SLUICE_TLS_CA=" + cluster.authority());
        }
    }

    private void requireAsAsked(LocalCluster cluster, List<LocalNode> nodes) {
        String holds = cluster.data() + " holds a cluster ";
        int first = nodes.get(0).grpcPort();
        require(
                count == null || count == nodes.size(),
                holds + "of " + nodes.size() + " nodes, not " + count + ": add --nodes " + nodes.size()
                        + ", or another --data");
        require(!tls || cluster.hasTls(), holds + "that speaks in the clear; take another --data");
        require(
                access == null || cluster.needsKeys(),
                holds + "that was made without --access: set access.mode in its node.yaml files");
        require(port == null || port == first, holds + "at port " + first + ", not " + port);
    }

    private static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new CommandFailure(ExitCode.USAGE, otherwise);
        }
    }
}
