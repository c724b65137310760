package io.sluice.node.api.encryption;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import com.google.crypto.tink.AccessesPartialKey;
import com.google.crypto.tink.Aead;
import com.google.crypto.tink.InsecureSecretKeyAccess;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.RegistryConfiguration;
import com.google.crypto.tink.aead.AeadConfig;
import com.google.crypto.tink.aead.XAesGcmKey;
import com.google.crypto.tink.aead.XAesGcmParameters;
import com.google.crypto.tink.util.SecretBytes;
import io.sluice.text.SavedText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** Reads keys of 32 bytes in base64, one on each line. The id of a key is its fingerprint. */
final class KeyFile {
    private static final int FILE_BYTES_MAX = 64 << 10;
    private static final Pattern KEY = Pattern.compile("[A-Za-z0-9+/]{43}=?");

    /** XAES-256-GCM. Plain GCM allows 2^32 random nonces for a key, which a busy cluster uses up in days. */
    private static final int SALT_BYTES = 12;

    private KeyFile() {}

    /** The keys by id, in the order of the file; {@code known} ones are reused. Errors never quote the file. */
    static Map<String, DataKey> read(Path file, Map<String, DataKey> known) throws IOException {
        Map<String, DataKey> keys = new LinkedHashMap<>();
        List<String> lines = SavedText.read(file, FILE_BYTES_MAX)
                .lines()
                .map(line -> line.replaceFirst("#.*", "").strip())
                .toList();
        for (int i = 0; i < lines.size(); i++) {
            if (KEY.matcher(lines.get(i)).matches()) {
                byte[] secret = Base64.getDecoder().decode(lines.get(i));
                int id = Hashing.hmacSha256(secret)
                        .hashString("sluice key id", StandardCharsets.UTF_8)
                        .asInt();
                String hex = HexFormat.of().toHexDigits(id);
                keys.put(
                        hex,
                        Objects.requireNonNullElseGet(
                                known.get(hex), () -> new DataKey(id, cipher(id, secret), hash(secret))));
            } else if (!lines.get(i).isEmpty()) {
                throw new IOException(
                        file + ": line " + (i + 1) + " is not 32 bytes in base64, as from 'openssl rand -base64 32'");
            }
        }
        if (keys.isEmpty()) {
            throw new IOException(file + " has no key");
        }
        return keys;
    }

    @AccessesPartialKey
    private static Aead cipher(int id, byte[] secret) {
        try {
            AeadConfig.register();
            XAesGcmKey key = XAesGcmKey.create(
                    XAesGcmParameters.create(XAesGcmParameters.Variant.TINK, SALT_BYTES),
                    SecretBytes.copyFrom(secret, InsecureSecretKeyAccess.get()),
                    id);
            return KeysetHandle.newBuilder()
                    .addEntry(KeysetHandle.importKey(key).makePrimary())
                    .build()
                    .getPrimitive(RegistryConfiguration.get(), Aead.class);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java has AES", e);
        }
    }

    private static HashFunction hash(byte[] secret) {
        ByteBuffer derived = ByteBuffer.wrap(Hashing.hmacSha256(secret)
                .hashString("sluice request fingerprints", StandardCharsets.UTF_8)
                .asBytes());
        return Hashing.sipHash24(derived.getLong(), derived.getLong());
    }
}
