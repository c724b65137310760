package io.sluice.client.cli.admin;

import io.sluice.api.v1.AddTabletsRequest;
import io.sluice.api.v1.AdminServiceGrpc;
import io.sluice.api.v1.DrainNodeRequest;
import io.sluice.api.v1.TransferLeaderRequest;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Fields;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands that move leadership or add tablets. */
public final class LeaderCommands {
    /** Moving leadership takes longer than other calls. */
    private static final Duration CALL = Duration.ofSeconds(30);

    private LeaderCommands() {}

    @Command(
            name = "transfer",
            mixinStandardHelpOptions = true,
            description = "Transfers the leadership of a tablet to a node.")
    public static final class Transfer implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(index = "0", paramLabel = "TABLET", description = "Number of the tablet; 0 is the catalog.")
        private int tablet;

        @Parameters(index = "1", paramLabel = "NODE", description = "ID of the node, such as n2.")
        private String node;

        @Override
        public Integer call() {
            return cluster.run(CALL, (client, out) -> {
                var request = TransferLeaderRequest.newBuilder()
                        .setTabletId(tablet)
                        .setNodeId(node)
                        .build();
                client.services().call(AdminServiceGrpc.getTransferLeaderMethod(), request);
                out.print(
                        () -> Fields.of("tablet_id", tablet, "leader_node_id", node),
                        () -> "tablet " + tablet + " is led by " + node);
            });
        }
    }

    @Command(
            name = "drain",
            mixinStandardHelpOptions = true,
            description = "Transfers the leadership of all tablets away from a node, which leads none until --undo.")
    public static final class Drain implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(paramLabel = "NODE", description = "ID of the node, such as n2.")
        private String node;

        @Option(names = "--undo", description = "Lets the node lead tablets again.")
        private boolean undo;

        @Override
        public Integer call() {
            return cluster.run(CALL, (client, out) -> {
                var request = DrainNodeRequest.newBuilder()
                        .setNodeId(node)
                        .setUndrain(undo)
                        .build();
                int moved = client.services()
                        .call(AdminServiceGrpc.getDrainNodeMethod(), request)
                        .getTransferred();
                if (undo) {
                    out.print(() -> Fields.of("node_id", node, "draining", false), () -> node + " may lead again");
                } else {
                    out.print(
                            () -> Fields.of("node_id", node, "draining", true, "transferred", moved),
                            () -> node + " is drained, leaders moved: " + moved);
                }
            });
        }
    }

    @Command(
            name = "add-tablets",
            mixinStandardHelpOptions = true,
            description = "Adds data tablets; new queues may be placed on them.")
    public static final class AddTablets implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(paramLabel = "N", description = "Number of tablets to add, 1 to 16.")
        private int count;

        @Override
        public Integer call() {
            return cluster.run(CALL, (client, out) -> {
                var request = AddTabletsRequest.newBuilder().setCount(count).build();
                List<Integer> added = client.services()
                        .call(AdminServiceGrpc.getAddTabletsMethod(), request)
                        .getTabletIdsList();
                out.print(
                        () -> Map.of("tablet_ids", added),
                        () -> "added " + added.stream().map(String::valueOf).collect(Collectors.joining(", ")));
            });
        }
    }
}
