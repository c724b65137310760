package io.sluice.client.cli.admin;

import io.sluice.api.v1.ClusterServiceGrpc;
import io.sluice.client.cli.support.Cluster;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The verbs for the cluster as a whole. */
@Command(
        name = "cluster",
        mixinStandardHelpOptions = true,
        description = "Finalizes an upgrade, and sets replicas and balancing.",
        subcommands = {ClusterCommands.Finalize.class, PlacementCommands.Replicas.class, PlacementCommands.Balance.class
        })
public final class ClusterCommands {
    private ClusterCommands() {}

    @Command(
            name = "finalize",
            mixinStandardHelpOptions = true,
            description = "Enables the features of the new release. After this there is no way back to an earlier one.")
    static final class Finalize implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Override
        public Integer call() {
            return cluster.run(Duration.ofSeconds(30), (client, out) -> {
                int format = client.services()
                        .call(ClusterServiceGrpc.getFinalizeUpgradeMethod())
                        .getFormat();
                out.print(() -> Map.of("format", format), () -> "all tablets have format " + format);
            });
        }
    }
}
