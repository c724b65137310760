package io.sluice.node.cluster.placement;

import io.sluice.node.cluster.ShrinkGuard;
import io.sluice.node.cluster.StatusPoll;
import io.sluice.node.cluster.Statuses;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.routing.CatalogCache;
import io.sluice.node.command.Command;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.model.catalog.ReplicaSet;
import io.sluice.node.raft.RaftHost;
import io.sluice.node.raft.api.Tablets;
import io.sluice.peer.v1.ReplicaReport;
import io.sluice.peer.v1.StatusResponse;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out the moves of the tablets that this node leads. The catalog has the whole plan, so any leader goes on.
 *
 * @param extraRounds runs a round as soon as a step has ended
 */
public record ReplicaMover(
        Members members,
        RaftHost host,
        CatalogCache local,
        PlacementCatalog catalog,
        StatusPoll statusPoll,
        ShrinkGuard shrinks,
        Executor extraRounds) {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaMover.class);

    /** Runs one round; blocks. One at a time, so that no move ends while a change of voters begins. */
    public synchronized void round() {
        List<Tablets.Replica> led = local.placement().moves().stream()
                .flatMap(set -> host.replica(set.tablet()).stream())
                .filter(Tablets.Replica::ready)
                .toList();
        if (led.isEmpty()) {
            return;
        }
        Map<NodeId, StatusResponse> statuses = statusPoll.latest();
        Placement placement =
                catalog.read(PlacementCatalog.stepDeadline()).join().placement();
        for (Tablets.Replica replica : led) {
            placement
                    .find(replica.tablet())
                    .filter(set -> set.isMoving() && isUnchanged(replica))
                    .ifPresent(set -> step(set, replica, statuses));
        }
    }

    /** In another term, another leader may have ended the move. */
    private boolean isUnchanged(Tablets.Replica before) {
        return host.replica(before.tablet())
                .filter(now -> now.ready()
                        && now.term() == before.term()
                        && now.voters().equals(before.voters()))
                .isPresent();
    }

    private void step(ReplicaSet set, Tablets.Replica replica, Map<NodeId, StatusResponse> statuses) {
        if (replica.voters().isEmpty()) {
            // A change is running, and Ratis cancels one only when its leader steps down.
            if (set.isCancelled()) {
                host.stepDown(set.tablet());
            }
        } else if (set.isCancelled() || replica.voters().equals(set.target())) {
            if (set.incoming().stream().allMatch(peer -> appliedIndex(peer, set, statuses) >= 0)) {
                complete(set, replica);
            }
        } else if (Statuses.hasMajority(set.target(), statuses)
                && set.incoming().stream()
                        .allMatch(peer -> set.created().contains(peer) && Statuses.isRunning(peer, statuses))
                && shrinks.allows(set.tablet(), set.voters(), set.target(), statuses)) {
            var unused = begin(set, replica, statuses).whenComplete((done, thrown) -> stepEnded(set, thrown));
        }
    }

    /** A tablet needs three of its four voters until the giver is removed, so that does not wait for the next round. */
    private void stepEnded(ReplicaSet set, @Nullable Throwable thrown) {
        if (thrown == null) {
            extraRounds.execute(this::round);
        } else {
            LOG.info("cannot move a replica yet, will retry tablet={}: {}", set.tablet(), thrown.toString());
        }
    }

    private CompletableFuture<Void> begin(
            ReplicaSet set, Tablets.Replica replica, Map<NodeId, StatusResponse> statuses) {
        if (set.target().contains(members.peer())) {
            List<PeerId> next = replica.voters().containsAll(set.target()) ? set.target() : set.intermediateVoters();
            LOG.info("changing voters tablet={} from={} to={}", set.tablet(), replica.voters(), next);
            return host.changeVoters(set.tablet(), replica.voters(), next);
        }
        PeerId successor = set.target().stream()
                .filter(replica.voters()::contains)
                .max(Comparator.comparingLong(peer -> appliedIndex(peer, set, statuses)))
                .orElseThrow();
        return host.transfer(set.tablet(), successor.node());
    }

    /** The entry proves that this node still leads, so that nobody has begun another change. */
    private void complete(ReplicaSet set, Tablets.Replica replica) {
        Command proof = new TabletCommand.NoOp();
        host.propose(set.tablet(), RequestId.NONE, proof, EntryCodec.encodeItem(RequestId.NONE, proof))
                .join();
        if (isUnchanged(replica)) {
            catalog.update(set, now -> now.completed(replica.voters()));
            LOG.info("ended a move tablet={} voters={}", set.tablet(), replica.voters());
        }
    }

    /** Negative unless the node answers and its replica knows that it votes. */
    private static long appliedIndex(PeerId peer, ReplicaSet set, Map<NodeId, StatusResponse> statuses) {
        return statuses.getOrDefault(peer.node(), StatusResponse.getDefaultInstance()).getReplicasList().stream()
                .filter(report -> report.getTablet() == set.tablet().value()
                        && !report.getRole().equals(Tablets.Replica.STARTING))
                .mapToLong(ReplicaReport::getAppliedIndex)
                .findFirst()
                .orElse(-1);
    }
}
