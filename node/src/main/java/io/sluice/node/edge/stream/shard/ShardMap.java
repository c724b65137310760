package io.sluice.node.edge.stream.shard;

import io.sluice.api.v1.ChildShard;
import io.sluice.api.v1.HashKeyRange;
import io.sluice.api.v1.SequenceNumberRange;
import io.sluice.api.v1.Shard;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.SequenceNumber;
import io.sluice.node.api.stream.ShardIds;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.command.ShardLayout;
import io.sluice.node.command.StreamReply;
import io.sluice.node.model.Epochs;
import io.sluice.node.model.Limits;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.ArchivedShard;
import io.sluice.node.model.stream.ShardPlacement;
import io.sluice.node.model.stream.StreamDefinition;
import io.sluice.node.model.stream.StreamSetting;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** The settings and shards of a stream at one moment. Shards of a reshard that is under way are not shown. */
public final class ShardMap {
    /** A call that began under an older layout can no longer be recognized as a retry. */
    private static final long RECENT_MILLIS = Limits.REPLY_KEPT_MILLIS + 30_000;

    private final LocatedResource stream;
    private final StreamReply.Described described;
    private final long millis;
    private final int layout;
    private final SortedMap<Integer, ShardPlacement> shards;

    /** The archived shards that one call has asked for. */
    private final Map<Integer, ArchivedShard> archived = new HashMap<>();

    private final List<ShardLayout> recent;
    private final Map<Integer, Epochs> epochs = new ConcurrentHashMap<>();

    ShardMap(LocatedResource stream, StreamReply.Described described, long millis) {
        this.stream = stream;
        this.described = described;
        this.millis = millis;
        this.shards = new TreeMap<>();
        this.layout = described.definition().revision().layout();
        this.recent = ShardLayout.since(millis - RECENT_MILLIS, described);
        described.shards().stream()
                .filter(shard -> shard.fromLayout() <= layout)
                .forEach(shard -> shards.put(shard.index(), shard));
    }

    ShardMap(ShardMap map, List<ArchivedShard> more) {
        this.stream = map.stream;
        this.described = map.described;
        this.millis = map.millis;
        this.layout = map.layout;
        this.recent = map.recent;
        this.shards = map.shards;
        archived.putAll(map.archived);
        more.stream()
                .filter(one -> !shards.containsKey(one.shard().index()))
                .forEach(one -> archived.put(one.shard().index(), one));
    }

    ShardMap at(long nowMillis) {
        return new ShardMap(stream, described, nowMillis);
    }

    public LocatedResource stream() {
        return stream;
    }

    public StreamDefinition definition() {
        return described.definition();
    }

    long millis() {
        return millis;
    }

    List<ArchivedShard> archived() {
        return List.copyOf(archived.values());
    }

    int size() {
        return described.shards().size();
    }

    public ShardLayout current() {
        return recent.get(recent.size() - 1);
    }

    /** The oldest recent layout after a given one, or else the current one. */
    public ShardLayout after(int number) {
        return recent.stream().filter(one -> one.number() > number).findFirst().orElse(current());
    }

    public boolean has(int shard) {
        return shards.containsKey(shard) || archived.containsKey(shard);
    }

    public boolean hasArchive() {
        return definition().has(StreamSetting.ARCHIVED_UNTIL);
    }

    /** By index, also the shards that have expired and are not forgotten yet. */
    public Stream<ShardPlacement> all() {
        return Stream.concat(
                        shards.values().stream(), archived.values().stream().map(ArchivedShard::shard))
                .sorted(Comparator.comparingInt(ShardPlacement::index));
    }

    public TabletId tabletOf(int index) {
        ArchivedShard old = archived.get(index);
        ShardPlacement shard = old == null ? shards.get(index) : old.shard();
        if (shard == null) {
            throw StreamErrors.missingShard(stream.name(), index);
        }
        return shard.tablet();
    }

    public long horizonMillis() {
        return horizonMillis(millis);
    }

    /** Records that arrived before the result have expired at this time. */
    public long horizonMillis(long atMillis) {
        return Math.max(0, described.downtimes().before(atMillis, definition().retentionMillis()));
    }

    public Epochs epochs(int shard) {
        return described.epochs().epochs().isEmpty()
                ? Epochs.NONE
                : epochs.computeIfAbsent(shard, described.epochs()::ofShard);
    }

    /** As users see it. */
    public String sequenceNumber(int shard, long number) {
        return new SequenceNumber(stream.id(), shard, number).text(epochs(shard));
    }

    /** By index, without the shards whose records have all expired. */
    public Stream<ShardPlacement> retained() {
        return all().filter(shard -> shard.closedMillis() >= horizonMillis());
    }

    /** For responses with records, which leave it out unless a key is set. */
    public String encryption() {
        return definition().has(StreamSetting.KEY_ID) ? "KMS" : "";
    }

    /** The same for a record that arrived at this time. */
    public String encryptionAt(long arrivalMillis) {
        return arrivalMillis >= definition().number(StreamSetting.KEY_SINCE) ? encryption() : "";
    }

    public List<ChildShard> children(int parent) {
        ArchivedShard old = archived.get(parent);
        return (old == null ? shards.values() : old.children())
                .stream()
                        .filter(shard -> shard.parents().contains(parent))
                        .map(shard -> ChildShard.newBuilder()
                                .setShardId(ShardIds.of(shard.index()))
                                .addAllParentShards(shard.parents().stream()
                                        .map(ShardIds::of)
                                        .toList())
                                .setHashKeyRange(range(shard))
                                .build())
                        .toList();
    }

    public Shard describe(ShardPlacement shard) {
        LongFunction<String> sequence = number -> sequenceNumber(shard.index(), number);
        List<Integer> parents = shard.parents();
        return Shard.newBuilder()
                .setShardId(ShardIds.of(shard.index()))
                .setParentShardId(parents.isEmpty() ? "" : ShardIds.of(parents.get(0)))
                .setAdjacentParentShardId(parents.size() < 2 ? "" : ShardIds.of(parents.get(1)))
                .setHashKeyRange(range(shard))
                .setSequenceNumberRange(SequenceNumberRange.newBuilder()
                        .setStartingSequenceNumber(sequence.apply(0))
                        .setEndingSequenceNumber(shard.isOpenIn(layout) ? "" : sequence.apply(SequenceNumber.END)))
                .build();
    }

    private static HashKeyRange range(ShardPlacement shard) {
        return HashKeyRange.newBuilder()
                .setStartingHashKey(shard.firstHashKey())
                .setEndingHashKey(shard.lastHashKey())
                .build();
    }
}
