package io.sluice.node.leader;

import io.sluice.node.cluster.MemberAdministration;
import io.sluice.node.cluster.MemberChanges;
import io.sluice.node.cluster.ShrinkGuard;
import io.sluice.node.cluster.Statuses;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.MemberState;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.raft.RaftHost;
import io.sluice.node.raft.api.Tablets;
import io.sluice.peer.v1.StatusResponse;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Carries out changes of members. The leader of each tablet makes its voters follow the catalog, one voter at a time;
 * the leader of the catalog records when all have. Nothing is remembered between rounds, so any new leader goes on.
 * Placed tablets follow their replica sets instead.
 */
public final class MemberDuty {
    private static final Logger LOG = LoggerFactory.getLogger(MemberDuty.class);
    private static final long ROUND_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Members members;
    private final RaftHost host;
    private final Supplier<List<PeerId>> deadWithoutReplicas;
    private final MemberAdministration administration;
    private final ShrinkGuard shrinks;

    /** {@code deadWithoutReplicas} gives the dead members that hold no data tablet any more. */
    public MemberDuty(
            Members members,
            RaftHost host,
            MemberAdministration administration,
            Supplier<List<PeerId>> deadWithoutReplicas,
            ShrinkGuard shrinks) {
        this.shrinks = shrinks;
        this.deadWithoutReplicas = deadWithoutReplicas;
        this.members = members;
        this.host = host;
        this.administration = administration;
    }

    /** Runs one round; blocks. Contacts no node while nothing changes. */
    public void round() {
        suspendDeadMembers();
        Membership known = members.membership();
        if (known.epoch() == 0) {
            return;
        }
        long deadlineNanos = System.nanoTime() + ROUND_NANOS;
        List<Tablets.Replica> differing = host.held().stream()
                .filter(tablet -> host.placedVoters().find(tablet).isEmpty())
                .flatMap(tablet -> host.replica(tablet).stream())
                .filter(replica ->
                        !replica.voters().isEmpty() && !replica.voters().equals(known.targetVoters()))
                .toList();
        if (!differing.isEmpty()) {
            MemberChanges now = administration.read(deadlineNanos);
            Placement placement = administration.describe(deadlineNanos).placement();
            differing.stream()
                    .filter(replica -> placement.find(replica.tablet()).isEmpty())
                    .forEach(replica -> step(replica, now, placement));
        }
        if (host.leads(TabletId.CATALOG)
                && known.in(MemberState.ACTIVE).size() < known.members().size()) {
            administration.change(
                    now -> {
                        CatalogReply.Cluster cluster = administration.describe(deadlineNanos);
                        return now.advance(
                                cluster.tablets().size(), cluster.placement(), host.format(TabletId.CATALOG));
                    },
                    deadlineNanos);
        }
    }

    /** Otherwise each loss would count against the catalog's majority, however long ago it was repaired. */
    private void suspendDeadMembers() {
        if (host.leads(TabletId.CATALOG) && members.membership().targetVoters().size() > MemberChanges.VOTERS_MIN) {

            for (PeerId dead : deadWithoutReplicas.get()) {
                administration.change(now -> now.suspend(dead), System.nanoTime() + ROUND_NANOS);
            }
        }
    }

    private void step(Tablets.Replica replica, MemberChanges now, Placement placement) {
        // A leaving leader is relieved by the balancer, and then removed by its successor.
        nextVoters(replica.tablet(), replica.voters(), now, placement)
                .filter(next -> next.contains(members.peer()))
                .filter(next -> shrinks.allows(replica.tablet(), replica.voters(), next, now.statuses()))
                .ifPresent(next -> {
                    LOG.info("changing voters tablet={} from={} to={}", replica.tablet(), replica.voters(), next);
                    var unused = host.changeVoters(replica.tablet(), replica.voters(), next)
                            .whenComplete((done, thrown) -> {
                                if (thrown != null) {
                                    LOG.info(
                                            "cannot change voters yet, will retry tablet={}: {}",
                                            replica.tablet(),
                                            thrown.toString());
                                }
                            });
                });
    }

    /** The voters with one removed, or else one added; only if a majority of them runs. */
    static Optional<List<PeerId>> nextVoters(
            TabletId tablet, List<PeerId> voters, MemberChanges now, Placement placement) {
        List<PeerId> target = now.current().targetVoters();
        // A leaving node needs the catalog until its replicas have moved.
        Stream<List<PeerId>> fewer = voters.stream()
                .filter(peer -> !target.contains(peer) && !placement.includes(peer))
                .map(peer ->
                        voters.stream().filter(other -> !other.equals(peer)).toList());
        Stream<List<PeerId>> more = target.stream()
                .filter(peer -> !voters.contains(peer) && hasReplica(peer, tablet, now.statuses()))
                .map(peer ->
                        Stream.concat(voters.stream(), Stream.of(peer)).sorted().toList());
        return Stream.concat(fewer, more)
                .filter(next -> Statuses.hasMajority(next, now.statuses()))
                .findFirst();
    }

    private static boolean hasReplica(PeerId peer, TabletId tablet, Map<NodeId, StatusResponse> statuses) {
        return Statuses.isRunning(peer, statuses)
                && Objects.requireNonNull(statuses.get(peer.node())).getReplicasList().stream()
                        .anyMatch(replica -> replica.getTablet() == tablet.value());
    }
}
