package io.sluice.node.cluster;

import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.routing.CatalogCache;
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
        List<NodeAddress> wanted = listed.get();
        List<NodeAddress> missing =
                !wanted.isEmpty() && catalog.cluster().isPresent() && tablets.leads(TabletId.CATALOG)
                        ? wanted.stream()
                                .filter(address -> members.membership()
                                        .find(address.node())
                                        .isEmpty())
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
}
