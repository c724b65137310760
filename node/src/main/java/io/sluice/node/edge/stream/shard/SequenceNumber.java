package io.sluice.node.edge.stream.shard;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.model.ResourceId;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The name of a record. Its text has 56 digits as on AWS: 49, the stream's id (18), the shard's index (18) and the
 * record's number (18). So later shards, and a later stream with the same name, have greater numbers.
 */
public record SequenceNumber(ResourceId stream, int shard, long number) {
    /** Stands for the end of a closed shard. */
    public static final long END = 999_999_999_999_999_999L;

    private static final int DIGITS = 18;
    private static final Pattern TEXT = Pattern.compile("49([0-9]{18})0{9}([0-9]{9})([0-9]{18})");

    public static Optional<SequenceNumber> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        return parts.matches()
                ? Optional.of(new SequenceNumber(
                        new ResourceId(Long.parseLong(parts.group(1))),
                        Integer.parseInt(parts.group(2)),
                        Long.parseLong(parts.group(3))))
                : Optional.empty();
    }

    /** Writes the numbers of one shard as bytes, which protobuf sends without encoding them. */
    public static LongFunction<ByteString> writer(ResourceId stream, int shard) {
        byte[] zero = new SequenceNumber(stream, shard, 0).text().getBytes(StandardCharsets.US_ASCII);
        return number -> {
            byte[] text = zero.clone();
            int at = text.length;
            for (long rest = number; rest > 0; rest /= 10) {
                text[--at] = (byte) ('0' + rest % 10);
            }
            return UnsafeByteOperations.unsafeWrap(text);
        };
    }

    public String text() {
        return "49" + ShardIds.padded(stream.value(), DIGITS) + ShardIds.padded(shard, DIGITS)
                + ShardIds.padded(number, DIGITS);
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
