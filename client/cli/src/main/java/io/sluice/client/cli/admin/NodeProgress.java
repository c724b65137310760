package io.sluice.client.cli.admin;

import io.sluice.api.v1.AdminServiceGrpc;
import io.sluice.api.v1.ListNodesResponse;
import io.sluice.api.v1.NodeStatus;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.Fields;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.Seconds;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Shows how a change of members goes on, until a node is in the wanted state. */
final class NodeProgress {
    static final String ACTIVE = "active";
    static final String REMOVED = "removed";

    private static final long POLL_MILLIS = 500;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--no-wait",
            description = "Returns when the change is recorded; 'sluice node list' shows the rest.")
    private boolean noWait;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "86400",
            description = "Maximum time to wait; the change goes on regardless (default: ${DEFAULT-VALUE}).",
            converter = Seconds.class)
    private int timeoutSeconds;

    int follow(SluiceClient client, Output out, String node, long epoch, String wanted) throws InterruptedException {
        long untilNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
        PrintWriter err = command.commandLine().getErr();
        String shown = "";
        while (!noWait) {
            String state = state(client, node, epoch).orElse(shown);
            if (state.equals(wanted)) {
                break;
            }
            if (!state.equals(shown)) {
                err.println(node + ": " + state);
                shown = state;
            }
            if (state.equals(REMOVED) || System.nanoTime() - untilNanos > 0) {
                err.println("sluice: " + node + " is not " + wanted + "; see 'sluice node list'");
                return ExitCode.CONDITION;
            }
            TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
        }
        out.print(
                () -> Fields.of("node_id", node, "state", noWait ? "recorded" : wanted),
                () -> noWait ? "recorded" : node + " is " + wanted);
        return ExitCode.OK;
    }

    /** Empty if the node that answered does not know of the change yet. */
    private static Optional<String> state(SluiceClient client, String node, long epoch) {
        try {
            ListNodesResponse all = client.services().call(AdminServiceGrpc.getListNodesMethod());
            return all.getEpoch() < epoch
                    ? Optional.empty()
                    : Optional.of(all.getNodesList().stream()
                            .filter(member -> member.getNodeId().equals(node))
                            .findFirst()
                            .map(member -> stateWithMoves(client, member))
                            .orElse(REMOVED));
        } catch (SluiceException.Unavailable | SluiceException.TimedOut e) {
            return Optional.of("no node of --endpoints answers");
        }
    }

    /** A new node is done when it has its share of the replicas. */
    private static String stateWithMoves(SluiceClient client, NodeStatus member) {
        PlacementView placement = PlacementView.read(client);
        var tablets = client.services().call(AdminServiceGrpc.getListTabletsMethod());
        String state = state(member, tablets.getTabletsCount());
        if (state.equals(ACTIVE) && placement.status().getSettled()) {
            return ACTIVE;
        }
        return (state.equals(ACTIVE) ? "taking its share" : state)
                + placement.progress().stream().map(line -> "\n  " + line).collect(Collectors.joining());
    }

    private static String state(NodeStatus member, int tablets) {
        String votes = member.getTabletsVoting() + " of " + tablets + " tablets";
        return switch (member.getMemberState()) {
            case "ACTIVE" -> ACTIVE;
            case "EXPECTED" ->
                member.getReachable()
                        ? "waiting to be admitted, which needs the cluster's release and encryption keys"
                        : "waiting for it to run with an empty data directory at " + member.getGrpcAddress();
            case "JOINING" -> (member.getReachable() ? "copying" : "not answering") + "; it has " + votes;
            case "SUSPENDED" -> "without a vote until it returns";
            default ->
                (member.getReachable() ? "verifying the remaining replicas and " : "")
                        + "taking away its votes; it still votes on " + votes;
        };
    }
}
