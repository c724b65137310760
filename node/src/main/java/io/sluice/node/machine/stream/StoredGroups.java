package io.sluice.node.machine.stream;

import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.ConsumerGroup;
import io.sluice.node.model.stream.ShardLease;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.stream.StreamTables;
import java.util.ArrayList;
import java.util.List;

/** Reads the rows of a stream's consumer groups. */
final class StoredGroups {
    private StoredGroups() {}

    static List<ConsumerGroup> of(View view, ResourceId stream) {
        List<ConsumerGroup> groups = new ArrayList<>();
        view.scan(
                StreamTables.GROUPS,
                new Keys.TextIn(stream, ""),
                new Keys.TextIn(new ResourceId(stream.value() + 1), ""),
                (key, group) -> groups.add(group));
        return groups;
    }

    static List<ShardLease> leases(View view, ResourceId stream, ConsumerGroup group) {
        List<ShardLease> all = new ArrayList<>();
        view.scan(
                StreamTables.LEASES,
                new Keys.InLine(stream, group.id(), 0),
                new Keys.InLine(stream, group.id(), -1L),
                (key, lease) -> all.add(lease));
        return all;
    }
}
