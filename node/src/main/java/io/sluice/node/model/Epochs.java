package io.sluice.node.model;

import java.util.List;

/**
 * Keeps a restored cluster from showing a sequence number that its original, or another restore of the same backup, may
 * have shown. Inside, a resource counts on without a gap. What users see has the <i>epoch</i> in its higher digits: the
 * time of the last restore before the message, or 0.
 *
 * @param epochs of one resource
 */
public record Epochs(List<Start> epochs) {
    public static final Epochs NONE = new Epochs(List.of());

    /** Gives an epoch nine digits. No restore follows another sooner. */
    private static final long EPOCH_MILLIS = 10_000;

    /**
     * The first number after a restore.
     *
     * @param shard 0 for a queue or a topic
     * @param number 0 stands for all numbers of this shard and of later ones, which did not exist yet
     */
    public record Start(int shard, long number, long millis) {}

    public Epochs {
        epochs = List.copyOf(epochs);
    }

    /** Those that apply to a shard. The other methods need this, unless the resource has no shards. */
    public Epochs ofShard(int shard) {
        return new Epochs(epochs.stream()
                .filter(start -> start.shard == shard || (start.number == 0 && start.shard < shard))
                .toList());
    }

    /** The epoch of a number. */
    public long at(long number) {
        long millis = 0;
        for (Start start : epochs) {
            millis = start.number <= number ? Math.max(millis, start.millis) : millis;
        }
        return millis / EPOCH_MILLIS;
    }

    /** The epoch of new records. */
    public long current() {
        return at(Long.MAX_VALUE);
    }

    /** Where a reader goes on that has come to a number in an epoch. It has not seen what was put in later ones. */
    public long resumeFromEpoch(long epoch, long number) {
        return epochs.stream()
                .filter(start -> start.millis / EPOCH_MILLIS > epoch)
                .mapToLong(Start::number)
                .reduce(number, Math::min);
    }
}
