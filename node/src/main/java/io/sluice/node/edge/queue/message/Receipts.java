package io.sluice.node.edge.queue.message;

import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Validated;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.Receipt;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Supplier;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Creates and verifies receipt handles: 44 URL-safe characters that contain the message's sequence and the number of
 * its receive, with a MAC over these and the queue under the cluster's secret. They cannot be forged or used with
 * another queue, and every node accepts the handles of all others. Thread-safe.
 */
public final class Receipts {
    /** Length of a handle in characters. */
    static final int HANDLE_CHARS = 44;

    private static final String ALGORITHM = "HmacSHA256";
    private static final byte VERSION = 1;
    private static final int STATED_BYTES = 1 + Long.BYTES + Long.BYTES;
    private static final int MAC_BYTES = 16;
    private static final int HANDLE_BYTES = STATED_BYTES + MAC_BYTES;
    /** Number of pooled MACs; a power of two, and more than the threads that usually need one at once. */
    private static final int IDLE_MACS_MAX = 16;

    private final Supplier<Optional<String>> secretHex;
    private final Base64.Encoder encoder = Base64.getUrlEncoder().withoutPadding();
    private final Base64.Decoder decoder = Base64.getUrlDecoder();
    private final AtomicReferenceArray<@Nullable Mac> idle = new AtomicReferenceArray<>(IDLE_MACS_MAX);
    private volatile @Nullable Mac prototype;

    /**
     * Creates receipt handles with the secret of a cluster.
     *
     * @param secretHex the cluster's secret in hex; empty until this node knows it. It is called until it returns a
     *     secret, which is then kept.
     */
    public Receipts(Supplier<Optional<String>> secretHex) {
        this.secretHex = secretHex;
    }

    /** The error while this node does not know the cluster's secret; null once it does. */
    @Nullable
    public ApiError unready() {
        return keyed() == null
                ? new ApiError(ErrorShape.SERVICE_UNAVAILABLE, "This node has not joined its cluster yet.")
                : null;
    }

    /** Creates the handle for one receive of a message. */
    public String seal(ResourceId queue, long sequence, long lease) {
        byte[] handle = new byte[HANDLE_BYTES];
        ByteBuffer.wrap(handle).put(VERSION).putLong(sequence).putLong(lease);
        System.arraycopy(mac(queue, handle), 0, handle, STATED_BYTES, MAC_BYTES);
        return encoder.encodeToString(handle);
    }

    /** Verifies a handle and returns the receive that it stands for. */
    public Validated<Receipt> open(ResourceId queue, String handle) {
        if (handle.isEmpty()) {
            return Validated.bad(QueueErrors.missing("ReceiptHandle"));
        }
        byte[] bytes = decode(handle);
        if (bytes == null || bytes[0] != VERSION) {
            return Validated.bad(QueueErrors.receiptHandle(handle));
        }
        byte[] stated = Arrays.copyOfRange(bytes, STATED_BYTES, HANDLE_BYTES);
        byte[] right = Arrays.copyOf(mac(queue, bytes), MAC_BYTES);
        // Constant-time comparison, so that a MAC cannot be guessed byte by byte.
        if (!MessageDigest.isEqual(right, stated)) {
            return Validated.bad(new ApiError(
                    ErrorShape.RECEIPT_HANDLE_IS_INVALID,
                    "The receipt handle \"" + handle + "\" is not valid for this queue."));
        }
        ByteBuffer buffer = ByteBuffer.wrap(bytes, 1, Long.BYTES + Long.BYTES);
        return Validated.good(new Receipt(buffer.getLong(), buffer.getLong()));
    }

    private byte @Nullable [] decode(String handle) {
        if (handle.length() != HANDLE_CHARS) {
            return null;
        }
        try {
            byte[] bytes = decoder.decode(handle);
            return bytes.length == HANDLE_BYTES ? bytes : null;
        } catch (IllegalArgumentException e) {
            // Not valid base64.
            return null;
        }
    }

    /** MAC of the queue's id and the handle's content. */
    private byte[] mac(ResourceId queue, byte[] handle) {
        int slot = (int) Thread.currentThread().threadId() & (IDLE_MACS_MAX - 1);
        Mac mac = borrow(slot);
        byte[] number = new byte[Long.BYTES];
        ByteBuffer.wrap(number).putLong(queue.value());
        mac.update(number);
        mac.update(handle, 0, STATED_BYTES);
        byte[] made = mac.doFinal();
        idle.set(slot, mac);
        return made;
    }

    /** Takes the slot's pooled MAC, or creates one if another thread with the same slot is using it. */
    private Mac borrow(int slot) {
        Mac pooled = idle.getAndSet(slot, null);
        if (pooled != null) {
            return pooled;
        }
        Mac keyed = keyed();
        if (keyed == null) {
            throw new ApiFailure(
                    new ApiError(ErrorShape.SERVICE_UNAVAILABLE, "This node has not joined its cluster yet."));
        }
        try {
            // The prototype is never updated, so threads can clone it concurrently.
            return (Mac) keyed.clone();
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("the HMAC of every Java can be copied", e);
        }
    }

    private @Nullable Mac keyed() {
        Mac known = prototype;
        if (known != null) {
            return known;
        }
        Mac made = secretHex
                .get()
                .filter(secret -> !secret.isEmpty())
                .map(Receipts::keyed)
                .orElse(null);
        prototype = made;
        return made;
    }

    private static Mac keyed(String secretHex) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(HexFormat.of().parseHex(secretHex), ALGORITHM));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has " + ALGORITHM, e);
        }
    }
}
