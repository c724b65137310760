package io.sluice.node.model.queue;

import io.sluice.node.model.LaterFormatException;
import java.util.Arrays;

/** What a put does if a shard is over the write limit of Kinesis. */
public enum RateLimit {
    /** There is no limit. */
    NONE(1),
    /** The reply tells which shards took nothing, and a retry gets the same reply. */
    PER_SHARD(2),
    /** The command is rejected, so its retry may succeed. */
    WHOLE(3);

    private final int number;

    RateLimit(int number) {
        this.number = number;
    }

    /** The number that is stored. */
    public int number() {
        return number;
    }

    public static RateLimit of(int number) {
        return Arrays.stream(values())
                .filter(value -> value.number == number)
                .findFirst()
                .orElseThrow(() -> new LaterFormatException("rate limit " + number + " is unknown here"));
    }
}
