package io.sluice.client.cli.saved;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.CharMatcher;
import io.sluice.api.v1.MessageAttributeValue;
import io.sluice.api.v1.SendMessageBatchRequestEntry;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Makes the entries that copy saved messages into one queue. It refuses what the queue cannot hold, before the rest of
 * a batch is stored. A node would take a copy without its priority.
 *
 * @param dropped what the user has chosen to leave out
 */
record ImportTarget(String name, boolean fifo, boolean hasPriorities, long sizeBytesMax, Set<Part> dropped) {
    /** The longest that a queue allows, whatever its own IdempotencyWindow. */
    static final Duration KEY_WINDOW = Duration.ofDays(7);

    private static final long DELAY_SECONDS_MAX = 900;

    /** Longer than any retention, to which a queue shortens it. */
    private static final long LIFETIME_MILLIS_MAX = Duration.ofDays(365).toMillis();

    private static final Pattern ID = Pattern.compile("[!-~]{0,128}");

    /** What XML 1.0 does not allow. */
    private static final CharMatcher ILLEGAL = CharMatcher.inRange('\0', '\u001f')
            .and(CharMatcher.noneOf("\t\n\r"))
            .or(CharMatcher.inRange('\ufffe', '\uffff'))
            .precomputed();

    /** A part of a message that not every queue can hold. */
    enum Part {
        PRIORITY,
        GROUP,
        DEDUPLICATION_ID,
        DELAY,
        LIFETIME;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    static ImportTarget of(String name, Map<String, String> attributes, Set<Part> dropped) {
        boolean fifo = name.endsWith(".fifo");
        return new ImportTarget(
                name,
                fifo,
                !fifo
                        && Stream.of("MessagePriorities", "Extensions")
                                .map(attributes::get)
                                .anyMatch("true"::equals),
                Long.parseLong(attributes.getOrDefault("MaximumMessageSize", "1048576")),
                dropped);
    }

    boolean hasExpired(SavedMessage message, long nowMillis) {
        return kept(Part.LIFETIME, message.expiresMillis())
                .filter(end -> end <= nowMillis)
                .isPresent();
    }

    /**
     * A copy is recognized by its key alone: a FIFO queue stores its deduplication id, but drops no copy for it.
     *
     * @throws IllegalArgumentException if the queue cannot hold the message
     */
    SendMessageBatchRequestEntry.Builder entry(SavedMessage message, String key, long nowMillis) {
        checkBody(message);
        SendMessageBatchRequestEntry.Builder entry = SendMessageBatchRequestEntry.newBuilder()
                .setMessageBody(message.body())
                .putAllMessageAttributes(message.attributes())
                .setMessageGroupId(group(message))
                .setMessageDeduplicationId(deduplicationId(message, key))
                .setIdempotencyKey(key)
                .setIdempotencyWindowSeconds((int) KEY_WINDOW.toSeconds())
                .putMessageSystemAttributes("sluice.copyKey", text(key));
        if (!message.traceHeader().isEmpty()) {
            entry.putMessageSystemAttributes(SavedMessage.TRACE_HEADER, text(message.traceHeader()));
        }
        kept(Part.DELAY, message.dueMillis())
                .filter(due -> due > nowMillis)
                .ifPresent(due -> entry.setDelaySeconds(delaySeconds(due - nowMillis)));
        // These two also overrule the message attributes, which a queue with extensions would obey once more.
        int priority = priority(message);
        if (priority != SavedMessage.PRIORITY_DEFAULT || message.attributes().containsKey(SavedMessage.PRIORITY)) {
            entry.putMessageSystemAttributes(SavedMessage.PRIORITY, text(Integer.toString(priority)));
        }
        long millisToLive = kept(Part.LIFETIME, message.expiresMillis())
                .map(end -> Math.min(end - nowMillis, LIFETIME_MILLIS_MAX))
                .orElse(0L);
        if (millisToLive > 0 || message.attributes().containsKey(SavedMessage.TIME_TO_LIVE)) {
            entry.putMessageSystemAttributes(SavedMessage.MILLIS_TO_LIVE, text(Long.toString(millisToLive)));
        }
        return entry;
    }

    private void checkBody(SavedMessage message) {
        checkArgument(!message.body().isEmpty(), "the message has no body");
        long bytes = message.sizeBytes();
        checkArgument(
                bytes <= sizeBytesMax,
                "the message has %s bytes, and the MaximumMessageSize of %s is %s",
                bytes,
                name,
                sizeBytesMax);
        int illegal = ILLEGAL.indexIn(message.body());
        if (illegal >= 0) {
            throw new IllegalArgumentException("the body has the character U+%04X, which a message cannot have"
                    .formatted((int) message.body().charAt(illegal)));
        }
    }

    private String group(SavedMessage message) {
        String group = dropped.contains(Part.GROUP) ? "" : message.group();
        checkArgument(!fifo || !group.isEmpty(), "the message has no group, which the FIFO queue %s needs", name);
        requireHeld(
                ID.matcher(group).matches(),
                Part.GROUP,
                "a message group has up to 128 ASCII letters, digits and punctuation marks");
        return group;
    }

    private String deduplicationId(SavedMessage message, String key) {
        String id = dropped.contains(Part.DEDUPLICATION_ID) ? "" : message.deduplicationId();
        requireHeld(
                fifo || id.isEmpty(),
                Part.DEDUPLICATION_ID,
                "the message has a deduplication id, and only a FIFO queue keeps that and the order of message groups");
        return fifo && id.isEmpty() ? key : id;
    }

    private int priority(SavedMessage message) {
        int priority = dropped.contains(Part.PRIORITY) ? SavedMessage.PRIORITY_DEFAULT : message.priority();
        requireHeld(
                hasPriorities || priority == SavedMessage.PRIORITY_DEFAULT,
                Part.PRIORITY,
                "the message has a priority, which needs a standard queue with MessagePriorities=true");
        return priority;
    }

    private int delaySeconds(long millis) {
        long seconds = Math.ceilDiv(millis, 1000);
        requireHeld(!fifo, Part.DELAY, "the message has a delay, which a message of a FIFO queue cannot have");
        requireHeld(seconds <= DELAY_SECONDS_MAX, Part.DELAY, "the message is due in more than 15 minutes");
        return (int) seconds;
    }

    private Optional<Long> kept(Part part, Optional<Long> millis) {
        return millis.filter(_ -> !dropped.contains(part));
    }

    private static void requireHeld(boolean held, Part part, String why) {
        checkArgument(held, "%s; to import without it, add --drop %s", why, part);
    }

    private static MessageAttributeValue text(String value) {
        return MessageAttributeValue.newBuilder()
                .setDataType("String")
                .setStringValue(value)
                .build();
    }
}
