package io.sluice.node.machine.stream;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.ArchivedShard;
import io.sluice.node.model.stream.ConsumerGroup;
import io.sluice.node.model.stream.GroupMember;
import io.sluice.node.model.stream.LeaseState;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.PipeTarget;
import io.sluice.node.model.stream.ShardLease;
import io.sluice.node.model.stream.ShardPlacement;
import io.sluice.node.model.stream.ShardPosition;
import io.sluice.node.model.stream.StreamDefinition;
import io.sluice.node.model.stream.StreamSetting;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.stream.StreamTables;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The leases of one group, matched with the shards that the stream has now. A reshard need not touch any group: its new
 * shards wait until a parent is done, and that loads the leases.
 *
 * <p>A group passes through archived shards in the order of their indexes, with leases for only some at a time. Those
 * before its last lease are done unless they have one; all shards after it are unread.
 */
final class GroupLeases {
    private final ResourceId stream;
    private final ConsumerGroup group;
    private final View view;
    private final boolean ofQueue;
    private final boolean hasArchive;
    private final SortedMap<Integer, ShardPlacement> mapped = new TreeMap<>();
    private final SortedMap<Integer, ShardLease> stored = new TreeMap<>();
    private final SortedMap<Integer, ShardLease> leases = new TreeMap<>();

    /** The newest of any lease. The last lease is never dropped, and a restart renews it. */
    private long cursorId;

    GroupLeases(View view, ResourceId stream, ConsumerGroup group) {
        this.stream = stream;
        this.group = group;
        this.view = view;
        Optional<StreamDefinition> definition = view.get(StreamTables.DEFINITIONS, new Keys.OfResource(stream));
        this.ofQueue = definition.isEmpty();
        this.hasArchive = definition
                .filter(found -> found.has(StreamSetting.ARCHIVED_UNTIL))
                .isPresent();
        definition.ifPresent(found -> ShardPlan.stored(view, stream).stream()
                .filter(shard -> shard.fromLayout() <= found.revision().layout())
                .forEach(shard -> mapped.put(shard.index(), shard)));
        StoredGroups.leases(view, stream, group).forEach(lease -> stored.put(lease.shard(), lease));
        leases.putAll(stored);
        this.cursorId =
                stored.values().stream().mapToLong(ShardLease::cursorId).max().orElse(0);
        if (!hasArchive) {
            mapped.keySet().forEach(shard -> leases.computeIfAbsent(shard, ShardLease::unread));
        }
    }

    static Reply withGroup(View view, ResourceId stream, String name, Function<ConsumerGroup, Reply> rule) {
        return view.get(StreamTables.GROUPS, new Keys.TextIn(stream, name))
                .map(rule)
                .orElse(new Reply.Rejected(RejectionCode.CONSUMER_GROUP_MISSING, name));
    }

    /** Does nothing if the shard has expired. */
    void change(int shard, UnaryOperator<ShardLease> change) {
        leases.computeIfPresent(shard, (same, lease) -> change.apply(lease));
    }

    /** Forgets all positions, and begins at these. */
    void restartAt(List<ShardPosition> positions) {
        leases.clear();
        moveTo(positions);
    }

    void moveTo(List<ShardPosition> positions) {
        if (hasArchive && !leases.isEmpty()) {
            reachedShards().forEach(shard -> leases.computeIfAbsent(shard.index(), this::unread));
        }
        // A lease beyond the last one would skip the archived shards in between.
        int last = leases.isEmpty() ? Integer.MAX_VALUE : leases.lastKey();
        positions.stream()
                .filter(to -> to.shard() < last)
                .forEach(to -> leases.computeIfAbsent(to.shard(), ShardLease::unread));
        positions.forEach(to ->
                change(to.shard(), lease -> released(lease).withNext(to.next()).withPlan(Optional.empty())));
    }

    /**
     * A queue skips the records before its cursor. So the shards that a reset has moved get cursors that no queue has
     * yet, named like a new group by the version of the stream.
     */
    void renewCursors(List<ShardPosition> moved, ApplyContext context) {
        if (context.moment().format() < Format.CURSORS_AFTER_RESETS
                || pipe().filter(Pipe::fillsQueue).isEmpty()) {
            return;
        }
        StreamDefinition definition =
                view.get(StreamTables.DEFINITIONS, new Keys.OfResource(stream)).orElseThrow();
        DefinitionRules.save(stream, definition, context);
        cursorId = definition.version();
        moved.forEach(to -> change(to.shard(), lease -> lease.withCursorId(cursorId)));
    }

    /** After a restart, an archived shard may have been delivered under earlier cursors. */
    private ShardLease unread(int shard) {
        return ShardLease.unread(shard).withCursorId(cursorId);
    }

    void inherit(long former, long member) {
        leases.replaceAll((shard, lease) -> lease.wantedOwner() == former ? lease.withWantedOwner(member) : lease);
    }

    /** Without an owner, but still meant for the same member. */
    static ShardLease released(ShardLease lease) {
        return lease.unowned(LeaseState.FREE).withWantedOwner(lease.wantedOwner());
    }

    /** All leases, with those waiting that have an unfinished ancestor. Parents have lower indexes than children. */
    List<ShardLease> ordered() {
        if (ofQueue) {
            return List.of(leases.getOrDefault(0, ShardLease.unread(0)));
        }
        Set<Integer> unfinished = new TreeSet<>();
        List<ShardLease> all = new ArrayList<>();
        for (ShardPlacement shard : hasArchive ? reachedShards() : mapped.values()) {
            ShardLease lease = leases.getOrDefault(shard.index(), unread(shard.index()));
            if (shard.parents().stream().anyMatch(unfinished::contains)) {
                lease = lease.unowned(LeaseState.WAITING);
            } else if (lease.state() == LeaseState.WAITING) {
                lease = lease.unowned(LeaseState.FREE);
            }
            if (lease.state() != LeaseState.DONE) {
                unfinished.add(shard.index());
            }
            all.add(lease);
        }
        return all;
    }

    private Collection<ShardPlacement> reachedShards() {
        SortedMap<Integer, ShardPlacement> reached = new TreeMap<>();
        for (ShardLease lease : leases.values()) {
            if (!mapped.containsKey(lease.shard())
                    && (lease.state() != LeaseState.DONE || lease.shard() == leases.lastKey())) {
                ShardArchive.find(view, stream, lease.shard()).ifPresent(shard -> reached.put(shard.index(), shard));
            }
        }
        int room = Math.max(0, Limits.SHARDS_MAX - reached.size());
        List<ArchivedShard> next =
                ShardArchive.read(view, stream, leases.isEmpty() ? 0 : leases.lastKey() + 1, room + 1);
        next.stream().limit(room).forEach(one -> reached.put(one.shard().index(), one.shard()));
        reached.putAll(
                next.size() > room ? mapped.headMap(next.get(room).shard().index()) : mapped);
        return reached.values();
    }

    /** Assigns the shards to these members, and stores the next version of the group. */
    Reply store(List<GroupMember> members, ApplyContext context) {
        // The time keeps fencing numbers rising when a group is restored, or deleted and created again.
        ConsumerGroup changed = new ConsumerGroup(
                group.name(), group.id(), Math.max(group.version() + 1, context.nowMillis()), members);
        Tx tx = context.tx();
        for (ShardLease lease : ShardAssignor.assign(changed, ordered(), callsHandler())) {
            if (!lease.equals(stored.remove(lease.shard()))) {
                tx.put(StreamTables.LEASES, new Keys.InLine(stream, group.id(), lease.shard()), lease);
            }
        }
        stored.keySet()
                .forEach(expired -> tx.delete(StreamTables.LEASES, new Keys.InLine(stream, group.id(), expired)));
        tx.put(StreamTables.GROUPS, new Keys.TextIn(stream, group.name()), changed);
        context.groupChanged(stream, changed);
        return Reply.Done.DONE;
    }

    private boolean callsHandler() {
        return pipe().filter(pipe -> pipe.target() instanceof PipeTarget.Handler)
                .isPresent();
    }

    private Optional<Pipe> pipe() {
        return group.name().startsWith(Pipe.GROUP_PREFIX)
                ? view.get(StreamTables.PIPES, new Keys.TextIn(stream, group.name()))
                : Optional.empty();
    }
}
