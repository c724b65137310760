package io.sluice.client;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** The members of a consumer group, and where it stands in each shard. */
public record ConsumerGroupInfo(List<String> members, List<Shard> shards) {
    /**
     * A shard in the group.
     *
     * @param state WAITING for a parent, FREE, OWNED, REVOKING or DONE
     * @param owner empty for none
     * @param checkpoint the sequence number after which reading goes on; empty before the first record
     * @param lag the age of the first record after the checkpoint
     */
    public record Shard(
            String id,
            String state,
            String owner,
            long fencingNumber,
            String checkpoint,
            long lagRecords,
            Duration lag) {}

    public ConsumerGroupInfo {
        members = List.copyOf(members);
        shards = List.copyOf(shards);
    }

    /** Records after the checkpoints, in all shards. */
    public long lagRecords() {
        return shards.stream().mapToLong(Shard::lagRecords).sum();
    }

    /** The age of the oldest of them. */
    public Duration lag() {
        return shards.stream().map(Shard::lag).max(Comparator.naturalOrder()).orElse(Duration.ZERO);
    }
}
