package io.sluice.node.cluster;

import io.sluice.node.cluster.Administration.Refusal;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.model.Format;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.KnownTablet;
import io.sluice.node.model.catalog.Membership;
import io.sluice.peer.v1.StatusResponse;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Records decisions about members and formats in the catalog, from any node. Leaders carry them out. All methods block;
 * deadlines are values of {@link System#nanoTime()}.
 */
public final class MemberAdministration {
    private final Members members;
    private final Formation formation;
    private final Router router;
    private final StatusPoll statusPoll;

    public MemberAdministration(Members members, Formation formation, Router router, StatusPoll statusPoll) {
        this.members = members;
        this.formation = formation;
        this.router = router;
        this.statusPoll = statusPoll;
    }

    /** The members as the catalog's leader has them now, and the status of each. */
    public MemberChanges read(long deadlineNanos) {

        Reply reply = router.query(TabletId.CATALOG, new CatalogQuery.GetMembers(), deadlineNanos)
                .join();
        formation.adopt(((CatalogReply.Members) reply).membership());
        Membership known = members.membership();
        return new MemberChanges(
                known.epoch() > 0 ? known : founders(known, deadlineNanos),
                statusPoll.take().join());
    }

    /** The configuration may already list nodes that are yet to be added. */
    private Membership founders(Membership configured, long deadlineNanos) {
        return Membership.of(
                0,
                describe(deadlineNanos).members().stream()
                        .map(founder -> configured
                                .find(founder.node())
                                .orElseThrow(() -> new Refusal(
                                        Refusal.Reason.CONFLICT,
                                        "cluster.members of " + members.self() + " must list " + founder.node()))));
    }

    /** Decides and records a change; decides again if another change came first. Returns the members after it. */
    public Membership change(Function<MemberChanges, Membership> decision, long deadlineNanos) {
        while (true) {
            MemberChanges changes = read(deadlineNanos);
            Membership next = decision.apply(changes);
            if (next.equals(changes.current())
                    || execute(TabletId.CATALOG, new CatalogCommand.SetMembers(next), deadlineNanos)
                            .equals(Reply.Done.DONE)) {
                formation.adopt(next);
                return next;
            }
        }
    }

    /**
     * Raises all tablets to the newest format of this release, and returns it. The catalog goes first, and its leader
     * raises the others if this node fails.
     */
    public int finalizeUpgrade(long deadlineNanos) {
        if (router.format(TabletId.CATALOG) < Format.NEWEST) {
            Map<NodeId, StatusResponse> statuses = statusPoll.take().join();
            for (PeerId peer : members.membership().targetVoters()) {
                StatusResponse status = statuses.get(peer.node());
                if (status == null || status.getFormat() < Format.NEWEST) {
                    throw new Refusal(
                            Refusal.Reason.CONFLICT,
                            peer.node() + (status == null ? " does not answer" : " runs an earlier release")
                                    + "; every node must run the new release first, if necessary with an empty disk");
                }
            }
        }
        tablets(deadlineNanos)
                .forEach(tablet -> execute(
                        tablet, new TabletCommand.RaiseFormat(Format.NEWEST, router.downtimes()), deadlineNanos));
        return Format.NEWEST;
    }

    /** All tablets, as the catalog's leader has them now. */
    public List<TabletId> tablets(long deadlineNanos) {
        return describe(deadlineNanos).tablets().stream()
                .map(KnownTablet::tablet)
                .toList();
    }

    public CatalogReply.Cluster describe(long deadlineNanos) {
        return (CatalogReply.Cluster) router.query(TabletId.CATALOG, new CatalogQuery.DescribeCluster(), deadlineNanos)
                .join();
    }

    public Reply execute(TabletId tablet, Command command, long deadlineNanos) {
        return router.execute(tablet, RequestId.NONE, command, deadlineNanos, OptionalLong.empty())
                .join();
    }
}
