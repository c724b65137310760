package io.sluice.node.edge.keys;

import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;

/**
 * Temporary credentials of a role. They are stored nowhere: the session token holds this record and its MAC. The MAC
 * and the secret are derived from the role's secret, so every node can check them, and they end with the role.
 */
record RoleSession(String keyId, RoleName role, Instant expiry, String name, String subject) {
    private static final int FIELDS = 5;
    private static final int SECRET_CHARS = 40;
    private static final int TOKEN_CHARS_MAX = 4_096;

    /** What a session token says; not verified. */
    static Optional<RoleSession> claimedBy(String token) {
        int dot = token.indexOf('.');
        if (dot < 0 || token.length() > TOKEN_CHARS_MAX) {
            return Optional.empty();
        }
        try {
            String[] fields = new String(Base64.getUrlDecoder().decode(token.substring(0, dot)), StandardCharsets.UTF_8)
                    .split(" ", FIELDS);
            if (fields.length < FIELDS) {
                return Optional.empty();
            }
            Instant expiry = Instant.ofEpochSecond(Long.parseLong(fields[2]));
            return RoleName.ofArn(fields[1])
                    .map(role -> new RoleSession(fields[0], role, expiry, fields[3], fields[4]));
        } catch (IllegalArgumentException | DateTimeException e) {
            return Optional.empty();
        }
    }

    String token(CachedKey roleKey) {
        Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
        return base64.encodeToString(text().getBytes(StandardCharsets.UTF_8)) + "."
                + base64.encodeToString(roleKey.mac("token " + text()));
    }

    String secret(CachedKey roleKey) {
        return Base64.getEncoder()
                .encodeToString(roleKey.mac("secret " + text()))
                .substring(0, SECRET_CHARS);
    }

    /** Only the subject can contain a blank. */
    private String text() {
        return String.join(" ", keyId, role.arn(), Long.toString(expiry.getEpochSecond()), name, subject);
    }
}
