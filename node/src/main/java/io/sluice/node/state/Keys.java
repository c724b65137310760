package io.sluice.node.state;

import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.Function;

/**
 * Key types and their codecs. All numbers are big-endian and unsigned, so that byte order is key order. Keys are
 * compared by hand, because a chain of {@code Comparator}s takes a third of the time of applying a receive.
 */
public final class Keys {
    /** Key that begins with a resource id, so that the rows of one resource are adjacent. */
    public interface Owned {
        ResourceId resource();
    }

    /** Key of a table with a single row. */
    public record Only() implements Comparable<Only> {
        @Override
        public int compareTo(Only other) {
            return 0;
        }
    }

    /** Key that is one number. */
    public record OfNumber(long value) implements Comparable<OfNumber> {
        @Override
        public int compareTo(OfNumber other) {
            return Long.compareUnsigned(value, other.value);
        }
    }

    /** Key that is a text, ordered by its UTF-8 bytes. Only ASCII is used. */
    public record Text(String value) implements Comparable<Text> {
        @Override
        public int compareTo(Text other) {
            return value.compareTo(other.value);
        }
    }

    /** Key that is a resource id. */
    public record OfResource(ResourceId resource) implements Comparable<OfResource>, Owned {
        /** With {@link #END}, the bounds of a scan over all resources. */
        public static final OfResource FIRST = new OfResource(new ResourceId(0));

        public static final OfResource END = new OfResource(new ResourceId(-1L));

        @Override
        public int compareTo(OfResource other) {
            return resource.compareTo(other.resource);
        }
    }

    /** Resource and a number within it, such as a sequence. */
    public record InResource(ResourceId resource, long number) implements Comparable<InResource>, Owned {
        @Override
        public int compareTo(InResource other) {
            int byResource = resource.compareTo(other.resource);
            return byResource != 0 ? byResource : Long.compareUnsigned(number, other.number);
        }
    }

    /** Resource, due time and a number within the resource. */
    public record Due(ResourceId resource, long dueMillis, long number) implements Comparable<Due>, Owned {
        @Override
        public int compareTo(Due other) {
            int order = resource.compareTo(other.resource);
            order = order != 0 ? order : Long.compareUnsigned(dueMillis, other.dueMillis);
            return order != 0 ? order : Long.compareUnsigned(number, other.number);
        }
    }

    /** Tablet and a number within it, such as the sequence of an outbox message to that tablet. */
    public record InTablet(TabletId tablet, long number) implements Comparable<InTablet> {
        @Override
        public int compareTo(InTablet other) {
            int byTablet = tablet.compareTo(other.tablet);
            return byTablet != 0 ? byTablet : Long.compareUnsigned(number, other.number);
        }
    }

    /**
     * Resource, a group of rows within it (the line), and a number within that group. Example: the sequence of a leased
     * message within its message group.
     */
    public record InLine(ResourceId resource, long line, long number) implements Comparable<InLine>, Owned {
        @Override
        public int compareTo(InLine other) {
            int order = resource.compareTo(other.resource);
            order = order != 0 ? order : Long.compareUnsigned(line, other.line);
            return order != 0 ? order : Long.compareUnsigned(number, other.number);
        }
    }

    /** Resource, a group of rows within it, a time, and a number. */
    public record DueInLine(ResourceId resource, long line, long dueMillis, long number)
            implements Comparable<DueInLine>, Owned {
        @Override
        public int compareTo(DueInLine other) {
            int order = resource.compareTo(other.resource);
            order = order != 0 ? order : Long.compareUnsigned(line, other.line);
            order = order != 0 ? order : Long.compareUnsigned(dueMillis, other.dueMillis);
            return order != 0 ? order : Long.compareUnsigned(number, other.number);
        }
    }

    /** Resource and a text within it, ordered by its UTF-8 bytes. Only ASCII is used. */
    public record TextIn(ResourceId resource, String value) implements Comparable<TextIn>, Owned {
        @Override
        public int compareTo(TextIn other) {
            int byResource = resource.compareTo(other.resource);
            return byResource != 0 ? byResource : value.compareTo(other.value);
        }
    }

    public static final KeyCodec<Only> ONLY = codec(key -> new byte[0], bytes -> new Only());

    public static final KeyCodec<OfNumber> NUMBER =
            codec(key -> numbers(key.value()), bytes -> new OfNumber(number(bytes, 0)));

    public static final KeyCodec<Text> TEXT = codec(
            key -> key.value().getBytes(StandardCharsets.UTF_8),
            bytes -> new Text(new String(bytes, StandardCharsets.UTF_8)));

    public static final KeyCodec<OfResource> OF_RESOURCE =
            codec(key -> numbers(key.resource().value()), bytes -> new OfResource(new ResourceId(number(bytes, 0))));

    public static final KeyCodec<InResource> IN_RESOURCE = new KeyCodec<>() {
        @Override
        public byte[] encode(InResource key) {
            return numbers(key.resource().value(), key.number());
        }

        @Override
        public InResource decode(byte[] bytes) {
            return new InResource(new ResourceId(number(bytes, 0)), number(bytes, 1));
        }

        @Override
        public boolean areNeighbours(InResource first, InResource second) {
            return first.resource().equals(second.resource()) && first.number() + 1 == second.number();
        }
    };

    public static final KeyCodec<Due> DUE = codec(
            key -> numbers(key.resource().value(), key.dueMillis(), key.number()),
            bytes -> new Due(new ResourceId(number(bytes, 0)), number(bytes, 1), number(bytes, 2)));

    public static final KeyCodec<InLine> IN_LINE = codec(
            key -> numbers(key.resource().value(), key.line(), key.number()),
            bytes -> new InLine(new ResourceId(number(bytes, 0)), number(bytes, 1), number(bytes, 2)));

    public static final KeyCodec<DueInLine> DUE_IN_LINE = codec(
            key -> numbers(key.resource().value(), key.line(), key.dueMillis(), key.number()),
            bytes -> new DueInLine(
                    new ResourceId(number(bytes, 0)), number(bytes, 1), number(bytes, 2), number(bytes, 3)));

    public static final KeyCodec<InTablet> IN_TABLET = codec(
            key -> numbers(key.tablet().value(), key.number()),
            bytes -> new InTablet(new TabletId((int) number(bytes, 0) & Integer.MAX_VALUE), number(bytes, 1)));

    public static final KeyCodec<TextIn> TEXT_IN = codec(
            key -> {
                byte[] text = key.value().getBytes(StandardCharsets.UTF_8);
                byte[] bytes = Arrays.copyOf(numbers(key.resource().value()), Long.BYTES + text.length);
                System.arraycopy(text, 0, bytes, Long.BYTES, text.length);
                return bytes;
            },
            bytes -> new TextIn(
                    new ResourceId(number(bytes, 0)),
                    new String(bytes, Long.BYTES, bytes.length - Long.BYTES, StandardCharsets.UTF_8)));

    private Keys() {}

    private static byte[] numbers(long... values) {
        byte[] bytes = new byte[values.length * Long.BYTES];
        for (int i = 0; i < values.length; i++) {
            for (int b = 0; b < Long.BYTES; b++) {
                bytes[i * Long.BYTES + b] = (byte) (values[i] >>> (56 - 8 * b));
            }
        }
        return bytes;
    }

    private static long number(byte[] bytes, int position) {
        long value = 0;
        for (int b = 0; b < Long.BYTES; b++) {
            value = (value << 8) | (bytes[position * Long.BYTES + b] & 0xff);
        }
        return value;
    }

    private static <K> KeyCodec<K> codec(Function<K, byte[]> encode, Function<byte[], K> decode) {
        return new KeyCodec<>() {
            @Override
            public byte[] encode(K key) {
                return encode.apply(key);
            }

            @Override
            public K decode(byte[] bytes) {
                return decode.apply(bytes);
            }
        };
    }
}
