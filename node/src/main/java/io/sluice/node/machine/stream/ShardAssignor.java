package io.sluice.node.machine.stream;

import io.sluice.node.model.stream.ConsumerGroup;
import io.sluice.node.model.stream.GroupMember;
import io.sluice.node.model.stream.LeaseState;
import io.sluice.node.model.stream.ShardLease;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Gives each readable shard an owner, so that loads are even and few shards move. */
final class ShardAssignor {
    /**
     * A shard moves if the loads differ by more than this share of its weight. The margin keeps it from moving back.
     */
    private static final int GAP_PERCENT_MIN = 125;

    private final SortedMap<Long, Long> loads = new TreeMap<>();
    private final SortedMap<Integer, ShardLease> planned = new TreeMap<>();

    private ShardAssignor() {}

    /**
     * New assignments get the group's version as their fencing number.
     *
     * @param oneOwner gives all shards to one member, which keeps them until it leaves
     */
    static List<ShardLease> assign(ConsumerGroup group, List<ShardLease> leases, boolean oneOwner) {
        if (group.members().isEmpty()) {
            return leases.stream()
                    .map(lease -> lease.isReadable() ? lease.unowned(LeaseState.FREE) : lease)
                    .toList();
        }
        ShardAssignor assignor = new ShardAssignor();
        List<Long> members = group.members().stream().map(GroupMember::id).toList();
        (oneOwner ? List.of(onlyOwner(members, leases, group.version())) : members)
                .forEach(member -> assignor.loads.put(member, 0L));
        assignor.plan(leases.stream().filter(ShardLease::isReadable).toList());
        return leases.stream()
                .map(lease -> assignor.result(lease, group.version()))
                .toList();
    }

    /** The version is a time, so the groups of a member that leaves are spread over the others. */
    private static long onlyOwner(List<Long> members, List<ShardLease> leases, long version) {
        return leases.stream()
                .map(ShardLease::wantedOwner)
                .filter(members::contains)
                .findFirst()
                .orElseGet(() -> members.get(Math.floorMod(version, members.size())));
    }

    private void plan(List<ShardLease> readable) {
        List<ShardLease> orphans = new ArrayList<>();
        for (ShardLease lease : readable) {
            if (loads.containsKey(lease.wantedOwner())) {
                give(lease, lease.wantedOwner());
            } else {
                orphans.add(lease);
            }
        }
        orphans.sort(Comparator.comparingInt(ShardLease::weight).reversed());
        orphans.forEach(lease -> give(lease, leastLoaded()));
        // Each move lowers the sum of the squared loads, so this ends.
        boolean moved = true;
        while (moved) {
            moved = moveTo(leastLoaded());
        }
    }

    private boolean moveTo(long member) {
        long least = load(member);
        Optional<ShardLease> best = planned.values().stream()
                .filter(lease -> 100 * (load(lease.wantedOwner()) - least) > (long) GAP_PERCENT_MIN * lease.weight())
                .max(Comparator.comparingLong((ShardLease lease) -> load(lease.wantedOwner()))
                        .thenComparing(lease -> lease.owner() != lease.wantedOwner())
                        .thenComparingInt(ShardLease::weight));
        best.ifPresent(lease -> {
            loads.merge(lease.wantedOwner(), (long) -lease.weight(), Long::sum);
            give(lease, member);
        });
        return best.isPresent();
    }

    private ShardLease result(ShardLease before, long fencingNumber) {
        ShardLease lease = planned.get(before.shard());
        if (lease == null) {
            return before;
        }
        if (!loads.containsKey(lease.owner())) {
            return lease.assignedTo(lease.wantedOwner(), fencingNumber);
        }
        return lease.owner() == lease.wantedOwner() ? lease : lease.withState(LeaseState.REVOKING);
    }

    private void give(ShardLease lease, long member) {
        planned.put(lease.shard(), lease.withWantedOwner(member));
        loads.merge(member, (long) lease.weight(), Long::sum);
    }

    private long leastLoaded() {
        return Collections.min(loads.entrySet(), Map.Entry.comparingByValue()).getKey();
    }

    private long load(long member) {
        return loads.getOrDefault(member, 0L);
    }
}
