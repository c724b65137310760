package io.sluice.node.edge.keys;

import java.security.SecureRandom;
import java.util.Base64;

/** Generates ids and secrets of access keys, as long as those of AWS. */
final class NewKeys {
    /** Prefix of all ids, so that scanners for leaked secrets recognize our keys. */
    private static final String PREFIX = "SLKY";

    private static final String SESSION_PREFIX = "SLKT";
    private static final String LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
    private static final int SECRET_BYTES = 30;

    private NewKeys() {}

    /** Generates an id of 20 characters with 80 random bits. */
    static String id(SecureRandom random) {
        return id(PREFIX, random);
    }

    static String sessionId(SecureRandom random) {
        return id(SESSION_PREFIX, random);
    }

    private static String id(String prefix, SecureRandom random) {
        StringBuilder id = new StringBuilder(prefix);
        while (id.length() < KeyRing.ID_CHARS) {
            id.append(LETTERS.charAt(random.nextInt(LETTERS.length())));
        }
        return id.toString();
    }

    /** Generates a secret of 40 characters with 240 random bits. */
    static String secret(SecureRandom random) {
        byte[] bytes = new byte[SECRET_BYTES];
        random.nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }
}
