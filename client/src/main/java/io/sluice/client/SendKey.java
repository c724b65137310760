package io.sluice.client;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Idempotency key of a send or a publish. Repeating the call with the same key returns the first result; with the same
 * key but other content it is rejected with {@code IdempotentParameterMismatch}.
 *
 * @param key 1 to 128 letters, digits and ASCII punctuation
 * @param window how long the key is remembered, 1 second to 7 days; null for the default of the queue or topic, one day
 *     unless configured
 */
public record SendKey(String key, @Nullable Duration window) {}
