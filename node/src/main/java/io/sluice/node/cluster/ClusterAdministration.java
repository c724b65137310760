package io.sluice.node.cluster;

import io.netty.util.Timer;
import io.sluice.api.v1.ListNodesResponse;
import io.sluice.api.v1.ReplicaStatus;
import io.sluice.api.v1.TabletStatus;
import io.sluice.node.cluster.Administration.Refusal.Reason;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.replica.Comparison;
import io.sluice.node.cluster.replica.ReplicaComparison;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Reply;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.ClusterMember;
import io.sluice.node.model.catalog.KnownTablet;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.NodeAddress;
import io.sluice.node.model.catalog.ReplicaSet;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.peer.v1.ReplicaReport;
import io.sluice.peer.v1.StatusResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Implements {@link Administration} with the status of every node and the contents of the catalog. */
public final class ClusterAdministration implements Administration {
    private static final String LEADER = "LEADER";
    private static final long RETRY_MILLIS = 200;

    private final Members members;
    private final Router router;
    private final StatusPoll statusPoll;
    private final LeaderTransfers transfers;
    private final ReplicaComparison comparison;
    private final TabletAdder adder;
    private final Timer timer;

    /** Adds tablets where they fit. */
    public interface TabletAdder {
        CompletableFuture<List<TabletId>> add(int count, RequestId requestId, long deadlineNanos);
    }

    public ClusterAdministration(
            Members members,
            Router router,
            StatusPoll statusPoll,
            LeaderTransfers transfers,
            ReplicaComparison comparison,
            TabletAdder adder,
            Timer timer) {
        this.adder = adder;
        this.members = members;
        this.router = router;
        this.statusPoll = statusPoll;
        this.transfers = transfers;
        this.comparison = comparison;
        this.timer = timer;
    }

    @Override
    public CompletableFuture<ListNodesResponse> nodes(long deadlineNanos) {
        return clusterForReport(deadlineNanos).thenCombine(statusPoll.take(), this::nodes);
    }

    @Override
    public CompletableFuture<List<TabletStatus>> tablets(long deadlineNanos) {
        return clusterForReport(deadlineNanos)
                .thenCombine(
                        statusPoll.take(),
                        (cluster, statuses) -> cluster.tablets().stream()
                                .map(tablet -> tablet(tablet, holders(cluster, tablet.tablet()), statuses))
                                .toList());
    }

    @Override
    public CompletableFuture<Void> transfer(TabletId tablet, NodeId to, long deadlineNanos) {
        if (!members.all().contains(to)) {
            return CompletableFuture.failedFuture(new Refusal(Reason.MISSING, "there is no node " + to));
        }
        return cluster(deadlineNanos).thenCompose(cluster -> {
            if (!holders(cluster, tablet).contains(to)) {
                throw new Refusal(Reason.CONFLICT, to + " has no replica of " + tablet);
            }
            return transferToHolder(tablet, to, deadlineNanos);
        });
    }

    private CompletableFuture<Void> transferToHolder(TabletId tablet, NodeId to, long deadlineNanos) {
        Optional<NodeId> from = router.leaderOf(tablet);
        if (from.isEmpty()) {
            return CompletableFuture.failedFuture(
                    new Refusal(Reason.CONFLICT, "no leader of " + tablet + " is known; look again in a moment"));
        }
        if (from.get().equals(to)) {
            return CompletableFuture.completedFuture(null);
        }
        String unfit = Statuses.unfitToLead(statusPoll.latest().getOrDefault(to, StatusResponse.getDefaultInstance()));
        if (!unfit.isEmpty()) {
            return CompletableFuture.failedFuture(
                    new Refusal(Reason.CONFLICT, to + " is unfit to lead, because " + unfit));
        }
        return transfers
                .transfer(tablet, from.get(), to)
                .thenCompose(done -> until(
                        () -> router.leaderOf(tablet).equals(Optional.of(to)),
                        deadlineNanos,
                        () -> to + " does not lead " + tablet + " yet"));
    }

    @Override
    public CompletableFuture<Integer> drain(NodeId node, boolean undrain, long deadlineNanos) {
        return tabletsLed(node)
                .thenCompose(before -> execute(
                                new CatalogCommand.SetDraining(node, !undrain), RequestId.NONE, deadlineNanos)
                        .thenCompose(reply -> {
                            if (reply instanceof Reply.Rejected) {
                                throw new Refusal(Reason.MISSING, "there is no node " + node);
                            }
                            return undrain
                                    ? CompletableFuture.completedFuture(0)
                                    : drained(node, deadlineNanos).thenApply(done -> before.intValue());
                        }));
    }

    @Override
    public CompletableFuture<List<TabletId>> addTablets(int count, RequestId requestId, long deadlineNanos) {
        return adder.add(count, requestId, deadlineNanos);
    }

    @Override
    public CompletableFuture<Comparison> compare(TabletId tablet, long deadlineNanos) {
        return cluster(deadlineNanos).thenCompose(cluster -> {
            if (cluster.tablets().stream().noneMatch(known -> known.tablet().equals(tablet))) {
                throw new Refusal(Reason.MISSING, "there is no " + tablet);
            }
            return comparison.compare(tablet, holders(cluster, tablet), deadlineNanos);
        });
    }

    private CompletableFuture<Void> drained(NodeId node, long deadlineNanos) {
        return tabletsLed(node).thenCompose(led -> {
            if (led == 0) {
                return CompletableFuture.completedFuture(null);
            }
            if (System.nanoTime() - deadlineNanos > 0) {
                throw ProposeFailure.timedOut(node + " still leads " + led + " tablets; they keep moving");
            }
            return later().thenCompose(waited -> drained(node, deadlineNanos));
        });
    }

    private CompletableFuture<Long> tabletsLed(NodeId node) {
        return statusPoll.take().thenApply(statuses -> {
            StatusResponse status = statuses.get(node);
            return status == null ? 0L : led(status);
        });
    }

    private CompletableFuture<Void> until(BooleanSupplier holds, long deadlineNanos, Supplier<String> obstacle) {
        if (holds.getAsBoolean()) {
            return CompletableFuture.completedFuture(null);
        }
        if (System.nanoTime() - deadlineNanos > 0) {
            return CompletableFuture.failedFuture(ProposeFailure.timedOut(obstacle.get()));
        }
        return later().thenCompose(waited -> until(holds, deadlineNanos, obstacle));
    }

    private CompletableFuture<Void> later() {
        CompletableFuture<Void> later = new CompletableFuture<>();
        var unused = timer.newTimeout(timeout -> later.complete(null), RETRY_MILLIS, TimeUnit.MILLISECONDS);
        return later;
    }

    private CompletableFuture<Reply> execute(Command command, RequestId requestId, long deadlineNanos) {
        return router.execute(TabletId.CATALOG, requestId, command, deadlineNanos, OptionalLong.empty());
    }

    /** Beside nodes that are too old, this node would wait in vain for the catalog's leader. */
    private CompletableFuture<CatalogReply.Cluster> clusterForReport(long deadlineNanos) {
        Optional<String> advice = Statuses.tooOld(statusPoll.latest());
        return advice.isPresent() && router.leaderOf(TabletId.CATALOG).isEmpty()
                ? CompletableFuture.failedFuture(new Refusal(Reason.CONFLICT, advice.get()))
                : asCluster(router.describeForReport(deadlineNanos));
    }

    private CompletableFuture<CatalogReply.Cluster> cluster(long deadlineNanos) {
        return asCluster(router.query(TabletId.CATALOG, new CatalogQuery.DescribeCluster(), deadlineNanos));
    }

    private static CompletableFuture<CatalogReply.Cluster> asCluster(CompletableFuture<Reply> described) {
        return described.thenApply(reply -> {
            if (reply instanceof CatalogReply.Cluster cluster) {
                return cluster;
            }
            throw ProposeFailure.unknown("the catalog answered " + reply);
        });
    }

    private ListNodesResponse nodes(CatalogReply.Cluster cluster, SortedMap<NodeId, StatusResponse> statuses) {
        Membership membership = members.membership();
        var nodes =
                ListNodesResponse.newBuilder().setClusterId(cluster.clusterId()).setEpoch(membership.epoch());
        for (ClusterMember one : membership.members()) {
            NodeId node = one.node();
            NodeAddress address = members.address(node);
            boolean draining =
                    cluster.members().stream().anyMatch(member -> member.node().equals(node) && member.draining());
            StatusResponse status = statuses.get(node);
            StatusResponse known = status == null ? StatusResponse.getDefaultInstance() : status;
            long votes = Statuses.leaders(statuses).values().stream()
                    .filter(leader -> leader.getVotersList().contains(one.peer().toString()))
                    .count();
            nodes.addNodesBuilder()
                    .setNodeId(node.value())
                    .setGrpcAddress(address.grpc())
                    .setHttpAddress(address.http())
                    .setPeerAddress(address.peer())
                    .setRaftAddress(address.peer())
                    .setMemberState(one.state().name())
                    .setReachable(status != null)
                    .setDraining(draining)
                    .setTabletsLed((int) led(known))
                    .setTabletsHeld(known.getReplicasCount())
                    .setTabletsVoting((int) votes)
                    .setUptimeMillis(known.getUptimeMillis())
                    .setVersion(known.getVersion())
                    .setFormat(known.getFormat())
                    .setClockDifferenceMillis(known.getClockDifferenceMillis())
                    .setDiskFreeBytes(known.getDiskFreeBytes())
                    .setDiskBytes(known.getDiskBytes())
                    .setDiskLow(known.getDiskLow())
                    .setGarbageBytes(known.getGarbageBytes())
                    .setLastBackupMillis(known.getLastBackupMillis())
                    .setWarmingUp(Statuses.warmsUp(known))
                    .setSlowDisk(known.getSlowDisk())
                    .setUnfitToLead(Statuses.unfitToLead(known));
        }
        return nodes.build();
    }

    private List<NodeId> holders(CatalogReply.Cluster cluster, TabletId tablet) {
        return cluster.placement().find(tablet).map(ReplicaSet::nodes).orElseGet(members::all);
    }

    private TabletStatus tablet(KnownTablet tablet, List<NodeId> holders, SortedMap<NodeId, StatusResponse> statuses) {
        String leader = "";
        long term = 0;
        long commit = 0;
        for (var one : statuses.entrySet()) {
            Optional<ReplicaReport> report = report(one.getValue(), tablet.tablet());
            // Two nodes may briefly both report to be leader: the higher term is right.
            if (report.isPresent()
                    && report.get().getRole().equals(LEADER)
                    && report.get().getReady()
                    && report.get().getTerm() >= term) {
                leader = one.getKey().value();
                term = report.get().getTerm();
                commit = report.get().getCommitIndex();
            }
        }
        List<ReplicaStatus> replicas = new ArrayList<>();
        int format = 0;
        for (NodeId node : holders) {
            // The replicas of a joining node are no copies to rely on yet.
            Optional<ReplicaReport> report = Optional.ofNullable(statuses.get(node))
                    .filter(status -> members.voters().contains(node))
                    .flatMap(status -> report(status, tablet.tablet()));
            ReplicaReport known = report.orElseGet(ReplicaReport::getDefaultInstance);
            long lag = report.isPresent() ? Math.max(0, commit - known.getAppliedIndex()) : 0;
            // A lagging replica may not have applied the entry that raises the format.
            format = Math.max(format, known.getFormat());
            replicas.add(ReplicaStatus.newBuilder()
                    .setNodeId(node.value())
                    .setReachable(report.isPresent())
                    .setRole(known.getRole())
                    .setCommitIndex(known.getCommitIndex())
                    .setAppliedIndex(known.getAppliedIndex())
                    .setSnapshotIndex(known.getSnapshotIndex())
                    .setLagEntries(lag)
                    .build());
        }
        return TabletStatus.newBuilder()
                .setTabletId(tablet.tablet().value())
                .setLeaderNodeId(leader)
                .setTerm(term)
                .setResources(tablet.resources())
                .addAllReplicas(replicas)
                .setFormat(format)
                .build();
    }

    private static Optional<ReplicaReport> report(StatusResponse status, TabletId tablet) {
        return status.getReplicasList().stream()
                .filter(replica -> replica.getTablet() == tablet.value())
                .findFirst();
    }

    private static long led(StatusResponse status) {
        return status.getReplicasList().stream()
                .filter(replica -> replica.getRole().equals(LEADER))
                .count();
    }
}
