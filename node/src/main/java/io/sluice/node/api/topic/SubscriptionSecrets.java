package io.sluice.node.api.topic;

import com.google.common.hash.Hashing;
import io.sluice.node.api.secret.SecretSeal;
import io.sluice.node.api.secret.StoredSecrets;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.SubscriptionVersion;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;

/** What is derived from a subscription's secret. None of these reveals another. */
public final class SubscriptionSecrets {
    private static final SecureRandom RANDOM = new SecureRandom();
    private static final int KEY_BYTES = 32;
    private static final int ID_SHIFT = 16;

    /** AWS's tokens have this many bytes, in hex. */
    private static final int TOKEN_BYTES = 112;

    private final String secret;

    private SubscriptionSecrets(String secret) {
        this.secret = secret;
    }

    /** Empty if the secret was sealed under another file. */
    public static Optional<SubscriptionSecrets> of(Subscriber subscriber, SecretSeal seal) {
        return new StoredSecrets(seal, subscriber.owner())
                .open(subscriber.secret())
                .map(SubscriptionSecrets::new);
    }

    /** What a confirmation token says, before it is checked. */
    public record Token(TabletId tablet, ResourceId topic, long subscription, long millis) {
        public static Optional<Token> parse(String hex) {
            if (hex.length() != 2 * TOKEN_BYTES) {
                return Optional.empty();
            }
            ByteBuffer bytes = ByteBuffer.wrap(HexFormat.of().parseHex(hex));
            return Optional.of(new Token(
                    new TabletId(bytes.getChar()),
                    new ResourceId(bytes.getLong() & Long.MAX_VALUE),
                    bytes.getLong(),
                    bytes.getLong()));
        }
    }

    public static String newSecret() {
        byte[] secret = new byte[KEY_BYTES];
        RANDOM.nextBytes(secret);
        return Base64.getEncoder().encodeToString(secret);
    }

    public static long idOf(UUID uuid) {
        return uuid.getMostSignificantBits() >>> ID_SHIFT;
    }

    /**
     * The end of the ARN: the id and 74 bits that cannot be guessed, as a UUID of version 8. They come from the secret
     * as it is stored, so an ARN does not depend on the sealing file.
     */
    public static UUID uuid(SubscriptionVersion subscription) {
        ByteBuffer random = ByteBuffer.wrap(
                new SubscriptionSecrets(subscription.subscriber().secret()).derive("arn"));
        return new UUID(
                (subscription.id() << ID_SHIFT) | 0x8000 | (random.getInt() & 0xfff),
                Long.MIN_VALUE | (random.getLong() >>> 2));
    }

    public String token(Token claim) {
        ByteBuffer bytes = ByteBuffer.allocate(TOKEN_BYTES)
                .putChar((char) claim.tablet.value())
                .putLong(claim.topic.value())
                .putLong(claim.subscription)
                .putLong(claim.millis);
        return HexFormat.of()
                .formatHex(bytes.put(derive("token " + claim.millis)).array());
    }

    /** The key in the form that libraries for Standard Webhooks take. */
    public String webhookSecret() {
        return "whsec_" + Base64.getEncoder().encodeToString(webhookKey());
    }

    public byte[] webhookKey() {
        return Arrays.copyOf(derive("webhook"), KEY_BYTES);
    }

    private byte[] derive(String purpose) {
        return Hashing.hmacSha512(("subscription " + secret).getBytes(StandardCharsets.UTF_8))
                .hashString(purpose, StandardCharsets.UTF_8)
                .asBytes();
    }
}
