package io.sluice.node.model.catalog;

import io.sluice.node.model.Bytes;
import java.util.List;

/**
 * Credentials of an API caller, or a role. The secret of a role is never shown; it signs the role's sessions.
 *
 * @param id the public access key id, or {@link #roleId}
 * @param account account of the key, 12 digits
 * @param name user name of the key
 * @param secret stored as {@code sealing} says; only the {@code edge} layer reads it
 * @param actions patterns of the allowed actions
 * @param resources patterns of the ARNs on which the actions are allowed
 * @param createdMillis log time; 0 in the command that creates the key
 * @param usedMillis log time of the last recorded use; 0 for never
 * @param issuer name of the issuer whose tokens may assume the role; empty for a key
 * @param subjects patterns of the subjects of those tokens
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
        long usedMillis,
        String issuer,
        List<String> subjects) {
    /** The ids of roles begin with this, and so follow those of all keys. */
    public static final String ROLE_PREFIX = "~";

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
        subjects = List.copyOf(subjects);
    }

    /** A key. */
    public AccessKey(
            String id,
            String account,
            String name,
            Bytes secret,
            Sealing sealing,
            List<String> actions,
            List<String> resources,
            long createdMillis,
            long usedMillis) {
        this(id, account, name, secret, sealing, actions, resources, createdMillis, usedMillis, "", List.of());
    }

    public static String roleId(String account, String name) {
        return ROLE_PREFIX + account + "/" + name;
    }

    public boolean isRole() {
        return id.startsWith(ROLE_PREFIX);
    }

    /** Copy with this creation time. */
    public AccessKey createdAt(long millis) {
        return new AccessKey(
                id, account, name, secret, sealing, actions, resources, millis, usedMillis, issuer, subjects);
    }

    /** Copy with this time of last use. */
    public AccessKey usedAt(long millis) {
        return new AccessKey(
                id, account, name, secret, sealing, actions, resources, createdMillis, millis, issuer, subjects);
    }

    /** Copy whose secret is encrypted with {@link Sealing#DATA_KEY}. */
    public AccessKey withEncrypted(Bytes encrypted) {
        return new AccessKey(
                id,
                account,
                name,
                encrypted,
                Sealing.DATA_KEY,
                actions,
                resources,
                createdMillis,
                usedMillis,
                issuer,
                subjects);
    }
}
