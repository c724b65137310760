package io.sluice.node.cluster;

import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.routing.CatalogCache;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.NodeAddress;
import io.sluice.node.raft.api.Tablets;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the nodes that the configuration lists and that run with an empty data directory, as {@code sluice node add}
 * would. A removed node keeps its data, and so is not added again. Only the catalog's leader acts.
 *
 * @param listed the nodes to add if they are no members; read at each round
 */
public record ListedMembers(
        Supplier<List<NodeAddress>> listed,
        Members members,
        Tablets tablets,
        CatalogCache catalog,
        StatusPoll statusPoll,
        MemberAdministration administration) {
    public static final long ROUND_MILLIS = 3_000;

    private static final Logger LOG = LoggerFactory.getLogger(ListedMembers.class);
    private static final long CHANGE_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Blocks. Contacts no node while all listed ones are members. */
    public void round() {
        List<NodeAddress> missing = tablets.leads(TabletId.CATALOG)
                ? listed.get().stream()
                        .filter(address -> !isMember(address.node()))
                        .toList()
                : List.of();
        members.setApplicants(missing);
        for (NodeAddress address : missing) {
            if (statusPoll.askAt(address).filter(status -> !status.getFormed()).isPresent()) {
                LOG.info("adding {}, which cluster.members lists and which runs without data", address.node());
                administration.change(now -> now.add(address), System.nanoTime() + CHANGE_NANOS);
            }
        }
    }

    /** Until the first change, {@link Members} has all that the configuration listed at the start. */
    private boolean isMember(NodeId node) {
        return members.membership().epoch() > 0
                ? members.membership().find(node).isPresent()
                : catalog.cluster()
                        .map(cluster -> cluster.members().isEmpty()
                                || cluster.members().stream()
                                        .anyMatch(founder -> founder.node().equals(node)))
                        .orElse(true);
    }
}
