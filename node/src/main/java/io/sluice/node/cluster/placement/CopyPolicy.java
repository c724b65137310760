package io.sluice.node.cluster.placement;

import io.sluice.node.cluster.peer.Members;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.Placement;
import io.sluice.node.model.catalog.ReplicaSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** From where and how fast this node copies a tablet. */
public record CopyPolicy(Members members, Supplier<Placement> placement, long moveBytesPerSecond) {
    public List<NodeId> otherHolders(TabletId tablet) {
        List<NodeId> holders =
                placement.get().find(tablet).map(ReplicaSet::nodes).orElseGet(members::all);
        return members.others().stream().filter(holders::contains).toList();
    }

    /** Only moves are limited: a voter that is behind must catch up as fast as it can. */
    public OptionalLong bytesPerSecond(TabletId tablet) {
        return placement
                        .get()
                        .find(tablet)
                        .filter(set -> !set.voters().contains(members.peer()))
                        .isPresent()
                ? OptionalLong.of(moveBytesPerSecond)
                : OptionalLong.empty();
    }
}
