package io.sluice.client.cli.admin;

import io.sluice.api.v1.CancelReplicaMoveRequest;
import io.sluice.api.v1.MoveReplicaRequest;
import io.sluice.api.v1.PlacementServiceGrpc;
import io.sluice.api.v1.UpdatePlacementRequest;
import io.sluice.client.ServiceClient;
import io.sluice.client.cli.support.Cluster;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The verbs that change the placement. Each records its change; the cluster carries it out. */
public abstract class PlacementCommands implements Callable<Integer> {
    @Mixin
    private Cluster cluster;

    abstract void change(ServiceClient services);

    @Override
    public Integer call() {
        return cluster.run(Duration.ofSeconds(30), (client, out) -> {
            change(client.services());
            out.print(() -> Map.of("state", "recorded"), () -> "recorded; 'sluice status' shows the moves");
        });
    }

    /** The verbs for one tablet. */
    @Command(
            name = "tablet",
            mixinStandardHelpOptions = true,
            description = "Moves the replicas of a tablet, or gives a lost one up.",
            subcommands = {Move.class, Cancel.class, AbandonCommand.class})
    public static final class Tablet {
        private Tablet() {}
    }

    @Command(
            name = "move",
            mixinStandardHelpOptions = true,
            description = "Moves a replica to another node. Balancing may move it again.")
    static final class Move extends PlacementCommands {
        @Parameters(index = "0", paramLabel = "TABLET", description = "Number of a data tablet.")
        private int tablet;

        @Parameters(index = "1", paramLabel = "FROM", description = "A node that holds it.")
        private String from;

        @Parameters(index = "2", paramLabel = "TO", description = "A node that does not.")
        private String to;

        @Override
        void change(ServiceClient services) {
            var request = MoveReplicaRequest.newBuilder()
                    .setTabletId(tablet)
                    .setFromNodeId(from)
                    .setToNodeId(to);
            services.call(PlacementServiceGrpc.getMoveReplicaMethod(), request.build());
        }
    }

    @Command(name = "cancel", mixinStandardHelpOptions = true, description = "Cancels the move of a tablet.")
    static final class Cancel extends PlacementCommands {
        @Parameters(paramLabel = "TABLET", description = "Number of a data tablet.")
        private int tablet;

        @Override
        void change(ServiceClient services) {
            var request = CancelReplicaMoveRequest.newBuilder().setTabletId(tablet);
            services.call(PlacementServiceGrpc.getCancelReplicaMoveMethod(), request.build());
        }
    }

    @Command(
            name = "replicas",
            mixinStandardHelpOptions = true,
            description = "Sets the number of replicas of each data tablet.")
    static final class Replicas extends PlacementCommands {
        @Parameters(paramLabel = "3|5|all", description = "Three survive the loss of one node at a time, five of two.")
        private String count;

        @Override
        void change(ServiceClient services) {
            if (!count.matches("3|5|all")) {
                throw new IllegalArgumentException("the number of replicas is 3, 5 or all");
            }
            var request = UpdatePlacementRequest.newBuilder()
                    .setReplicas(count.equals("all") ? PlacementView.EVERY_NODE : Integer.parseInt(count));
            services.call(PlacementServiceGrpc.getUpdatePlacementMethod(), request.build());
        }
    }

    @Command(
            name = "balance",
            mixinStandardHelpOptions = true,
            description = "Switches the moves that even out zones, disks and replica counts.")
    static final class Balance extends PlacementCommands {
        @Parameters(paramLabel = "on|off", description = "Repairs and removals go on in either case.")
        private String state;

        @Override
        void change(ServiceClient services) {
            if (!state.matches("on|off")) {
                throw new IllegalArgumentException("balancing is on or off");
            }
            var request = UpdatePlacementRequest.newBuilder().setBalancing(state.equals("on"));
            services.call(PlacementServiceGrpc.getUpdatePlacementMethod(), request.build());
        }
    }
}
