package io.sluice.node.api.encryption;

import com.google.crypto.tink.Aead;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import io.sluice.node.api.call.UnreadableData;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.CipherFrames;
import io.sluice.node.raft.api.ProposeFailure;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Encrypts encoded messages and records. The result is a row of frames, each a protobuf field that plain payloads never
 * have. Decrypting replaces each frame with its content, so the rules can append fields and join pieces unopened.
 * A new cipher has no keys. Thread-safe.
 */
public final class PayloadCipher {

    /** Java uses the processor's AES only in methods that are called often, which larger frames would delay. */
    private static final int FRAME_BYTES = 16 << 10;

    private static final byte[] NO_CONTEXT = {};
    private final ReadFailures failures = new ReadFailures();
    private volatile Map<String, DataKey> keys = Map.of();
    private volatile Optional<DataKey> active = Optional.empty();

    /** Why nothing may be written now. */
    private volatile Optional<String> obstacle = Optional.empty();

    /** An active key is only ever replaced. */
    void use(Map<String, DataKey> all, Optional<String> activeId, Optional<String> newObstacle) {
        keys = Map.copyOf(all);
        activeId.map(all::get).ifPresent(key -> active = Optional.of(key));
        obstacle = newObstacle;
    }

    /** Why this node cannot encrypt, or does not know whether it must. It then stores no message or record. */
    public Optional<String> obstacle() {
        return obstacle;
    }

    private Optional<DataKey> keyForWriting() {
        obstacle.ifPresent(why -> {
            throw ProposeFailure.unknown(why);
        });
        return active;
    }

    /** Whether a payload was encrypted with the active key alone. */
    public boolean hasActiveKey(Bytes stored) {
        Set<String> used = new HashSet<>();
        CipherFrames.forEachKey(stored, used::add);
        return active.filter(key -> used.equals(Set.of(HexFormat.of().toHexDigits(key.id()))))
                .isPresent();
    }

    /** A cipher that keeps the keys of this moment. */
    public PayloadCipher snapshot() {
        PayloadCipher copy = new PayloadCipher();
        copy.active = keyForWriting();
        copy.keys = keys;
        return copy;
    }

    /** The active key's id, then a hash. A plain checksum in the log would confirm a guessed message. */
    public long fingerprint(long checksum) {
        return active.map(key -> ((long) key.id() << Integer.SIZE)
                        | Integer.toUnsignedLong(key.hash().hashLong(checksum).asInt()))
                .orElse(Integer.toUnsignedLong(Long.hashCode(checksum)));
    }

    /** Where the users of this cipher report what they could not read. */
    public ReadFailures failures() {
        return failures;
    }

    /** Whether all that is stored from now on is encrypted. Unlike {@link #isActive}, it never throws. */
    public boolean hasKey() {
        return active.isPresent();
    }

    public boolean isActive() {
        return keyForWriting().isPresent();
    }

    /** Returns the same bytes while no key is active. */
    public Bytes encrypt(Bytes plain) {
        return encryptor().apply(plain);
    }

    /** Keeps the key that is active now. Instances with the same key are equal. */
    public UnaryOperator<Bytes> encryptor() {
        return new Encryptor(keyForWriting());
    }

    private record Encryptor(Optional<DataKey> key) implements UnaryOperator<Bytes> {
        @Override
        public Bytes apply(Bytes plain) {
            return encryptWith(key, plain);
        }
    }

    private static Bytes encryptWith(Optional<DataKey> active, Bytes plain) {
        if (active.isEmpty()) {
            return plain;
        }
        try {
            List<byte[]> frames = new ArrayList<>();
            int size = 0;
            for (int from = 0; from < plain.size(); from += FRAME_BYTES) {
                byte[] frame = active.get()
                        .cipher()
                        .encrypt(
                                plain.slice(from, Math.min(plain.size(), from + FRAME_BYTES))
                                        .array(),
                                NO_CONTEXT);
                frames.add(frame);
                size += CodedOutputStream.computeByteArraySize(CipherFrames.FIELD, frame);
            }
            byte[] stored = new byte[size];
            CodedOutputStream out = CodedOutputStream.newInstance(stored);
            for (byte[] frame : frames) {
                out.writeByteArray(CipherFrames.FIELD, frame);
            }
            return new Bytes(stored);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("cannot encrypt", e);
        }
    }

    /** Returns the same bytes if they were stored in the clear. Throws {@link UnreadableData} for a bad frame. */
    public Bytes decrypt(Bytes stored) {
        if (!CipherFrames.isEncrypted(stored)) {
            return stored;
        }
        try {
            List<Bytes> pieces = new ArrayList<>();
            CodedInputStream in = CodedInputStream.newInstance(stored.buffer());
            int end = 0;
            while (in.readTag() == CipherFrames.TAG) {
                byte[] frame = in.readByteArray();
                pieces.add(new Bytes(keyOf(frame).decrypt(frame, NO_CONTEXT)));
                end = in.getTotalBytesRead();
            }
            if (end < stored.size()) {
                pieces.add(stored.slice(end, stored.size()));
            }
            return pieces.size() == 1 ? pieces.get(0) : Bytes.join(pieces);
        } catch (GeneralSecurityException | IOException e) {
            throw unreadable("it is damaged");
        }
    }

    private Aead keyOf(byte[] frame) {
        String id = HexFormat.of().formatHex(Arrays.copyOf(frame, CipherFrames.KEY_ID_END), 1, CipherFrames.KEY_ID_END);
        DataKey key = keys.get(id);
        if (key == null) {
            throw unreadable("this node's encryption.keyFile lacks the key " + id);
        }
        return key.cipher();
    }

    private static UnreadableData unreadable(String why) {
        return new UnreadableData("Stored data cannot be decrypted: " + why + ".");
    }
}
