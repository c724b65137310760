package io.sluice.client.cli.admin;

import io.sluice.api.v1.AddNodeRequest;
import io.sluice.api.v1.AdminServiceGrpc;
import io.sluice.api.v1.ClusterServiceGrpc;
import io.sluice.api.v1.MoveNodeRequest;
import io.sluice.api.v1.NodeLocation;
import io.sluice.api.v1.NodeStatus;
import io.sluice.api.v1.RemoveNodeRequest;
import io.sluice.api.v1.ReplaceNodeRequest;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs that change members. Each records the change, and then shows its progress. */
@Command(
        name = "node",
        mixinStandardHelpOptions = true,
        description = "Lists, adds, removes, replaces and moves nodes.",
        subcommands = {
            NodeCommands.ListNodes.class,
            NodeCommands.Add.class,
            NodeCommands.Remove.class,
            NodeCommands.Replace.class,
            NodeCommands.Move.class
        })
public final class NodeCommands {
    private static final Duration CALL = Duration.ofSeconds(30);

    private NodeCommands() {}

    /** A node and its address. */
    static final class Place {
        @Parameters(paramLabel = "NODE", description = "ID of the node, such as n4.")
        private String node;

        @Option(
                names = "--host",
                paramLabel = "HOST",
                defaultValue = "",
                description = "Its name or address; required for a new node.")
        private String host;

        @Option(
                names = "--ports",
                paramLabel = "GRPC[,HTTP,PEER]",
                defaultValue = "0,0,0",
                description = "Its three ports, or the first of three in a row (default: as they are; 4565 if new).")
        private String ports;

        NodeLocation location() {
            if (!ports.matches("\\d{1,5}((,\\d{1,5}){2,3})?")) {
                throw new IllegalArgumentException("--ports takes one port, or three separated by commas");
            }
            int[] given =
                    Stream.of(ports.split(",")).mapToInt(Integer::parseInt).toArray();
            // Only a node of 0.4.0 reads the fourth, which was the port of Raft.
            IntUnaryOperator port = index -> given.length == 1 ? given[0] + index : Arrays.copyOf(given, 4)[index];
            return NodeLocation.newBuilder()
                    .setNodeId(node)
                    .setHost(host)
                    .setGrpcPort(port.applyAsInt(0))
                    .setHttpPort(port.applyAsInt(1))
                    .setPeerPort(port.applyAsInt(2))
                    .setRaftPort(port.applyAsInt(3))
                    .build();
        }
    }

    @Command(name = "list", mixinStandardHelpOptions = true, description = "Shows the members and their states.")
    static final class ListNodes implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Override
        public Integer call() {
            return cluster.run((client, out) -> {
                List<NodeStatus> members = client.services()
                        .call(AdminServiceGrpc.getListNodesMethod())
                        .getNodesList();
                out.print(
                        () -> Map.of(
                                "nodes", members.stream().map(ListNodes::object).toList()),
                        () -> Output.table(
                                List.of("NODE", "STATE", "REACHABLE", "GRPC", "PEER", "VOTES ON"),
                                members.stream()
                                        .map(member -> object(member).values().stream()
                                                .map(String::valueOf)
                                                .toList())
                                        .toList()));
            });
        }

        private static Map<String, Object> object(NodeStatus member) {
            Map<String, Object> object = new LinkedHashMap<>();
            object.put("node_id", member.getNodeId());
            object.put("state", member.getMemberState().toLowerCase(Locale.ROOT));
            object.put("reachable", member.getReachable());
            object.put("grpc_address", member.getGrpcAddress());
            object.put("peer_address", member.getPeerAddress());
            object.put("tablets_voting", member.getTabletsVoting());
            return object;
        }
    }

    @Command(
            name = "add",
            mixinStandardHelpOptions = true,
            description = "Adds a node that runs, or will run, with an empty data directory.")
    static final class Add implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private Place place;

        @Mixin
        private NodeProgress progress;

        @Override
        public Integer call() throws InterruptedException {
            return cluster.call(CALL, (client, out) -> {
                var request =
                        AddNodeRequest.newBuilder().setNode(place.location()).build();
                var recorded = client.services().call(ClusterServiceGrpc.getAddNodeMethod(), request);
                return progress.follow(client, out, place.node, recorded.getEpoch(), NodeProgress.ACTIVE);
            });
        }
    }

    @Command(
            name = "remove",
            mixinStandardHelpOptions = true,
            description = "Removes a node, running or not. A running one hands over its work and stops.")
    static final class Remove implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Parameters(paramLabel = "NODE", description = "ID of the node, such as n3.")
        private String node;

        @Mixin
        private NodeProgress progress;

        @Override
        public Integer call() throws InterruptedException {
            return cluster.call(CALL, (client, out) -> {
                var request = RemoveNodeRequest.newBuilder().setNodeId(node).build();
                var recorded = client.services().call(ClusterServiceGrpc.getRemoveNodeMethod(), request);
                return progress.follow(client, out, node, recorded.getEpoch(), NodeProgress.REMOVED);
            });
        }
    }

    @Command(
            name = "replace",
            mixinStandardHelpOptions = true,
            description = "Lets a node whose data is gone join again with an empty data directory.")
    static final class Replace implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private Place place;

        @Mixin
        private NodeProgress progress;

        @Override
        public Integer call() throws InterruptedException {
            return cluster.call(CALL, (client, out) -> {
                var request = ReplaceNodeRequest.newBuilder()
                        .setNode(place.location())
                        .build();
                var recorded = client.services().call(ClusterServiceGrpc.getReplaceNodeMethod(), request);
                return progress.follow(client, out, place.node, recorded.getEpoch(), NodeProgress.ACTIVE);
            });
        }
    }

    @Command(
            name = "move",
            mixinStandardHelpOptions = true,
            description = "Records a new address of a node that keeps its data. Restart the node there.")
    static final class Move implements Callable<Integer> {
        @Mixin
        private Cluster cluster;

        @Mixin
        private Place place;

        @Override
        public Integer call() {
            if (place.location()
                    .equals(NodeLocation.newBuilder().setNodeId(place.node).build())) {
                throw new IllegalArgumentException("give the new address by --host or --ports");
            }
            return cluster.run(CALL, (client, out) -> {
                var request =
                        MoveNodeRequest.newBuilder().setNode(place.location()).build();
                long epoch = client.services()
                        .call(ClusterServiceGrpc.getMoveNodeMethod(), request)
                        .getEpoch();
                out.print(
                        () -> Fields.of("node_id", place.node, "epoch", epoch),
                        () -> "recorded; the other nodes use the new address as soon as " + place.node + " runs there");
            });
        }
    }
}
