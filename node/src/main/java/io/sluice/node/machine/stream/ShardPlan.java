package io.sluice.node.machine.stream;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.part.StoredPlacement;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.ArchivedShard;
import io.sluice.node.model.stream.ConsumerGroup;
import io.sluice.node.model.stream.LeaseState;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.ShardPlacement;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.stream.StreamTables;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Works out a layout of a stream. Planning writes nothing, so a rejected plan changes nothing. */
final class ShardPlan {
    private static final BigInteger HASH_KEYS = BigInteger.ONE.shiftLeft(128);

    private final Tx tx;
    private final ResourceId stream;
    private final int layout;
    private final NavigableMap<Integer, ShardPlacement> shards = new TreeMap<>();
    private final NavigableMap<BigInteger, ShardPlacement> open = new TreeMap<>();
    private final List<Integer> forgotten = new ArrayList<>();
    private final List<ArchivedShard> archived = new ArrayList<>();
    private final List<TabletId> owned;

    ShardPlan(Tx tx, ResourceId stream, int layout) {
        this.tx = tx;
        this.stream = stream;
        this.layout = layout;
        this.owned = new ArrayList<>(StoredPlacement.get(tx).ownedBy(stream));
        stored(tx, stream).forEach(this::keep);
    }

    static List<ShardPlacement> stored(View view, ResourceId stream) {
        List<ShardPlacement> shards = new ArrayList<>();
        view.scan(
                StreamTables.SHARDS,
                new Keys.InResource(stream, 0),
                new Keys.InResource(stream, -1L),
                (key, shard) -> shards.add(shard));
        return shards;
    }

    void create(int count) {
        for (int i = 0; i < count; i++) {
            add(bound(i, count), bound(i + 1, count).subtract(BigInteger.ONE), List.of());
        }
    }

    Reply split(int index, BigInteger hashKey) {
        return withOpen(index, shard -> {
            if (hashKey.compareTo(shard.first().add(BigInteger.ONE)) <= 0 || hashKey.compareTo(shard.last()) >= 0) {
                return new Reply.Rejected(
                        RejectionCode.RESHARD_INVALID, shard.firstHashKey() + " " + shard.lastHashKey());
            }
            cutAt(hashKey);
            return Reply.Done.DONE;
        });
    }

    Reply merge(int lowerIndex, int upperIndex) {
        return withOpen(
                lowerIndex,
                lower -> withOpen(upperIndex, upper -> {
                    if (!lower.last().add(BigInteger.ONE).equals(upper.first())) {
                        return new Reply.Rejected(RejectionCode.RESHARD_INVALID);
                    }
                    joinAt(upper.first());
                    return Reply.Done.DONE;
                }));
    }

    /** Splits, then merges, so that no shard has more than two parents. Those in between never get a record. */
    Reply scale(int count) {
        if (count > 2L * open.size() || 2L * count < open.size()) {
            return new Reply.Rejected(RejectionCode.RESHARD_INVALID, Integer.toString(open.size()));
        }
        // A bound that differs only by rounding stays where it is.
        BigInteger rounding = BigInteger.valueOf(2L * Limits.SHARDS_MAX);
        Set<BigInteger> unwanted = new TreeSet<>(open.keySet());
        for (int i = 0; i < count; i++) {
            BigInteger wanted = bound(i, count);
            SortedMap<BigInteger, ShardPlacement> near = open.subMap(wanted.subtract(rounding), wanted.add(rounding));
            if (near.isEmpty()) {
                cutAt(wanted);
            } else {
                unwanted.remove(near.firstKey());
            }
        }
        unwanted.forEach(this::joinAt);
        return Reply.Done.DONE;
    }

    int openShards() {
        return open.size();
    }

    /** Splits and merges again each shard that should move, so that readers see an ordinary lineage. */
    Reply spread(List<TabletId> newlyOwned) {
        owned.addAll(newlyOwned);
        Collections.sort(owned);
        List<ShardPlacement> moving = owned.isEmpty()
                ? surplus()
                : open.values().stream()
                        .filter(shard -> !shard.tablet().equals(ownedTablet(shard)))
                        .toList();
        for (ShardPlacement shard : moving) {
            cutAt(middle(shard));
            joinAt(middle(shard));
        }
        return Reply.Done.DONE;
    }

    /** The fewest shards that must move until the shared tablets have equally many, to within one. */
    private List<ShardPlacement> surplus() {
        Map<TabletId, List<ShardPlacement>> byTablet = new TreeMap<>();
        StoredPlacement.sharedTablets(tx).forEach(tablet -> byTablet.put(tablet, new ArrayList<>()));
        open.values()
                .forEach(shard -> byTablet.computeIfAbsent(shard.tablet(), any -> new ArrayList<>())
                        .add(shard));
        List<List<ShardPlacement>> fullestFirst = new ArrayList<>(byTablet.values());
        fullestFirst.sort(Comparator.comparingInt(held -> -held.size()));
        List<ShardPlacement> surplus = new ArrayList<>();
        for (int i = 0; i < fullestFirst.size(); i++) {
            int share = open.size() / byTablet.size() + (i < open.size() % byTablet.size() ? 1 : 0);
            fullestFirst.get(i).stream().skip(share).forEach(surplus::add);
        }
        return surplus;
    }

    /** Each owned tablet has an equal range of the hash keys. */
    private TabletId ownedTablet(ShardPlacement shard) {
        return owned.get(middle(shard)
                .multiply(BigInteger.valueOf(owned.size()))
                .divide(HASH_KEYS)
                .intValue());
    }

    private static BigInteger middle(ShardPlacement shard) {
        return shard.first().add(shard.last()).add(BigInteger.ONE).shiftRight(1);
    }

    void forgetClosedBefore(long millis) {
        shards.values().stream()
                .filter(shard -> shard.closedMillis() < millis)
                .forEach(shard -> forgotten.add(shard.index()));
        forgotten.forEach(shards::remove);
    }

    /** When the first shard was closed that a pipe has not finished; the greatest value if there is none. */
    long firstClosedAheadOfPipes() {
        long millis = Long.MAX_VALUE;
        for (ConsumerGroup group : StoredGroups.of(tx, stream)) {
            if (group.name().startsWith(Pipe.GROUP_PREFIX)) {
                Map<Integer, ShardPlacement> ahead = new TreeMap<>(shards);
                StoredGroups.leases(tx, stream, group).stream()
                        .filter(lease -> lease.state() == LeaseState.DONE)
                        .forEach(lease -> ahead.remove(lease.shard()));
                millis = ahead.values().stream()
                        .mapToLong(ShardPlacement::closedMillis)
                        .reduce(millis, Math::min);
            }
        }
        return millis;
    }

    /**
     * Archives the shards that were closed first, until half of the limit is free. It takes all that one reshard has
     * closed, so the remaining layouts stay whole. Returns when the last was closed.
     */
    OptionalLong archiveClosedBefore(long millis) {
        Map<Integer, List<ShardPlacement>> children = new TreeMap<>();
        Map<Integer, List<ShardPlacement>> byEnd = new TreeMap<>();
        for (ShardPlacement shard : shards.values()) {
            shard.parents()
                    .forEach(parent -> children.computeIfAbsent(parent, any -> new ArrayList<>())
                            .add(shard));
            if (shard.closedMillis() < millis) {
                byEnd.computeIfAbsent(shard.untilLayout(), any -> new ArrayList<>())
                        .add(shard);
            }
        }
        for (List<ShardPlacement> ended : byEnd.values()) {
            if (2 * shards.size() > Limits.SHARDS_KEPT_MAX) {
                for (ShardPlacement shard : ended) {
                    archived.add(new ArchivedShard(shard, children.getOrDefault(shard.index(), List.of())));
                    forgotten.add(shard.index());
                    shards.remove(shard.index());
                }
            }
        }
        return archived.stream().mapToLong(one -> one.shard().closedMillis()).max();
    }

    boolean isTooLarge() {
        return open.size() > Limits.SHARDS_MAX || shards.size() > Limits.SHARDS_KEPT_MAX;
    }

    /**
     * Gives each new shard an owned tablet, or else the shared one with the fewest open shards. Returns all tablets
     * that were ever used.
     */
    List<TabletId> store(List<TabletId> usedBefore) {
        List<TabletId> ready = new ArrayList<>(StoredPlacement.sharedTablets(tx));
        tx.get(CatalogTables.RESOURCES, new Keys.OfResource(stream))
                .ifPresent(home -> Collections.rotate(ready, -ready.indexOf(home.tablet())));
        Map<TabletId, Integer> load = new TreeMap<>();
        open.values().forEach(shard -> load.merge(shard.tablet(), 1, Integer::sum));
        Set<TabletId> used = new TreeSet<>(usedBefore);
        for (ShardPlacement shard : changed()) {
            List<TabletId> choices = owned.isEmpty() ? ready : List.of(ownedTablet(shard));
            TabletId tablet = shard.fromLayout() < layout
                    ? shard.tablet()
                    : Collections.min(choices, Comparator.comparingInt(one -> load.getOrDefault(one, 0)));
            if (shard.isOpenIn(layout)) {
                load.merge(tablet, 1, Integer::sum);
                // Among equals its sibling goes elsewhere.
                Collections.rotate(ready, -1 - ready.indexOf(tablet));
            }
            used.add(tablet);
            tx.put(StreamTables.SHARDS, key(shard.index()), shard.withTablet(tablet));
        }
        forgotten.forEach(index -> tx.delete(StreamTables.SHARDS, key(index)));
        archived.forEach(one -> tx.put(StreamTables.ARCHIVED, key(one.shard().index()), one));
        return List.copyOf(used);
    }

    /** Records when a stored layout began to take records, and returns the number of its shards. */
    int activate(long nowMillis) {
        for (ShardPlacement shard : changed()) {
            tx.put(
                    StreamTables.SHARDS,
                    key(shard.index()),
                    shard.withTimes(
                            shard.fromLayout() == layout ? nowMillis : shard.openedMillis(),
                            shard.untilLayout() == layout ? nowMillis : Long.MAX_VALUE));
        }
        return open.size();
    }

    List<ShardPlacement> changed() {
        return shards.values().stream()
                .filter(shard -> shard.fromLayout() == layout || shard.untilLayout() == layout)
                .toList();
    }

    private Reply withOpen(int index, Function<ShardPlacement, Reply> rule) {
        ShardPlacement shard = shards.get(index);
        return shard != null && shard.isOpenIn(layout)
                ? rule.apply(shard)
                : new Reply.Rejected(
                        shard == null ? RejectionCode.SHARD_MISSING : RejectionCode.SHARD_CLOSED,
                        Integer.toString(index));
    }

    private void cutAt(BigInteger hashKey) {
        ShardPlacement parent = close(hashKey);
        add(parent.first(), hashKey.subtract(BigInteger.ONE), List.of(parent.index()));
        add(hashKey, parent.last(), List.of(parent.index()));
    }

    private void joinAt(BigInteger hashKey) {
        ShardPlacement lower = close(hashKey.subtract(BigInteger.ONE));
        ShardPlacement upper = close(hashKey);
        add(lower.first(), upper.last(), List.of(lower.index(), upper.index()));
    }

    private ShardPlacement close(BigInteger hashKey) {
        ShardPlacement shard = open.floorEntry(hashKey).getValue();
        open.remove(shard.first());
        keep(shard.withUntilLayout(layout));
        return shard;
    }

    /** The newest shard is open, so it is never forgotten and no index is reused. Storing chooses the tablet. */
    private void add(BigInteger first, BigInteger last, List<Integer> parents) {
        keep(ShardPlacement.open(
                shards.isEmpty() ? 0 : shards.lastKey() + 1, TabletId.CATALOG, first, last, parents, layout));
    }

    private void keep(ShardPlacement shard) {
        shards.put(shard.index(), shard);
        if (shard.isOpenIn(layout)) {
            open.put(shard.first(), shard);
        }
    }

    private static BigInteger bound(int index, int count) {
        return index == count
                ? HASH_KEYS
                : HASH_KEYS.divide(BigInteger.valueOf(count)).multiply(BigInteger.valueOf(index));
    }

    private Keys.InResource key(int index) {
        return new Keys.InResource(stream, index);
    }
}
