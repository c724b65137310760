package io.sluice.node.state.stream;

import java.util.List;

/**
 * The shards of a stream on one tablet.
 *
 * @param name name of the stream
 * @param revision revision of the stream's definition that they follow
 * @param expiredBeforeMillis older records had expired when the retention last changed, and stay expired
 * @param oldestMillis log time of their oldest stored record; the greatest long if there is none
 * @param shards their indexes
 */
public record HostedShardsRow(
        String name,
        long revision,
        long retentionMillis,
        long expiredBeforeMillis,
        long oldestMillis,
        List<Integer> shards) {
    public HostedShardsRow {
        shards = List.copyOf(shards);
    }

    /** Records that arrived before this log time have expired. */
    public long horizonMillis(long nowMillis) {
        return Math.max(expiredBeforeMillis, nowMillis - retentionMillis);
    }

    public HostedShardsRow withOldest(long millis) {
        return new HostedShardsRow(name, revision, retentionMillis, expiredBeforeMillis, millis, shards);
    }
}
