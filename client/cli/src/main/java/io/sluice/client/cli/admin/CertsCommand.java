package io.sluice.client.cli.admin;

import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.GlobalOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
        name = "certs",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Creates the certificates of a cluster: a certificate authority (ca.pem), and a certificate with its key"
                    + " for each node (n1.pem, n1.key, ...) and for a client (client.pem, client.key).",
            "If you run it again, the same authority issues new certificates, which running nodes load automatically.",
            "Keep ca.p12 secret: whoever can read it can create certificates for nodes."
        })
public final class CertsCommand implements Callable<Integer> {
    private static final int NODES_MAX = 9;
    private static final int DAYS_MAX = 3_650;

    @Spec
    private CommandSpec spec;

    @Parameters(
            paramLabel = "DIR",
            defaultValue = "certs",
            description = "Output directory (default: ${DEFAULT-VALUE}).")
    private Path directory;

    @Option(
            names = "--nodes",
            paramLabel = "N",
            defaultValue = "3",
            description = "Number of nodes, 1 to 9 (default: 3).")
    private int nodes;

    @Option(
            names = "--host",
            paramLabel = "NAME|ADDRESS",
            description = "Host name or IP address at which nodes are reached, in addition to loopback; repeatable.")
    private List<String> hosts = new ArrayList<>();

    @Option(
            names = "--client",
            paramLabel = "NAME",
            defaultValue = "client",
            description = "Name of the client (default: ${DEFAULT-VALUE}).")
    private String client;

    @Option(
            names = "--days",
            paramLabel = "N",
            defaultValue = "" + Authority.USUAL_DAYS,
            description = "Validity in days, 1 to 3650 (default: 365).")
    private int days;

    @Override
    public Integer call() throws IOException {
        if (nodes < 1 || nodes > NODES_MAX || days < 1 || days > DAYS_MAX) {
            throw new IllegalArgumentException(
                    "--nodes must be 1 to " + NODES_MAX + ", --days must be 1 to " + DAYS_MAX);
        }
        Authority.in(directory).issue(nodes, hosts, client, days);
        GlobalOptions.of(spec)
                .output()
                .print(
                        () -> Map.of("directory", directory.toString(), "nodes", nodes, "client", client),
                        () -> "created certificates for " + nodes + " nodes and for " + client + " in " + directory);
        return ExitCode.OK;
    }
}
