package io.sluice.node.edge.queue.message;

import io.sluice.api.v1.ScheduleMessageRequest;
import io.sluice.api.v1.SendMessageBatchRequestEntry;
import io.sluice.api.v1.SendMessageRequest;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.message.Digests;
import io.sluice.node.api.message.ReservedAttributes;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.IdempotencyKey;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Options of a send that AWS does not have.
 *
 * @param key the idempotency key; empty if there is none
 * @param windowSeconds how long the key is remembered; empty for the queue's default
 * @param ttlSeconds time to live of the message; empty for the queue's retention period
 * @param scheduleFingerprint further content that must match when a key is reused, such as the time of a schedule;
 *     empty for a send
 * @param keyFromAttribute whether the key is one of the {@link ExtensionAttributes}
 * @param linkCopy whether the send has the key of {@link CopyTerms}
 */
record SendOptions(
        String key,
        OptionalInt windowSeconds,
        OptionalInt ttlSeconds,
        String scheduleFingerprint,
        boolean keyFromAttribute,
        boolean linkCopy) {
    private static final long MILLIS_PER_SECOND = 1000;

    SendOptions(String key, OptionalInt windowSeconds, OptionalInt ttlSeconds, String scheduleFingerprint) {
        this(key, windowSeconds, ttlSeconds, scheduleFingerprint, false, false);
    }

    boolean overlaps(ExtensionAttributes asked) {
        return (!key.isEmpty() && !asked.idempotencyKey().isEmpty())
                || (ttlSeconds.isPresent() && asked.ttlSeconds().isPresent());
    }

    SendOptions with(ExtensionAttributes asked, String fingerprint) {
        boolean keyed = !asked.idempotencyKey().isEmpty();
        return new SendOptions(
                keyed ? asked.idempotencyKey() : key,
                windowSeconds,
                ttlSeconds.isPresent() ? ttlSeconds : asked.ttlSeconds(),
                fingerprint,
                keyed,
                linkCopy);
    }

    /** For the digest of the content. That of a link's copy is as its former key has it, with the id in this place. */
    String comparedDeduplicationId(String given) {
        return linkCopy && !given.isEmpty() ? key : given;
    }

    static SendOptions of(SendMessageRequest request) {
        return new SendOptions(
                request.getIdempotencyKey(),
                request.hasIdempotencyWindowSeconds()
                        ? OptionalInt.of(request.getIdempotencyWindowSeconds())
                        : OptionalInt.empty(),
                request.hasTimeToLiveSeconds() ? OptionalInt.of(request.getTimeToLiveSeconds()) : OptionalInt.empty(),
                "");
    }

    static SendOptions of(SendMessageBatchRequestEntry entry) {
        return new SendOptions(
                entry.getIdempotencyKey(),
                entry.hasIdempotencyWindowSeconds()
                        ? OptionalInt.of(entry.getIdempotencyWindowSeconds())
                        : OptionalInt.empty(),
                entry.hasTimeToLiveSeconds() ? OptionalInt.of(entry.getTimeToLiveSeconds()) : OptionalInt.empty(),
                "",
                false,
                entry.containsMessageSystemAttributes(ReservedAttributes.COPY_KEY));
    }

    /**
     * The options of a schedule. The occasion contains the time as the request gives it and not as this node computes
     * it, so that it is the same on a retry.
     */
    static SendOptions of(ScheduleMessageRequest request, String scheduleId) {
        return new SendOptions(
                request.getIdempotencyKey(),
                request.hasIdempotencyWindowSeconds()
                        ? OptionalInt.of(request.getIdempotencyWindowSeconds())
                        : OptionalInt.empty(),
                request.hasTimeToLiveSeconds() ? OptionalInt.of(request.getTimeToLiveSeconds()) : OptionalInt.empty(),
                scheduleId + " " + request.getAtTimestamp() + " "
                        + request.getRecurrence().toByteString().toString(StandardCharsets.ISO_8859_1));
    }

    /** The error for invalid options; null if they are valid. The state machine checks the queue's own limits. */
    @Nullable
    ApiError problem() {
        ApiError error = IdValidator.keyProblem(key);
        if (error == null && windowSeconds.isPresent()) {
            int seconds = windowSeconds.getAsInt();
            boolean fits = seconds >= 1 && seconds <= Limits.KEY_WINDOW_MILLIS_MAX / MILLIS_PER_SECOND;
            error = key.isEmpty() || !fits ? SendErrors.window(seconds) : null;
        }
        return error == null && ttlSeconds.isPresent() && ttlSeconds.getAsInt() < 1
                ? SendErrors.lifetime(ttlSeconds.getAsInt())
                : error;
    }

    OptionalLong ttlMillis() {
        return ttlSeconds.isPresent()
                ? OptionalLong.of(ttlSeconds.getAsInt() * MILLIS_PER_SECOND)
                : OptionalLong.empty();
    }

    /**
     * The idempotency key with a digest of the content. The digest excludes the trace header, which differs on a retry,
     * and the sender.
     *
     * @param message encoded body, attributes, group id and deduplication id, without anything else
     */
    Optional<IdempotencyKey> sealed(Bytes message, OptionalLong delayMillis, int priority, Digests digests) {
        // The default priority adds nothing, so that digests that were stored without priorities still match.
        String rank = priority == Limits.PRIORITY_DEFAULT ? "" : " " + priority;
        byte[] how = (delayMillis + " " + ttlSeconds + rank).getBytes(StandardCharsets.UTF_8);
        byte[] content = digests.ofContent(message.array(), how, scheduleFingerprint.getBytes(StandardCharsets.UTF_8));
        OptionalLong windowMillis = windowSeconds.isPresent()
                ? OptionalLong.of(windowSeconds.getAsInt() * MILLIS_PER_SECOND)
                : OptionalLong.empty();
        return Optional.of(new IdempotencyKey(key, windowMillis, new Bytes(content)));
    }
}
