package io.sluice.node.leader;

import io.sluice.node.cluster.StatusPoll;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.routing.CatalogCache;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.model.Format;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.ReplicaSet;
import io.sluice.node.raft.api.Tablets;
import io.sluice.peer.v1.StatusResponse;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Raises every tablet to the format of the catalog, which an operator raises by finalizing an upgrade. A new cluster
 * gets the format of the release that founded it. Runs on the leader of the catalog. A leader of the last release may
 * serve a format below {@link Format#LOWEST_SERVED}, so until the catalog has that, it runs on every node.
 */
public final class FormatDuty {
    private static final Logger LOG = LoggerFactory.getLogger(FormatDuty.class);
    private static final long STEP_SECONDS = 10;

    private final Members members;
    private final Tablets tablets;
    private final CatalogCache catalog;
    private final Router router;
    private final StatusPoll statusPoll;
    private final int foundingFormat;

    public FormatDuty(
            Members members,
            Tablets tablets,
            CatalogCache catalog,
            Router router,
            StatusPoll statusPoll,
            int foundingFormat) {
        this.catalog = catalog;
        this.foundingFormat = foundingFormat;
        this.members = members;
        this.tablets = tablets;
        this.router = router;
        this.statusPoll = statusPoll;
    }

    /** Runs one round; blocks while it works. */
    public void round() {
        int decided = tablets.format(TabletId.CATALOG);
        boolean leads = tablets.leads(TabletId.CATALOG);
        if (!leads && (decided >= Format.LOWEST_SERVED || catalog.cluster().isEmpty())) {
            return;
        }
        int wanted = leads ? Math.max(decided, foundingFormat) : Format.LOWEST_SERVED;
        List<TabletId> behind = below(wanted);
        if (behind.isEmpty()) {
            return;
        }
        Map<NodeId, StatusResponse> statuses =
                wanted == decided ? statusPoll.latest() : statusPoll.take().join();
        int understood = Math.max(decided, Math.min(wanted, understoodByAll(members.all(), statuses)));
        if (understood < Format.LOWEST_SERVED) {
            return;
        }
        for (TabletId tablet : below(understood)) {
            // A new tablet has no leader yet, and a silent leader may be too old. A later round raises those.
            if (router.leaderOf(tablet).filter(statuses::containsKey).isPresent()
                    && !router.unavailable().contains(tablet)) {
                LOG.info(
                        "upgrading the data format tablet={} from={} to={}", tablet, router.format(tablet), understood);
                raise(tablet, understood);
            }
        }
    }

    private List<TabletId> below(int format) {
        return Stream.concat(
                        tablets.held().stream(),
                        catalog.placement().sets().stream().map(ReplicaSet::tablet))
                .distinct()
                .filter(tablet -> router.format(tablet) < format)
                .toList();
    }

    /** The newest format that every member supports. One that does not answer may run the last release. */
    static int understoodByAll(Collection<NodeId> members, Map<NodeId, StatusResponse> statuses) {
        return members.stream()
                .mapToInt(node -> {
                    StatusResponse status = statuses.get(node);
                    return status == null ? Format.LOWEST_SERVED : Math.max(Format.FIRST, status.getFormat());
                })
                .reduce(Format.NEWEST, Math::min);
    }

    private void raise(TabletId tablet, int format) {
        var unused = router.execute(
                        tablet,
                        RequestId.NONE,
                        new TabletCommand.RaiseFormat(format, router.downtimes()),
                        System.nanoTime() + TimeUnit.SECONDS.toNanos(STEP_SECONDS),
                        OptionalLong.empty())
                .join();
    }
}
