package io.sluice.node.model.catalog;

import io.sluice.node.model.Bytes;
import java.util.List;

/**
 * Credentials of an API caller.
 *
 * @param id the public access key id
 * @param account account of the key, 12 digits
 * @param name user name of the key
 * @param secret stored as {@code sealing} says; only the {@code edge} layer reads it
 * @param actions patterns of the allowed actions
 * @param resources patterns of the ARNs on which the actions are allowed
 * @param createdMillis log time; 0 in the command that creates the key
 * @param usedMillis log time of the last recorded use; 0 for never
 */
public record AccessKey(
        String id,
        String account,
        String name,
        Bytes secret,
        Sealing sealing,
        List<String> actions,
        List<String> resources,
        long createdMillis,
        long usedMillis) {
    /** How the secret is stored. The number is stored on disk and must never change. */
    public enum Sealing {
        /** Plain text. */
        CLEAR(1),
        /** AES-256-GCM with the cluster's sealing secret: 12-byte nonce, ciphertext, 16-byte tag. */
        AES_GCM(2),
        /** Encrypted as messages are, in a cluster without a sealing secret. */
        DATA_KEY(3);

        private final int number;

        Sealing(int number) {
            this.number = number;
        }

        public int number() {
            return number;
        }

        public static Sealing of(int number) {
            for (Sealing sealing : values()) {
                if (sealing.number == number) {
                    return sealing;
                }
            }
            throw new IllegalArgumentException("no sealing has the number " + number);
        }
    }

    public AccessKey {
        actions = List.copyOf(actions);
        resources = List.copyOf(resources);
    }

    /** Copy with this creation time. */
    public AccessKey createdAt(long millis) {
        return new AccessKey(id, account, name, secret, sealing, actions, resources, millis, usedMillis);
    }

    /** Copy with this time of last use. */
    public AccessKey usedAt(long millis) {
        return new AccessKey(id, account, name, secret, sealing, actions, resources, createdMillis, millis);
    }

    /** Copy whose secret is encrypted with {@link Sealing#DATA_KEY}. */
    public AccessKey withEncrypted(Bytes encrypted) {
        return new AccessKey(
                id, account, name, encrypted, Sealing.DATA_KEY, actions, resources, createdMillis, usedMillis);
    }
}
