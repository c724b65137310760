package io.sluice.node.edge.stream;

import io.sluice.api.v1.ShardRecord;
import io.sluice.node.model.ResourceId;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a record. Its text has 56 digits as on AWS: 49, the stream's id (18), the shard's index (18) and the
 * record's number (18). So later shards, and a later stream with the same name, have greater numbers.
 */
record SequenceNumber(ResourceId stream, int shard, long number) {
    /** Stands for the end of a closed shard. */
    static final long END = 999_999_999_999_999_999L;

    private static final int DIGITS = 18;
    private static final Pattern TEXT = Pattern.compile("49([0-9]{18})0{9}([0-9]{9})([0-9]{18})");

    static Optional<SequenceNumber> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        return parts.matches()
                ? Optional.of(new SequenceNumber(
                        new ResourceId(Long.parseLong(parts.group(1))),
                        Integer.parseInt(parts.group(2)),
                        Long.parseLong(parts.group(3))))
                : Optional.empty();
    }

    /** Writes the numbers of one shard. */
    static LongFunction<String> writer(ResourceId stream, int shard) {
        String prefix = "49" + ShardIds.padded(stream.value(), DIGITS) + ShardIds.padded(shard, DIGITS);
        return number -> prefix + ShardIds.padded(number, DIGITS);
    }

    static SequenceNumber of(ShardRecord record) {
        return parse(record.getSequenceNumber()).orElseThrow();
    }
}
