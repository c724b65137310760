package io.sluice.client.cli.admin;

import io.sluice.api.v1.DescribeRestoreResponse;
import io.sluice.client.ClusterInfo;
import io.sluice.client.EncryptionClient;
import io.sluice.client.TabletInfo;
import io.sluice.client.TierClient;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.Sizes;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "status",
        mixinStandardHelpOptions = true,
        description = "Shows the nodes, and the leader of each tablet and the lag of its replicas.")
public final class StatusCommand implements Callable<Integer> {

    private static final long CLOCK_MILLIS_SHOWN = 500;

    /** Nodes that understand this format can describe their tier. */
    private static final int TIER_FORMAT = 10;

    /** Nodes that understand this format can describe a restore. */
    private static final int RESTORE_FORMAT = 16;

    @Mixin
    private Cluster cluster;

    @Option(
            names = "--check",
            description = "Exits with 4 unless every node is reachable, has all its replicas and is fit to lead,"
                    + " every tablet has a leader, and the sealing file opens the keys.")
    private boolean check;

    @Override
    public Integer call() {
        return cluster.call((client, out) -> {
            ClusterInfo nodes = client.admin().cluster();
            List<TabletInfo> tablets = client.admin().tablets();
            Readiness readiness = Readiness.of(nodes, tablets);
            PlacementView placement = PlacementView.read(client, nodes);
            List<EncryptionClient.Key> keys =
                    PlacementView.isUnderstood(nodes) ? client.encryption().keys() : List.of();
            TierClient.Info tier =
                    nodes.nodes().stream().allMatch(node -> !node.reachable() || node.format() >= TIER_FORMAT)
                            ? client.tier().describe()
                            : new TierClient.Info("", "", "", List.of(), List.of());
            DescribeRestoreResponse restore =
                    nodes.nodes().stream().allMatch(node -> !node.reachable() || node.format() >= RESTORE_FORMAT)
                            ? client.restore().describe()
                            : DescribeRestoreResponse.getDefaultInstance();
            String paused = BackupCommands.Resume.advice(restore);
            String sealing = restore.getSealingProblem().isEmpty()
                    ? ""
                    : "\n\nwrong sealing file: " + restore.getSealingProblem();
            out.print(
                    () -> withSealingProblem(object(nodes, tablets, placement, keys, tier, !paused.isEmpty()), restore),
                    () -> "cluster " + nodes.clusterId() + aws(nodes) + "\n\n" + nodes(nodes, readiness)
                            + "\n\n"
                            + tablets(tablets) + "\n\n" + placement.text() + advice(readiness) + unfitNodes(nodes)
                            + freeSpace(nodes) + lowDisks(nodes) + garbage(nodes) + upgradeAdvice(nodes, tablets)
                            + paused + sealing + "\n\n"
                            + (TierCommands.summary(tier) + "\n").stripLeading() + EncryptionCommands.summary(keys));
            boolean healthy = readiness.ready() && unfitNodes(nodes).isEmpty() && sealing.isEmpty();
            return check && !healthy ? ExitCode.CONDITION : ExitCode.OK;
        });
    }

    private static Map<String, Object> withSealingProblem(Map<String, Object> status, DescribeRestoreResponse restore) {
        if (!restore.getSealingProblem().isEmpty()) {
            status.put("sealing_problem", restore.getSealingProblem());
        }
        return status;
    }

    private static String aws(ClusterInfo cluster) {
        return switch (cluster.awsAccess()) {
            case "" -> "";
            case "DEVELOPMENT" -> "\naccess: development mode, accepts any credentials or none, on loopback only";
            default -> "\naccess: requires access keys, see sluice key list";
        };
    }

    private static String advice(Readiness readiness) {
        return readiness.incomplete().isEmpty()
                ? ""
                : "\n\nreplicas are missing on " + String.join(" and ", readiness.incomplete())
                        + ": this is normal while nodes or tablets are added; otherwise the node has lost data,"
                        + " and its /readyz"
                        + " and log explain what to do";
    }

    private static String unfitNodes(ClusterInfo cluster) {
        return cluster.nodes().stream()
                .filter(node -> !node.unfitToLead().isEmpty())
                .map(node ->
                        "\n\n" + node.nodeId() + " leads only where no other node can, because " + node.unfitToLead())
                .collect(Collectors.joining());
    }

    private static String freeSpace(ClusterInfo cluster) {
        String amounts = cluster.nodes().stream()
                .filter(node -> node.disk().freeBytes() > 0 && !node.disk().isLow())
                .map(node -> node.nodeId() + " " + Sizes.rounded(node.disk().freeBytes()))
                .collect(Collectors.joining(", "));
        return amounts.isEmpty() ? "" : "\n\nroom on disk: " + amounts;
    }

    private static String lowDisks(ClusterInfo cluster) {
        String amounts = cluster.nodes().stream()
                .filter(node -> node.disk().isLow())
                .map(node -> node.nodeId() + " has " + Sizes.rounded(node.disk().freeBytes()) + " free"
                        + (node.disk().full() ? " and takes no new data" : ""))
                .collect(Collectors.joining(", "));
        return amounts.isEmpty()
                ? ""
                : "\n\ndisk space is low: " + amounts + "; 'sluice largest' shows what fills the disks";
    }

    private static String garbage(ClusterInfo cluster) {
        String amounts = cluster.nodes().stream()
                .filter(node -> node.garbageBytes() >> 20 > 0)
                .map(node -> node.nodeId() + " " + (node.garbageBytes() >> 20) + " MiB")
                .collect(Collectors.joining(", "));
        return amounts.isEmpty() ? "" : "\n\ngarbage, which a node frees when its disk is low: " + amounts;
    }

    private static String upgradeAdvice(ClusterInfo cluster, List<TabletInfo> tablets) {
        int inForce = tablets.stream().mapToInt(TabletInfo::format).max().orElse(0);
        return inForce > 0 && cluster.nodes().stream().allMatch(node -> node.format() > inForce)
                ? "\n\nall nodes are upgraded; 'sluice cluster finalize' enables the new features and ends the way back"
                : "";
    }

    private static String nodes(ClusterInfo cluster, Readiness readiness) {
        return Output.table(
                List.of("NODE", "STATE", "GRPC", "HTTP", "LEADERS", "REPLICAS", "UPTIME", "CLOCK", "VERSION", "FORMAT"),
                cluster.nodes().stream()
                        .map(node -> List.of(
                                node.nodeId(),
                                state(node, readiness),
                                node.grpcAddress(),
                                node.httpAddress(),
                                Integer.toString(node.tabletsLed()),
                                Integer.toString(node.tabletsHeld()),
                                node.reachable() ? uptime(node.uptime().toSeconds()) : "-",
                                node.reachable() ? clock(node.clockDifference()) : "-",
                                node.version(),
                                format(node.format())))
                        .toList());
    }

    private static String state(ClusterInfo.Node node, Readiness readiness) {
        if (!node.reachable()) {
            return "unreachable";
        }
        if (readiness.incomplete().contains(node.nodeId())) {
            return "incomplete";
        }
        if (node.draining()) {
            return "draining";
        }
        if (!node.slowDisk().isEmpty()) {
            return "slow";
        }
        if (!node.unfitToLead().isEmpty()) {
            return "unfit";
        }
        return node.warmingUp() ? "warming" : "up";
    }

    /** Small differences are normal and shown as {@code ok}. */
    private static String clock(Duration difference) {
        return difference.abs().toMillis() < CLOCK_MILLIS_SHOWN
                ? "ok"
                : String.format(Locale.ROOT, "%+.1f s", difference.toMillis() / 1000.0);
    }

    private static String uptime(long seconds) {
        if (seconds < 60) {
            return seconds + " s";
        }
        return seconds < 3600 ? seconds / 60 + " min" : seconds / 3600 + " h " + seconds % 3600 / 60 + " min";
    }

    private static String tablets(List<TabletInfo> tablets) {
        return Output.table(
                List.of("TABLET", "LEADER", "TERM", "RESOURCES", "COMMITTED", "FORMAT", "REPLICAS (ENTRIES BEHIND)"),
                tablets.stream()
                        .map(tablet -> List.of(
                                tablet.tabletId() == 0 ? "0 (catalog)" : Integer.toString(tablet.tabletId()),
                                tablet.leaderNodeId().isEmpty() ? "none" : tablet.leaderNodeId(),
                                Long.toString(tablet.term()),
                                Long.toString(tablet.resources()),
                                Long.toString(tablet.replicas().stream()
                                        .mapToLong(TabletInfo.Replica::commitIndex)
                                        .max()
                                        .orElse(0)),
                                format(tablet.format()),
                                tablet.replicas().stream()
                                        .map(StatusCommand::replica)
                                        .collect(Collectors.joining("  "))))
                        .toList());
    }

    private static String format(int format) {
        return format == 0 ? "-" : Integer.toString(format);
    }

    private static String replica(TabletInfo.Replica replica) {
        return replica.nodeId() + ":" + (replica.reachable() ? Long.toString(replica.lagEntries()) : "unreachable");
    }

    private static Map<String, Object> object(
            ClusterInfo cluster,
            List<TabletInfo> tablets,
            PlacementView placement,
            List<EncryptionClient.Key> keys,
            TierClient.Info tier,
            boolean pausedByRestore) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("cluster_id", cluster.clusterId());
        object.put("aws_access", cluster.awsAccess());
        object.put("ready", Readiness.of(cluster, tablets).ready());
        object.put("nodes", cluster.nodes().stream().map(StatusCommand::object).toList());
        object.put("paused_by_restore", pausedByRestore);
        object.put("warming_up", cluster.warmingUp());
        object.put("tablets", tablets.stream().map(StatusCommand::object).toList());
        object.put("placement", placement.object());
        object.put("encryption_keys", EncryptionCommands.objects(keys));
        object.put("tier", TierCommands.object(tier));
        return object;
    }

    private static Map<String, Object> object(ClusterInfo.Node node) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("node_id", node.nodeId());
        object.put("grpc_address", node.grpcAddress());
        object.put("http_address", node.httpAddress());
        object.put("peer_address", node.peerAddress());
        object.put("reachable", node.reachable());
        object.put("draining", node.draining());
        object.put("tablets_led", node.tabletsLed());
        object.put("tablets_held", node.tabletsHeld());
        object.put("uptime_ms", node.uptime().toMillis());
        object.put("version", node.version());
        object.put("format", node.format());
        object.put("clock_difference_ms", node.clockDifference().toMillis());
        object.put("slow_disk", node.slowDisk());
        object.put("unfit_to_lead", node.unfitToLead());
        object.put("garbage_bytes", node.garbageBytes());
        object.put("disk_free_bytes", node.disk().freeBytes());
        object.put("disk_bytes", node.disk().totalBytes());
        object.put("disk_full", node.disk().full());
        return object;
    }

    private static Map<String, Object> object(TabletInfo tablet) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("tablet_id", tablet.tabletId());
        object.put("leader_node_id", tablet.leaderNodeId());
        object.put("term", tablet.term());
        object.put("resources", tablet.resources());
        object.put("format", tablet.format());
        object.put(
                "replicas",
                tablet.replicas().stream().map(StatusCommand::object).toList());
        return object;
    }

    private static Map<String, Object> object(TabletInfo.Replica replica) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("node_id", replica.nodeId());
        object.put("reachable", replica.reachable());
        object.put("role", replica.role());
        object.put("commit_index", replica.commitIndex());
        object.put("applied_index", replica.appliedIndex());
        object.put("snapshot_index", replica.snapshotIndex());
        object.put("lag_entries", replica.lagEntries());
        return object;
    }
}
