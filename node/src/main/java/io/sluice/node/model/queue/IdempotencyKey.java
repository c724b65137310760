package io.sluice.node.model.queue;

import io.sluice.node.model.Bytes;
import java.util.OptionalLong;

/**
 * A key under which a message or schedule is accepted only once.
 *
 * @param key 1 to 128 printable ASCII characters
 * @param windowMillis how long the key is remembered; absent for the queue's setting
 * @param content SHA-256 of the content, to tell a retry from accidental reuse of the key
 */
public record IdempotencyKey(String key, OptionalLong windowMillis, Bytes content) {}
