package io.sluice.node.model.queue;

import io.sluice.node.model.Bytes;
import java.util.OptionalLong;

/**
 * A key under which a message or schedule is accepted only once.
 *
 * @param key 1 to 128 printable ASCII characters
 * @param windowMillis how long the key is remembered; absent for the queue's setting
 * @param content SHA-256 of the content, to tell a retry from accidental reuse of the key
 * @param formerKey a key under which the same message may have been accepted before; it is only looked up. Empty if
 *     there is none.
 * @param formerContent what that key has for this message, if not {@code content}
 */
public record IdempotencyKey(
        String key, OptionalLong windowMillis, Bytes content, String formerKey, Bytes formerContent) {
    public IdempotencyKey(String key, OptionalLong windowMillis, Bytes content) {
        this(key, windowMillis, content, "", Bytes.EMPTY);
    }

    public boolean hasFormerKey() {
        return !formerKey.isEmpty();
    }
}
