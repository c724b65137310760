package io.sluice.node.api.secret;

import io.sluice.node.api.call.UnreadableData;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.catalog.AccessKey;
import io.sluice.node.model.catalog.AccessKey.Sealing;
import io.sluice.text.SavedText;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Encrypts the secrets of access keys for storage. SigV4 needs the secret itself, so a digest is not enough. With a
 * sealing secret, each secret is encrypted (AES-256-GCM) and bound to its key's id and account: reading the disk, the
 * log or a checkpoint does not reveal it, and it cannot be moved to another key. Without a sealing secret, secrets are
 * stored as messages are. Thread-safe.
 */
public final class SecretSeal {
    /** Minimum length of a sealing secret in bytes. */
    public static final int SEALING_BYTES_MIN = 32;

    private static final String TOO_SHORT = "a sealing secret has at least " + SEALING_BYTES_MIN + " bytes";
    private static final int FILE_BYTES_MAX = 1 << 20;
    private static final String CIPHER = "AES/GCM/NoPadding";
    private static final int NONCE_BYTES = 12;
    private static final int TAG_BITS = 128;
    private static final byte[] PURPOSE = "sluice access keys, 1".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] PURPOSE_OF_DIGESTS = "sluice digests, 1".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] PURPOSE_OF_NODES = "sluice nodes, 1".getBytes(StandardCharsets.US_ASCII);

    /**
     * All are tried for decryption. The first is that of the file's bytes. The last is the same on all nodes, however
     * their files end. Empty without a sealing secret.
     */
    private final List<SecretKeySpec> keys;

    private final SecureRandom random;

    private final PayloadCipher dataKeys;

    private SecretSeal(List<SecretKeySpec> keys, SecureRandom random) {
        this(keys, random, new PayloadCipher());
    }

    private SecretSeal(List<SecretKeySpec> keys, SecureRandom random, PayloadCipher dataKeys) {
        this.dataKeys = dataKeys;
        this.keys = keys;
        this.random = random;
    }

    /** Encrypts with a key derived from this secret, which is the same on every node. */
    public static SecretSeal under(byte[] sealingSecret, SecureRandom random) {
        return under(sealingSecret, List.of(), random);
    }

    /**
     * Encrypts with a key derived from the content of a file. Also decrypts what was encrypted by a node whose file has
     * the same text with another line ending or encoding.
     *
     * @throws IOException if the file is invalid; the message names the file and the reason
     */
    public static SecretSeal underFile(Path file, SecureRandom random) throws IOException {
        byte[] content = SavedText.bytes(file, FILE_BYTES_MAX);
        try {
            return under(content, spellings(file, content), random);
        } catch (IllegalArgumentException refused) {
            throw new IOException(file + ": " + refused.getMessage(), refused);
        }
    }

    /**
     * The 32 bytes from which nodes derive their key for each other. They are the same for all files with which nodes
     * can open each other's secrets, and reveal nothing about the key that seals those.
     */
    public static byte[] secretOfNodes(Path file) throws IOException {
        byte[] content = SavedText.bytes(file, FILE_BYTES_MAX);
        if (content.length < SEALING_BYTES_MIN) {
            throw new IOException(file + ": " + TOO_SHORT);
        }
        byte[] secret = spellings(file, content).stream()
                .filter(bytes -> bytes.length > 0)
                .findFirst()
                .orElse(content);
        return derived(secret, PURPOSE_OF_NODES);
    }

    private static List<byte[]> spellings(Path file, byte[] content) {
        try {
            String text = text(file, content).stripTrailing();
            return Stream.of("", "\n", "\r\n")
                    .map(end -> (text + end).getBytes(StandardCharsets.UTF_8))
                    .toList();
        } catch (IOException notText) {
            // Random bytes are not text, so there are no variants.
            return List.of();
        }
    }

    /** A sealing file may hold any bytes, so UTF-16 without a mark cannot be refused, and must keep its keys. */
    private static String text(Path file, byte[] content) throws IOException {
        if (content.length < 2 || (content[0] == 0) == (content[1] == 0)) {
            return SavedText.read(file.toString(), new ByteArrayInputStream(content));
        }
        Charset charset = content[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
        return charset.newDecoder().decode(ByteBuffer.wrap(content)).toString();
    }

    private static SecretSeal under(byte[] sealingSecret, List<byte[]> spellings, SecureRandom random) {
        if (sealingSecret.length < SEALING_BYTES_MIN) {
            throw new IllegalArgumentException(TOO_SHORT);
        }
        return new SecretSeal(
                Stream.concat(Stream.of(sealingSecret), spellings.stream().filter(bytes -> bytes.length > 0))
                        .map(secret -> new SecretKeySpec(derived(secret, PURPOSE), "AES"))
                        .toList(),
                random);
    }

    private static byte[] derived(byte[] sealingSecret, byte[] purpose) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(sealingSecret, "HmacSHA256"));
            return mac.doFinal(purpose);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has HMAC-SHA-256", e);
        }
    }

    /** Stores secrets in clear text. */
    public static SecretSeal none() {
        return new SecretSeal(List.of(), new SecureRandom());
    }

    /** Returns the secret in the form in which it is stored. */
    public Bytes seal(String id, String account, byte[] secret) {
        if (keys.isEmpty()) {
            return new Bytes(secret.clone());
        }
        byte[] nonce = new byte[NONCE_BYTES];
        random.nextBytes(nonce);
        return seal(keys.getFirst(), nonce, id, account, secret);
    }

    private static Bytes seal(SecretKeySpec key, byte[] nonce, String id, String account, byte[] secret) {
        try {
            byte[] sealed = cipher(Cipher.ENCRYPT_MODE, key, nonce, id, account).doFinal(secret);
            byte[] stored = Arrays.copyOf(nonce, NONCE_BYTES + sealed.length);
            System.arraycopy(sealed, 0, stored, NONCE_BYTES, sealed.length);
            return new Bytes(stored);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has AES-GCM", e);
        }
    }

    /** For a secret within other settings: the method and the sealed bytes as one text. */
    public String sealText(String id, String account, String secret) {
        return sealing().number() + " "
                + Base64.getEncoder()
                        .encodeToString(seal(id, account, secret.getBytes(StandardCharsets.UTF_8))
                                .array());
    }

    /**
     * Like {@link #sealText}, but every node makes the same text of the same secret. The nonce is a keyed digest of all
     * that is sealed, so no two secrets share one. Needs a sealing secret.
     */
    String sealTextRepeatably(String id, String account, String secret) {
        byte[] nonce = Arrays.copyOf(
                digest("nonce\n" + id + "\n" + account + "\n" + secret).orElseThrow(), NONCE_BYTES);
        Bytes sealed = seal(keys.getLast(), nonce, id, account, secret.getBytes(StandardCharsets.UTF_8));
        return Sealing.AES_GCM.number() + " " + Base64.getEncoder().encodeToString(sealed.array());
    }

    /** 32 bytes that all nodes compute alike, and nobody without the sealing secret; empty if there is none. */
    public Optional<byte[]> digest(String text) {
        return keys.reversed().stream()
                .findFirst()
                .map(key ->
                        derived(derived(key.getEncoded(), PURPOSE_OF_DIGESTS), text.getBytes(StandardCharsets.UTF_8)));
    }

    /** The inverse of {@link #sealText}. */
    public Optional<String> openText(String id, String account, String stored) {
        String[] parts = stored.split(" ", 2);
        return open(
                        id,
                        account,
                        Sealing.of(Integer.parseInt(parts[0])),
                        Base64.getDecoder().decode(parts[1]))
                .map(clear -> new String(clear, StandardCharsets.UTF_8));
    }

    /** The same seal in a cluster that may encrypt its data. */
    public SecretSeal with(PayloadCipher cipher) {
        return new SecretSeal(keys, random, cipher);
    }

    /** The secret under the active key of encryption at rest; empty if it is already, is sealed, or cannot be. */
    public Optional<Bytes> encrypted(AccessKey key) {
        boolean wanted = dataKeys.isActive()
                && (key.sealing() == Sealing.CLEAR
                        || (key.sealing() == Sealing.DATA_KEY && !dataKeys.hasActiveKey(key.secret())));
        return wanted ? open(key).map(Bytes::new).map(dataKeys::encrypt) : Optional.empty();
    }

    /** The method that {@link #seal} uses. */
    public Sealing sealing() {
        return keys.isEmpty() ? Sealing.CLEAR : Sealing.AES_GCM;
    }

    /**
     * Returns the secret of a stored key; empty if it was encrypted under another sealing secret, or if this node has
     * none.
     */
    public Optional<byte[]> open(AccessKey stored) {
        return open(
                stored.id(), stored.account(), stored.sealing(), stored.secret().array());
    }

    /** The inverse of {@link #seal}. */
    public Optional<byte[]> open(String id, String account, Sealing sealing, byte[] bytes) {
        return switch (sealing) {
            case DATA_KEY -> decrypt(bytes);
            case CLEAR -> Optional.of(bytes.clone());
            case AES_GCM ->
                bytes.length <= NONCE_BYTES
                        ? Optional.empty()
                        : keys.stream()
                                .flatMap(key -> unseal(key, id, account, bytes).stream())
                                .findFirst();
        };
    }

    private Optional<byte[]> unseal(SecretKeySpec key, String id, String account, byte[] bytes) {
        byte[] nonce = Arrays.copyOf(bytes, NONCE_BYTES);
        try {
            return Optional.of(cipher(Cipher.DECRYPT_MODE, key, nonce, id, account)
                    .doFinal(bytes, NONCE_BYTES, bytes.length - NONCE_BYTES));
        } catch (GeneralSecurityException e) {
            // Another sealing secret, or modified bytes: in both cases the key authenticates nobody.
            return Optional.empty();
        }
    }

    private static Cipher cipher(int mode, SecretKeySpec key, byte[] nonce, String id, String account)
            throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance(CIPHER);
        cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
        cipher.updateAAD((id + "\n" + account).getBytes(StandardCharsets.UTF_8));
        return cipher;
    }

    private Optional<byte[]> decrypt(byte[] stored) {
        try {
            return Optional.of(dataKeys.decrypt(new Bytes(stored)).array());
        } catch (UnreadableData e) {
            return Optional.empty();
        }
    }
}
