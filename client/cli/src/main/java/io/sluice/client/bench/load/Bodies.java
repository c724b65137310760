package io.sluice.client.bench.load;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Creates and checks message bodies. A body has the run, sender, message number and intended send time as fixed-width
 * digits, followed by filler that compresses poorly. Works without string formatting, because it runs for every
 * message.
 */
public final class Bodies {
    /** Smallest body: the header and one byte of filler. */
    public static final int BYTES_MIN = 44;

    private static final int RUN_CHARS = 8;
    private static final int LANE_AT = RUN_CHARS + 1;
    private static final int NUMBER_AT = LANE_AT + 4;
    private static final int NANOS_AT = NUMBER_AT + 13;
    private static final int FILLER_AT = NANOS_AT + 17;
    private static final int POOL_BYTES = 1 << 16;
    private static final String LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

    private final byte[] run;
    private final String runText;
    private final int sizeBytes;
    private final byte[] pool;
    private final long originNanos;

    public Bodies(String run, int sizeBytes, long originNanos) {
        this.runText = run;
        this.run = run.getBytes(StandardCharsets.US_ASCII);
        if (this.run.length != RUN_CHARS) {
            throw new IllegalArgumentException("a run has " + RUN_CHARS + " letters: " + run);
        }
        this.sizeBytes = sizeBytes;
        this.originNanos = originNanos;
        this.pool = new byte[POOL_BYTES + sizeBytes];
        // A fixed seed, so that runs are comparable.
        Random letters = new Random(20_260_101);
        for (int i = 0; i < pool.length; i++) {
            pool[i] = (byte) LETTERS.charAt(letters.nextInt(LETTERS.length()));
        }
    }

    /** Creates a body; {@code intendedNanos} is a {@link System#nanoTime} not before the start of the run. */
    public ByteString make(int lane, long number, long intendedNanos) {
        return UnsafeByteOperations.unsafeWrap(bytes(lane, number, intendedNanos));
    }

    /** A random name for a run. */
    public static String newRun() {
        return HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
    }

    public byte[] bytes(int lane, long number, long intendedNanos) {
        byte[] body = new byte[sizeBytes];
        writeHeader(body, lane, number, intendedNanos);
        System.arraycopy(pool, fillerAt(number), body, FILLER_AT, sizeBytes - FILLER_AT);
        return body;
    }

    private void writeHeader(byte[] body, int lane, long number, long intendedNanos) {
        System.arraycopy(run, 0, body, 0, RUN_CHARS);
        body[RUN_CHARS] = '-';
        digits(body, LANE_AT, 3, lane);
        body[NUMBER_AT - 1] = '-';
        digits(body, NUMBER_AT, 12, number);
        body[NANOS_AT - 1] = '-';
        digits(body, NANOS_AT, 16, intendedNanos - originNanos);
        body[FILLER_AT - 1] = '-';
    }

    private static int fillerAt(long number) {
        return (int) ((number * 7919) & (POOL_BYTES - 1));
    }

    private static void digits(byte[] into, int at, int count, long value) {
        long rest = value;
        for (int i = at + count - 1; i >= at; i--) {
            into[i] = (byte) ('0' + rest % 10);
            rest /= 10;
        }
    }

    /** Whether the body is from this run. */
    public boolean ours(String body) {
        return body.length() >= BYTES_MIN && body.startsWith(runText);
    }

    public int lane(String body) {
        return (int) number(body, LANE_AT, 3);
    }

    public long number(String body) {
        return number(body, NUMBER_AT, 12);
    }

    public long intendedNanos(String body) {
        return originNanos + number(body, NANOS_AT, 16);
    }

    private static long number(String body, int at, int count) {
        long value = 0;
        for (int i = at; i < at + count; i++) {
            value = value * 10 + (body.charAt(i) - '0');
        }
        return value;
    }

    /** Whether the body is identical to the one that was sent. */
    public boolean intact(String body) {
        return check(ByteBuffer.wrap(body.getBytes(StandardCharsets.UTF_8))).isPresent();
    }

    /** What a body says about itself. */
    public record Header(int lane, long number, long intendedNanos) {}

    /** The header, if the body is identical to one that this run makes. Copies no filler. */
    public Optional<Header> check(ByteBuffer body) {
        if (body.remaining() != sizeBytes) {
            return Optional.empty();
        }
        byte[] found = new byte[FILLER_AT];
        body.get(body.position(), found);
        long lane = field(found, LANE_AT, NUMBER_AT);
        long number = field(found, NUMBER_AT, NANOS_AT);
        long nanos = field(found, NANOS_AT, FILLER_AT);
        int fillerBytes = sizeBytes - FILLER_AT;
        return Arrays.equals(found, 0, RUN_CHARS, run, 0, RUN_CHARS)
                        && found[RUN_CHARS] == '-'
                        && (lane | number | nanos) >= 0
                        && body.slice(body.position() + FILLER_AT, fillerBytes)
                                .equals(ByteBuffer.wrap(pool, fillerAt(number), fillerBytes))
                ? Optional.of(new Header((int) lane, number, originNanos + nanos))
                : Optional.empty();
    }

    /** The value of digits that end with a hyphen before {@code next}; -1 for anything else. */
    private static long field(byte[] header, int at, int next) {
        long value = 0;
        for (int i = at; i < next - 1; i++) {
            int digit = header[i] - '0';
            if (digit < 0 || digit > 9) {
                return -1;
            }
            value = value * 10 + digit;
        }
        return header[next - 1] == '-' ? value : -1;
    }
}
