package io.sluice.node.leader;

import io.sluice.node.cluster.LeaderTransfers;
import io.sluice.node.cluster.StatusPoll;
import io.sluice.node.cluster.Statuses;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.MemberState;
import io.sluice.node.raft.api.Tablets;
import io.sluice.peer.v1.ReplicaReport;
import io.sluice.peer.v1.StatusResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Periodic work of the catalog's leader for the cluster: records the cluster's identity, removes the rows and names of
 * deleted resources, balances leadership, and helps replicas that are stuck behind. Every step is idempotent, because
 * two nodes may briefly both believe that they lead.
 */
public final class CatalogDuties {
    private static final Logger LOG = LoggerFactory.getLogger(CatalogDuties.class);
    private static final long STEP_SECONDS = 10;

    /** A replica that is further than this behind its leader is not given leadership. */
    private static final long LAG_ENTRIES_MAX = 1_000;

    private final Members members;
    private final Tablets tablets;
    private final Router router;
    private final StatusPoll statusPoll;
    private final LeaderTransfers transfers;
    private final Supplier<CatalogCommand.Form> form;
    private final LaggingReplicas lagging = new LaggingReplicas();
    private final FailedTransfers failed = new FailedTransfers();
    private Optional<LeaderBalancer.Move> seenBefore = Optional.empty();

    /** Creates the duties; {@code form} supplies the command that records the cluster's identity. */
    public CatalogDuties(
            Members members,
            Tablets tablets,
            Router router,
            StatusPoll statusPoll,
            LeaderTransfers transfers,
            Supplier<CatalogCommand.Form> form) {
        this.members = members;
        this.tablets = tablets;
        this.router = router;
        this.statusPoll = statusPoll;
        this.transfers = transfers;
        this.form = form;
    }

    /** Runs one round. Blocks while it works; does nothing on a node that does not lead the catalog. */
    public void round() {
        if (!tablets.leads(TabletId.CATALOG)) {
            seenBefore = Optional.empty();
            return;
        }
        Reply reply = tablets.query(TabletId.CATALOG, new CatalogQuery.DescribeCluster())
                .join();
        if (!(reply instanceof CatalogReply.Cluster cluster)) {
            return;
        }
        if (cluster.clusterId().isEmpty()) {
            execute(TabletId.CATALOG, form.get());
            return;
        }
        drop(cluster.retired());
        if (cluster.unblockable()) {
            execute(TabletId.CATALOG, new CatalogCommand.Unblock());
        }
        SortedMap<NodeId, StatusResponse> statuses = statusPoll.take().join();
        statuses.values().removeIf(status -> !status.getFormed());
        balance(cluster, statuses);
        for (TabletId tablet : lagging.check(statuses)) {
            LOG.info("writing an empty log entry to wake up a stalled replica tablet={}", tablet);
            execute(tablet, new TabletCommand.NoOp());
        }
    }

    /** Completes interrupted deletions. If a tablet does not answer, its resources are left to a later round. */
    private void drop(List<CatalogReply.Retired> all) {
        Set<TabletId> silent = new TreeSet<>(router.unavailable());
        for (CatalogReply.Retired retired : all) {
            if (silent.contains(retired.tablet())) {
                continue;
            }
            try {
                execute(retired.tablet(), new TabletCommand.DropResource(retired.resource()));
            } catch (CompletionException e) {
                LOG.info(
                        "cannot delete the rows of deleted resources yet, will retry tablet={}: {}",
                        retired.tablet(),
                        e.toString());
                silent.add(retired.tablet());
            }
        }
        Set<ResourceId> dropped = new TreeSet<>();
        all.forEach(retired -> dropped.add(retired.resource()));
        all.stream()
                .filter(retired -> silent.contains(retired.tablet()))
                .forEach(retired -> dropped.remove(retired.resource()));
        dropped.forEach(resource -> execute(TabletId.CATALOG, new CatalogCommand.Forget(resource)));
    }

    private void balance(CatalogReply.Cluster cluster, SortedMap<NodeId, StatusResponse> statuses) {
        Set<NodeId> unfit = unfit(cluster.members(), statuses);
        Set<NodeId> active = members.membership().in(MemberState.ACTIVE).stream()
                .map(PeerId::node)
                .collect(Collectors.toSet());
        statuses.keySet().stream().filter(node -> !active.contains(node)).forEach(unfit::add);
        SortedMap<TabletId, NodeId> leaders = new TreeMap<>();
        statuses.forEach((node, status) -> status.getReplicasList().forEach(replica -> {
            if (replica.getRole().equals("LEADER")) {
                leaders.put(new TabletId(replica.getTablet()), node);
            }
        }));
        Map<TabletId, Long> commits = LaggingReplicas.commits(statuses);
        Map<TabletId, Set<NodeId>> caughtUp = new HashMap<>();
        statuses.forEach((node, status) -> {
            for (ReplicaReport replica : status.getReplicasList()) {
                TabletId tablet = new TabletId(replica.getTablet());
                if (replica.getAppliedIndex() >= commits.getOrDefault(tablet, Long.MAX_VALUE) - LAG_ENTRIES_MAX) {
                    caughtUp.computeIfAbsent(tablet, any -> new TreeSet<>()).add(node);
                }
            }
        });
        Set<NodeId> connected = connected(statuses);
        caughtUp.values().forEach(nodes -> nodes.retainAll(connected));
        failed.leaveOut(caughtUp);
        // Ratis refuses a transfer during a move.
        cluster.placement()
                .sets()
                .forEach(set -> caughtUp.getOrDefault(set.tablet(), new TreeSet<>())
                        .retainAll(set.isMoving() ? List.of() : set.nodes()));
        Optional<LeaderBalancer.Move> move = LeaderBalancer.next(leaders, balanced(statuses, unfit), unfit, caughtUp);
        // Move only if two consecutive rounds agree, because leadership still changes by itself right after a node
        // joins or leaves. Unfit nodes are relieved at once.
        boolean due = move.isPresent()
                && (move.equals(seenBefore) || unfit.contains(move.get().from()));
        seenBefore = move;
        if (due) {
            transfer(move.orElseThrow());
        }
    }

    private void transfer(LeaderBalancer.Move move) {
        LOG.info("transferring leadership: {}", move);
        transfers
                .transfer(move.tablet(), move.from(), move.to())
                .handle((moved, thrown) -> Optional.ofNullable(thrown))
                .join()
                .ifPresent(thrown -> {
                    LOG.warn("leadership transfer failed: {}", thrown.toString());
                    failed.note(move);
                });
    }

    /**
     * The nodes that give or take leaderships. One that finds itself unfit to lead gets none, and knows itself which of
     * its own another node would serve better.
     *
     * @param relieved the nodes that must give up all their leaderships
     */
    static Set<NodeId> balanced(Map<NodeId, StatusResponse> statuses, Set<NodeId> relieved) {
        Set<NodeId> nodes = new TreeSet<>();
        statuses.forEach((node, status) -> {
            if (relieved.contains(node) || Statuses.unfitToLead(status).isEmpty()) {
                nodes.add(node);
            }
        });
        return nodes;
    }

    /**
     * The nodes that reach all nodes which answer here, and those whose release does not report this. Others might not
     * win an election, or not keep the leadership. After a failed probe both ends are left out, until one of them has
     * found itself unfit.
     */
    static Set<NodeId> connected(Map<NodeId, StatusResponse> statuses) {
        List<String> live = statuses.keySet().stream().map(NodeId::value).toList();
        Set<NodeId> connected = new TreeSet<>();
        statuses.forEach((node, status) -> {
            if (status.getReachedCount() == 0 || status.getReachedList().containsAll(live)) {
                connected.add(node);
            }
        });
        Map<NodeId, StatusResponse> fit = new TreeMap<>(statuses);
        fit.values().removeIf(status -> !Statuses.unfitToLead(status).isEmpty());
        fit.forEach((caller, status) -> status.getFitness().getFailedProbesList().stream()
                .map(NodeId::new)
                .filter(fit::containsKey)
                .forEach(callee -> connected.removeAll(List.of(caller, callee))));
        return connected;
    }

    /**
     * Nodes that must not lead: drained ones, and those whose disk is nearly full, because they refuse commands that
     * add data. Also those that warm up, unless the others are no majority, as when all have just started. The same
     * holds for a slow disk on an earlier release, which does not give up its leaderships itself.
     */
    static Set<NodeId> unfit(List<CatalogReply.Member> members, Map<NodeId, StatusResponse> statuses) {
        Set<NodeId> unfit = new TreeSet<>();
        members.stream()
                .filter(CatalogReply.Member::draining)
                .map(CatalogReply.Member::node)
                .forEach(unfit::add);
        Predicate<StatusResponse> isSlow = status -> Statuses.warmsUp(status)
                || (!status.hasFitness() && !status.getSlowDisk().isEmpty());
        long fast = statuses.values().stream().filter(isSlow.negate()).count();
        statuses.forEach((node, status) -> {
            if (status.getDiskLow() || (isSlow.test(status) && 2 * fast > statuses.size())) {
                unfit.add(node);
            }
        });
        return unfit;
    }

    private void execute(TabletId tablet, Command command) {
        var unused = router.execute(
                        tablet,
                        RequestId.NONE,
                        command,
                        System.nanoTime() + TimeUnit.SECONDS.toNanos(STEP_SECONDS),
                        OptionalLong.empty())
                .join();
    }
}
