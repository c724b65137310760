package io.sluice.node.cluster.peer;

import io.sluice.node.model.Format;
import io.sluice.node.model.Generation;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.peer.v1.ReplicaReport;
import io.sluice.peer.v1.StatusResponse;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The leaders and formats of tablets as other nodes report them, for a node without a replica. Thread-safe. */
public final class ReportedTablets {
    private static final Known NOTHING = new Known(0, Optional.empty(), Format.FIRST);

    private final Map<TabletId, Known> tablets = new ConcurrentHashMap<>();

    private record Known(long term, Optional<NodeId> leader, int format) {}

    void heard(NodeId node, StatusResponse status) {
        for (ReplicaReport report : status.getReplicasList()) {
            tablets.compute(
                    new TabletId(report.getTablet()),
                    (tablet, known) -> merge(known == null ? NOTHING : known, node, report));
        }
    }

    /** A leader's own word counts, unless the one that is known has a later term. */
    private static Known merge(Known known, NodeId node, ReplicaReport report) {
        if (Generation.of(report.getTerm()) < Generation.of(known.term)) {
            return known;
        }
        if (Generation.of(report.getTerm()) > Generation.of(known.term)) {
            return merge(new Known(report.getTerm(), Optional.empty(), Format.FIRST), node, report);
        }
        int format = Math.max(known.format, report.getFormat());
        if (report.getReady() && report.getTerm() >= known.term) {
            return new Known(report.getTerm(), Optional.of(node), format);
        }
        boolean resigned = known.leader.equals(Optional.of(node)) && report.getTerm() >= known.term;
        return new Known(
                known.term,
                resigned
                        ? Optional.of(report.getLeader())
                                .filter(id -> !id.isEmpty())
                                .map(NodeId::new)
                        : known.leader,
                format);
    }

    /** Follows a node that has refused a call and named another leader. */
    public void redirect(TabletId tablet, NodeId leader) {
        tablets.computeIfPresent(tablet, (same, known) -> new Known(known.term, Optional.of(leader), known.format));
    }

    public Optional<NodeId> leaderOf(TabletId tablet) {
        return tablets.getOrDefault(tablet, NOTHING).leader;
    }

    /** Never later than the format in force. */
    public int format(TabletId tablet) {
        return tablets.getOrDefault(tablet, NOTHING).format;
    }
}
