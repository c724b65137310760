package io.sluice.node.edge.call;

import com.google.common.hash.Hashing;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Validated;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceName;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongUnaryOperator;
import java.util.random.RandomGenerator;

/**
 * Converts the {@code request_id} of a request into a call id. The operation is part of the result, so two operations
 * with the same request id never get each other's reply. Thread-safe.
 *
 * <ul>
 *   <li>{@code 16 hex digits - decimal counter}, the format of our clients, keeps both numbers;
 *   <li>any other text becomes a digest of text, operation and resource;
 *   <li>an empty text becomes a new id that is unique to this node.
 * </ul>
 */
public final class CallIds {
    /** Maximum length of a request id in characters. */
    public static final int CHARS_MAX = 64;

    private static final int CLIENT_DIGITS = 16;
    private static final int CALL_DIGITS_MAX = 16;
    /** The lowest eight bits hold five bits of the operation and three of the step; the counter is above them. */
    private static final int CALL_SHIFT = 8;

    private static final int OPERATION_SHIFT = 3;
    private static final int OPERATION_BITS = 5;
    /** The operation's two highest bits are above the counter, so that the first 31 operations keep their ids. */
    private static final int HIGH_SHIFT = 62;

    private final long client;
    private final AtomicLong last = new AtomicLong();
    private final MessageDigest sha256;
    private final LongUnaryOperator fingerprints;
    private final BooleanSupplier justResumed;

    /** Draws this node's client number, the first half of new ids, from {@code random}. */
    public CallIds(RandomGenerator random) {
        this(random, content -> Integer.toUnsignedLong(Long.hashCode(content)), () -> false);
    }

    /**
     * For a node that may encrypt, and may be paused.
     *
     * @param fingerprints turns a checksum into {@link RequestId#fingerprint}
     * @param justResumed see {@link PauseDetector}
     */
    public CallIds(RandomGenerator random, LongUnaryOperator fingerprints, BooleanSupplier justResumed) {
        this.fingerprints = fingerprints;
        this.justResumed = justResumed;
        this.client = random.nextLong();
        try {
            this.sha256 = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    /** A new id that no other call has. */
    public CallId fresh(ApiOperation operation) {
        return numbered(client, last.incrementAndGet(), operation.number());
    }

    /** The id of a call on a resource, from the request id that the caller chose. */
    public Validated<CallId> of(ApiCall call, String chosen, ApiOperation operation, ResourceName scope) {
        return of(chosen, operation, scope.account(), named(call, operation, scope.name()))
                .then(id -> withContent(id, call, chosen, operation, hash(scope)));
    }

    /** The id of a call that does not concern a resource. */
    public Validated<CallId> of(ApiCall call, String chosen, ApiOperation operation) {
        return of(chosen, operation, "", named(call, operation, ""))
                .then(id -> withContent(id, call, chosen, operation, 0));
    }

    private static String named(ApiCall call, ApiOperation operation, String resource) {
        return operation == ApiOperation.OTHER ? call.action().name() + " " + resource : resource;
    }

    /** {@link String#hashCode} would be equal for ordinary names, such as jobs-an and jobs-c0. */
    private static int hash(ResourceName scope) {
        return scope.account().hashCode()
                ^ Hashing.murmur3_32_fixed().hashUnencodedChars(scope.name()).asInt();
    }

    private Validated<CallId> withContent(CallId id, ApiCall call, String chosen, ApiOperation operation, int scope) {
        if (chosen.isEmpty()) {
            return Validated.good(id);
        }
        if (justResumed.getAsBoolean()) {
            return Validated.bad(new ApiError(
                    ErrorShape.SERVICE_UNAVAILABLE,
                    "This node was paused, so this attempt may be outdated. Try again."));
        }
        // A receive that runs again stores nothing twice. A transaction's id is its ClientRequestToken.
        boolean generated = operation != ApiOperation.RECEIVE_MESSAGE
                && (isNumbered(chosen) || (!call.isGrpc() && operation != ApiOperation.WRITE_ITEMS));
        // With the id, so that a fingerprint does not show which requests are equal.
        long content = id.client()
                ^ id.call()
                ^ ((long) scope << Integer.SIZE)
                ^ Integer.toUnsignedLong(call.requestChecksum());
        long fingerprint = call.requestChecksum() == 0 ? 0 : fingerprints.applyAsLong(content);
        return Validated.good(new CallId(id.client(), id.call(), fingerprint, generated));
    }

    Validated<CallId> of(String chosen, ApiOperation operation, String account, String name) {
        if (chosen.isEmpty()) {
            return Validated.good(fresh(operation));
        }
        if (chosen.length() > CHARS_MAX) {
            return Validated.bad(new ApiError(
                    ErrorShape.INVALID_PARAMETER_VALUE,
                    "Value for parameter RequestId is invalid. Reason: Must be at most 64 characters."));
        }
        return Validated.good(isNumbered(chosen) ? parse(chosen, operation) : digest(chosen, operation, account, name));
    }

    private static boolean isNumbered(String chosen) {
        int digits = chosen.length() - CLIENT_DIGITS - 1;
        if (digits < 1 || digits > CALL_DIGITS_MAX || chosen.charAt(CLIENT_DIGITS) != '-') {
            return false;
        }
        for (int i = 0; i < CLIENT_DIGITS; i++) {
            char c = chosen.charAt(i);
            if (!(c >= '0' && c <= '9') && !(c >= 'a' && c <= 'f')) {
                return false;
            }
        }
        for (int i = CLIENT_DIGITS + 1; i < chosen.length(); i++) {
            if (chosen.charAt(i) < '0' || chosen.charAt(i) > '9') {
                return false;
            }
        }
        // "007" and "7" are different request ids, so numbers with leading zeros are digested instead.
        return chosen.charAt(CLIENT_DIGITS + 1) != '0' || digits == 1;
    }

    private static CallId parse(String chosen, ApiOperation operation) {
        long client = Long.parseUnsignedLong(chosen, 0, CLIENT_DIGITS, 16);
        long call = Long.parseLong(chosen, CLIENT_DIGITS + 1, chosen.length(), 10);
        return numbered(client, call, operation.number());
    }

    /** A counter of 16 decimal digits is less than 2^54, so the shift loses no bits and leaves the two highest free. */
    static CallId numbered(long client, long call, int operation) {
        long high = (long) (operation >> OPERATION_BITS) << HIGH_SHIFT;
        long low = (long) (operation & ((1 << OPERATION_BITS) - 1)) << OPERATION_SHIFT;
        return new CallId(client, high | (call << CALL_SHIFT) | low);
    }

    private CallId digest(String chosen, ApiOperation operation, String account, String name) {
        try {
            // The prototype is never updated, so threads can clone it concurrently.
            MessageDigest copy = (MessageDigest) sha256.clone();
            copy.update((byte) operation.number());
            copy.update(account.getBytes(StandardCharsets.UTF_8));
            copy.update((byte) 0);
            copy.update(name.getBytes(StandardCharsets.UTF_8));
            copy.update((byte) 0);
            ByteBuffer digest = ByteBuffer.wrap(copy.digest(chosen.getBytes(StandardCharsets.UTF_8)));
            return new CallId(digest.getLong(), digest.getLong() & -CallId.STEPS_MAX);
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the SHA-256 of every Java can be copied", e);
        }
    }
}
