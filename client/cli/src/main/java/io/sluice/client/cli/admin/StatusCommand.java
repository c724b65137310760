package io.sluice.client.cli.admin;

import io.sluice.api.v1.AdminServiceGrpc;
import io.sluice.api.v1.BackupServiceGrpc;
import io.sluice.api.v1.DescribeRestoreResponse;
import io.sluice.api.v1.DescribeTierResponse;
import io.sluice.api.v1.EncryptionKeyStatus;
import io.sluice.api.v1.EncryptionServiceGrpc;
import io.sluice.api.v1.ListNodesResponse;
import io.sluice.api.v1.NodeStatus;
import io.sluice.api.v1.ReplicaStatus;
import io.sluice.api.v1.TabletStatus;
import io.sluice.api.v1.TierServiceGrpc;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.ExitCode;
import io.sluice.client.cli.support.Output;
import io.sluice.client.cli.support.Sizes;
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
            ListNodesResponse nodes = client.services().call(AdminServiceGrpc.getListNodesMethod());
            if (Readiness.isTooOld(nodes)) {
                out.print(
                        () -> Map.of("ready", false, "nodes", objects(nodes)),
                        () -> nodes(nodes, Readiness.of(nodes, List.of())));
                cluster.err().println("sluice: " + Readiness.TOO_OLD);
                return check ? ExitCode.CONDITION : ExitCode.ERROR;
            }
            List<TabletStatus> tablets = client.services()
                    .call(AdminServiceGrpc.getListTabletsMethod())
                    .getTabletsList();
            Readiness readiness = Readiness.of(nodes, tablets);
            PlacementView placement = PlacementView.read(client);
            List<EncryptionKeyStatus> keys = client.services()
                    .call(EncryptionServiceGrpc.getListEncryptionKeysMethod())
                    .getKeysList();
            DescribeTierResponse tier = client.services().call(TierServiceGrpc.getDescribeTierMethod());
            DescribeRestoreResponse restore = nodes.getNodesList().stream()
                            .allMatch(node -> !node.getReachable() || node.getFormat() >= RESTORE_FORMAT)
                    ? client.services().call(BackupServiceGrpc.getDescribeRestoreMethod())
                    : DescribeRestoreResponse.getDefaultInstance();
            String paused = BackupCommands.Resume.advice(restore);
            String sealing = restore.getSealingProblem().isEmpty()
                    ? ""
                    : "\n\nwrong sealing file: " + restore.getSealingProblem();
            out.print(
                    () -> withSealingProblem(object(nodes, tablets, placement, keys, tier, !paused.isEmpty()), restore),
                    () -> "cluster " + nodes.getClusterId() + aws(nodes) + "\n\n" + nodes(nodes, readiness)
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

    private static String aws(ListNodesResponse cluster) {
        return switch (cluster.getAwsAccess()) {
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

    private static String unfitNodes(ListNodesResponse cluster) {
        return cluster.getNodesList().stream()
                .filter(node -> !unfitToLead(node).isEmpty())
                .map(node ->
                        "\n\n" + node.getNodeId() + " leads only where no other node can, because " + unfitToLead(node))
                .collect(Collectors.joining());
    }

    /** Release 0.4.0 reports only slow disks. */
    private static String unfitToLead(NodeStatus node) {
        return node.getUnfitToLead().isEmpty() && !node.getSlowDisk().isEmpty()
                ? "its disk is slow: " + node.getSlowDisk()
                : node.getUnfitToLead();
    }

    private static String freeSpace(ListNodesResponse cluster) {
        String amounts = cluster.getNodesList().stream()
                .filter(node -> node.getDiskFreeBytes() > 0 && !isLow(node))
                .map(node -> node.getNodeId() + " " + Sizes.rounded(node.getDiskFreeBytes()))
                .collect(Collectors.joining(", "));
        return amounts.isEmpty() ? "" : "\n\nroom on disk: " + amounts;
    }

    private static String lowDisks(ListNodesResponse cluster) {
        String amounts = cluster.getNodesList().stream()
                .filter(node -> isLow(node))
                .map(node -> node.getNodeId() + " has " + Sizes.rounded(node.getDiskFreeBytes()) + " free"
                        + (node.getDiskLow() ? " and takes no new data" : ""))
                .collect(Collectors.joining(", "));
        return amounts.isEmpty()
                ? ""
                : "\n\ndisk space is low: " + amounts + "; 'sluice largest' shows what fills the disks";
    }

    /** Whether its disk is full, or has less than 1 GiB or 5 % free, as in the alert {@code SluiceDiskLow}. */
    private static boolean isLow(NodeStatus node) {
        long total = node.getDiskBytes();
        return node.getDiskLow() || (total > 0 && node.getDiskFreeBytes() < Math.max(1L << 30, total / 20));
    }

    private static String garbage(ListNodesResponse cluster) {
        String amounts = cluster.getNodesList().stream()
                .filter(node -> node.getGarbageBytes() >> 20 > 0)
                .map(node -> node.getNodeId() + " " + (node.getGarbageBytes() >> 20) + " MiB")
                .collect(Collectors.joining(", "));
        return amounts.isEmpty() ? "" : "\n\ngarbage, which a node frees when its disk is low: " + amounts;
    }

    private static String upgradeAdvice(ListNodesResponse cluster, List<TabletStatus> tablets) {
        int inForce = tablets.stream().mapToInt(TabletStatus::getFormat).max().orElse(0);
        return inForce > 0 && cluster.getNodesList().stream().allMatch(node -> node.getFormat() > inForce)
                ? "\n\nall nodes are upgraded; 'sluice cluster finalize' enables the new features and ends the way back"
                : "";
    }

    private static String nodes(ListNodesResponse cluster, Readiness readiness) {
        return Output.table(
                List.of("NODE", "STATE", "GRPC", "HTTP", "LEADERS", "REPLICAS", "UPTIME", "CLOCK", "VERSION", "FORMAT"),
                cluster.getNodesList().stream()
                        .map(node -> List.of(
                                node.getNodeId(),
                                state(node, readiness),
                                node.getGrpcAddress(),
                                node.getHttpAddress(),
                                Integer.toString(node.getTabletsLed()),
                                Integer.toString(node.getTabletsHeld()),
                                node.getReachable() ? uptime(node.getUptimeMillis() / 1000) : "-",
                                node.getReachable() ? clock(node.getClockDifferenceMillis()) : "-",
                                node.getVersion(),
                                format(node.getFormat())))
                        .toList());
    }

    private static String state(NodeStatus node, Readiness readiness) {
        if (!node.getReachable()) {
            return "unreachable";
        }
        if (readiness.incomplete().contains(node.getNodeId())) {
            return "incomplete";
        }
        if (node.getDraining()) {
            return "draining";
        }
        if (!node.getSlowDisk().isEmpty()) {
            return "slow";
        }
        if (!node.getUnfitToLead().isEmpty()) {
            return "unfit";
        }
        return node.getWarmingUp() ? "warming" : "up";
    }

    /** Small differences are normal and shown as {@code ok}. */
    private static String clock(long differenceMillis) {
        return Math.abs(differenceMillis) < CLOCK_MILLIS_SHOWN
                ? "ok"
                : String.format(Locale.ROOT, "%+.1f s", differenceMillis / 1000.0);
    }

    private static String uptime(long seconds) {
        if (seconds < 60) {
            return seconds + " s";
        }
        return seconds < 3600 ? seconds / 60 + " min" : seconds / 3600 + " h " + seconds % 3600 / 60 + " min";
    }

    private static String tablets(List<TabletStatus> tablets) {
        return Output.table(
                List.of("TABLET", "LEADER", "TERM", "RESOURCES", "COMMITTED", "FORMAT", "REPLICAS (ENTRIES BEHIND)"),
                tablets.stream()
                        .map(tablet -> List.of(
                                tablet.getTabletId() == 0 ? "0 (catalog)" : Integer.toString(tablet.getTabletId()),
                                tablet.getLeaderNodeId().isEmpty() ? "none" : tablet.getLeaderNodeId(),
                                Long.toString(tablet.getTerm()),
                                Long.toString(tablet.getResources()),
                                Long.toString(tablet.getReplicasList().stream()
                                        .mapToLong(ReplicaStatus::getCommitIndex)
                                        .max()
                                        .orElse(0)),
                                format(tablet.getFormat()),
                                tablet.getReplicasList().stream()
                                        .map(StatusCommand::replica)
                                        .collect(Collectors.joining("  "))))
                        .toList());
    }

    private static String format(int format) {
        return format == 0 ? "-" : Integer.toString(format);
    }

    private static String replica(ReplicaStatus replica) {
        return replica.getNodeId() + ":"
                + (replica.getReachable() ? Long.toString(replica.getLagEntries()) : "unreachable");
    }

    private static Map<String, Object> object(
            ListNodesResponse cluster,
            List<TabletStatus> tablets,
            PlacementView placement,
            List<EncryptionKeyStatus> keys,
            DescribeTierResponse tier,
            boolean pausedByRestore) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("cluster_id", cluster.getClusterId());
        object.put("aws_access", cluster.getAwsAccess());
        object.put("ready", Readiness.of(cluster, tablets).ready());
        object.put("nodes", objects(cluster));
        object.put("paused_by_restore", pausedByRestore);
        object.put("warming_up", Readiness.warmingUp(cluster));
        object.put("tablets", tablets.stream().map(StatusCommand::object).toList());
        object.put("placement", placement.object());
        object.put("encryption_keys", EncryptionCommands.objects(keys));
        object.put("tier", TierCommands.object(tier));
        return object;
    }

    private static List<Map<String, Object>> objects(ListNodesResponse cluster) {
        return cluster.getNodesList().stream().map(StatusCommand::object).toList();
    }

    private static Map<String, Object> object(NodeStatus node) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("node_id", node.getNodeId());
        object.put("grpc_address", node.getGrpcAddress());
        object.put("http_address", node.getHttpAddress());
        object.put("peer_address", node.getPeerAddress());
        object.put("reachable", node.getReachable());
        object.put("draining", node.getDraining());
        object.put("tablets_led", node.getTabletsLed());
        object.put("tablets_held", node.getTabletsHeld());
        object.put("uptime_ms", node.getUptimeMillis());
        object.put("version", node.getVersion());
        object.put("format", node.getFormat());
        object.put("clock_difference_ms", node.getClockDifferenceMillis());
        object.put("slow_disk", node.getSlowDisk());
        object.put("unfit_to_lead", unfitToLead(node));
        object.put("garbage_bytes", node.getGarbageBytes());
        object.put("disk_free_bytes", node.getDiskFreeBytes());
        object.put("disk_bytes", node.getDiskBytes());
        object.put("disk_full", node.getDiskLow());
        return object;
    }

    private static Map<String, Object> object(TabletStatus tablet) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("tablet_id", tablet.getTabletId());
        object.put("leader_node_id", tablet.getLeaderNodeId());
        object.put("term", tablet.getTerm());
        object.put("resources", tablet.getResources());
        object.put("format", tablet.getFormat());
        object.put(
                "replicas",
                tablet.getReplicasList().stream().map(StatusCommand::object).toList());
        return object;
    }

    private static Map<String, Object> object(ReplicaStatus replica) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("node_id", replica.getNodeId());
        object.put("reachable", replica.getReachable());
        object.put("role", replica.getRole());
        object.put("commit_index", replica.getCommitIndex());
        object.put("applied_index", replica.getAppliedIndex());
        object.put("snapshot_index", replica.getSnapshotIndex());
        object.put("lag_entries", replica.getLagEntries());
        return object;
    }
}
