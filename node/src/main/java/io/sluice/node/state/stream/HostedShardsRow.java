package io.sluice.node.state.stream;

import io.sluice.node.model.Downtimes;
import java.util.List;

/**
 * The shards of a stream on one tablet.
 *
 * @param name name of the stream
 * @param revision revision of the stream's definition that they follow
 * @param expiredBeforeMillis older records had expired when the retention last changed, and stay expired
 * @param oldestMillis log time of their oldest stored record; the greatest long if there is none
 * @param shards their indexes
 * @param closed those that take no more records
 * @param layout records that were routed by another layout are refused
 * @param uploads oldest first
 * @param sealedUntilMillis until this log time they take no records
 */
public record HostedShardsRow(
        String name,
        long revision,
        long retentionMillis,
        long expiredBeforeMillis,
        long oldestMillis,
        List<Integer> shards,
        List<Integer> closed,
        int layout,
        List<Upload> uploads,
        long sealedUntilMillis) {
    public HostedShardsRow {
        shards = List.copyOf(shards);
        closed = List.copyOf(closed);
        uploads = List.copyOf(uploads);
    }

    /** Records that arrived before this log time have expired. */
    public long horizonMillis(long nowMillis, Downtimes downtimes) {
        return Math.max(expiredBeforeMillis, downtimes.before(nowMillis, retentionMillis));
    }

    /** For a shard of this tablet. One that is not listed is archived. */
    public boolean isClosed(int shard) {
        return closed.contains(shard) || !shards.contains(shard);
    }

    public HostedShardsRow withOldestMillis(long changed) {
        return new HostedShardsRow(
                name,
                revision,
                retentionMillis,
                expiredBeforeMillis,
                changed,
                shards,
                closed,
                layout,
                uploads,
                sealedUntilMillis);
    }

    public HostedShardsRow withUploads(List<Upload> changed) {
        return new HostedShardsRow(
                name,
                revision,
                retentionMillis,
                expiredBeforeMillis,
                oldestMillis,
                shards,
                closed,
                layout,
                changed,
                sealedUntilMillis);
    }

    public HostedShardsRow withSealedUntilMillis(long changed) {
        return new HostedShardsRow(
                name,
                revision,
                retentionMillis,
                expiredBeforeMillis,
                oldestMillis,
                shards,
                closed,
                layout,
                uploads,
                changed);
    }
}
