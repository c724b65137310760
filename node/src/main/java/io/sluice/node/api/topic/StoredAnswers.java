package io.sluice.node.api.topic;

import io.sluice.node.api.call.UnreadableData;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.model.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Encrypts what an endpoint has answered, which may quote the message. */
public final class StoredAnswers {
    /** No answer has a control character. */
    private static final String ENCRYPTED = "\1";

    private StoredAnswers() {}

    public static String encrypt(String answer, PayloadCipher cipher) {
        return answer.isEmpty() || !cipher.isActive()
                ? answer
                : ENCRYPTED
                        + Base64.getEncoder()
                                .encodeToString(cipher.encrypt(new Bytes(answer.getBytes(StandardCharsets.UTF_8)))
                                        .array());
    }

    /** Attempts do not keep a key from being retired, so an old one may show only that its key is missing. */
    public static String decrypt(String stored, PayloadCipher cipher) {
        try {
            return stored.startsWith(ENCRYPTED)
                    ? new String(
                            cipher.decrypt(new Bytes(Base64.getDecoder().decode(stored.substring(1))))
                                    .array(),
                            StandardCharsets.UTF_8)
                    : stored;
        } catch (UnreadableData e) {
            return e.reason();
        }
    }
}
