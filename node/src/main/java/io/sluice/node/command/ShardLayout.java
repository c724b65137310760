package io.sluice.node.command;

import io.sluice.node.model.Bytes;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.stream.ShardPlacement;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Shards that are open at the same time, ordered by hash key. */
public final class ShardLayout {
    private final int number;
    private final List<ShardPlacement> shards;
    private final BigInteger[] firstHashKeys;

    /** A shard, and the layout that chose it for a message of a topic. */
    public record Address(int layout, int shard) {
        public static Address of(DeliveryItem item) {
            String[] parts = item.groupId().split(" ", 2);
            return new Address(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
        }

        public DeliveryItem item(long number, Bytes record) {
            return new DeliveryItem(number, record, layout + " " + shard);
        }
    }

    public ShardLayout(int number, Collection<ShardPlacement> all) {
        SortedMap<BigInteger, ShardPlacement> open = new TreeMap<>();
        all.stream().filter(shard -> shard.isOpenIn(number)).forEach(shard -> open.put(shard.first(), shard));
        this.number = number;
        this.shards = List.copyOf(open.values());
        this.firstHashKeys = open.keySet().toArray(BigInteger[]::new);
    }

    /** The layouts that took records at or after a log time, oldest first. The last is the current one. */
    public static List<ShardLayout> since(long millis, StreamReply.Described stream) {
        int current = stream.definition().revision().layout();
        int oldest = stream.shards().stream()
                .filter(shard -> shard.closedMillis() >= millis)
                .mapToInt(shard -> shard.untilLayout() - 1)
                .reduce(current, Math::min);
        return IntStream.rangeClosed(oldest, current)
                .mapToObj(number -> new ShardLayout(number, stream.shards()))
                .toList();
    }

    public int number() {
        return number;
    }

    public List<ShardPlacement> shards() {
        return shards;
    }

    public ShardPlacement shardOf(BigInteger hashKey) {
        int found = Arrays.binarySearch(firstHashKeys, hashKey);
        return shards.get(found >= 0 ? found : -found - 2);
    }
}
