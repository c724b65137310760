package io.sluice.node.api.stream;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.model.Epochs;
import io.sluice.node.model.ResourceId;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a record. Its text has 56 digits as on AWS: 49, the stream's id (18), the record's {@linkplain Epochs
 * epoch} (9), the shard's index (9) and the record's number (18). So later shards, later restores, and a later stream
 * with the same name have greater numbers.
 */
public record SequenceNumber(ResourceId stream, int shard, long number) {
    /** Stands for the end of a closed shard. */
    public static final long END = 999_999_999_999_999_999L;

    private static final int DIGITS = 18;
    private static final int EPOCH_AT = 2 + DIGITS;
    private static final Pattern TEXT = Pattern.compile("49([0-9]{18})([0-9]{9})([0-9]{9})([0-9]{18})");

    public static Optional<SequenceNumber> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        return parts.matches()
                ? Optional.of(new SequenceNumber(
                        new ResourceId(Long.parseLong(parts.group(1))),
                        Integer.parseInt(parts.group(3)),
                        Long.parseLong(parts.group(4))))
                : Optional.empty();
    }

    /** The epoch in a text that {@link #parse} accepts. */
    public static long epochOf(String text) {
        return Long.parseLong(text, EPOCH_AT, EPOCH_AT + DIGITS / 2, 10);
    }

    /** Writes the numbers of one shard as bytes, which protobuf sends without encoding them. */
    public static LongFunction<ByteString> writer(ResourceId stream, int shard, Epochs ofShard) {
        byte[] zero = new SequenceNumber(stream, shard, 0).text(Epochs.NONE).getBytes(StandardCharsets.US_ASCII);
        return number -> {
            byte[] text = zero.clone();
            writeBefore(EPOCH_AT + DIGITS / 2, ofShard.at(number), text);
            writeBefore(text.length, number, text);
            return UnsafeByteOperations.unsafeWrap(text);
        };
    }

    private static void writeBefore(int end, long number, byte[] text) {
        int at = end;
        for (long rest = number; rest > 0; rest /= 10) {
            text[--at] = (byte) ('0' + rest % 10);
        }
    }

    public String text(Epochs ofShard) {
        return "49" + ShardIds.padded(stream.value(), DIGITS) + ShardIds.padded(ofShard.at(number), DIGITS / 2)
                + ShardIds.padded(shard, DIGITS / 2) + ShardIds.padded(number, DIGITS);
    }

    /** Only for this cluster's own use, because it lacks the epoch. */
    public String text() {
        return text(Epochs.NONE);
    }

    public static SequenceNumber of(ShardRecord record) {
        return parse(record.getSequenceNumber()).orElseThrow();
    }

    /** Whether it has AWS's layout: 47 hexadecimal digits, of which the first is 2 and the last is the version. */
    public static boolean isOfAws(String text) {
        return text.matches("[1-9][0-9]{55}")
                && new BigInteger(text).toString(16).matches("2\\p{XDigit}{45}[12]");
    }
}
