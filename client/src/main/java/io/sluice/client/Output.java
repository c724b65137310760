package io.sluice.client;

import io.sluice.client.trace.TraceContext;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A message that is sent in the step which deletes another one. It has no idempotency key, because it is sent once.
 * The constructors throw {@link IllegalArgumentException} for what an output cannot carry.
 */
public sealed interface Output {
    /** An output for a queue, in the trace of this thread. */
    static Output of(String queue, OutgoingMessage message) {
        return new ToQueue(queue, message.traced());
    }

    /** An output for a topic, in the trace of this thread. */
    static Output of(String topic, TopicMessage message) {
        return new ToTopic(topic, message, TraceContext.currentHeader());
    }

    /** Body and attributes in UTF-8, as counted towards the size limits. */
    int sizeBytes();

    /** Empty outside a trace. */
    String traceHeader();

    /** @param queue its name or URL */
    record ToQueue(String queue, OutgoingMessage message) implements Output {
        public ToQueue {
            requireComplete(queue, message.body(), message.groupId(), message.deduplicationId());
            requireNoKey(message.key() == null);
            if (!Set.of(TraceContext.HEADER)
                    .containsAll(message.systemAttributes().keySet())) {
                throw new IllegalArgumentException("the only system attribute of an output is " + TraceContext.HEADER);
            }
            if (Stream.of(message.delay(), message.timeToLive())
                    .filter(Objects::nonNull)
                    .anyMatch(time -> !time.equals(Duration.ofSeconds(time.toSeconds()))
                            || time.abs().toSeconds() > Integer.MAX_VALUE)) {
                throw new IllegalArgumentException("the times of an output are whole seconds that fit an int");
            }
        }

        @Override
        public int sizeBytes() {
            return message.sizeBytes();
        }

        @Override
        public String traceHeader() {
            return message.systemAttributes().get(TraceContext.HEADER) instanceof MessageAttribute.Text text
                    ? text.value()
                    : "";
        }
    }

    /** @param topic its name or ARN */
    record ToTopic(String topic, TopicMessage message, String traceHeader) implements Output {
        public ToTopic {
            requireComplete(
                    topic,
                    message.body(),
                    message.subject(),
                    message.groupId(),
                    message.deduplicationId(),
                    traceHeader);
            requireNoKey(message.key() == null);
        }

        @Override
        public int sizeBytes() {
            return OutgoingMessage.sizeBytes(message.body(), message.attributes());
        }
    }

    /** Fails now, and not when the request is built, where it would take the outputs of other messages with it. */
    private static void requireComplete(String... texts) {
        if (Stream.of(texts).anyMatch(Objects::isNull)) {
            throw new IllegalArgumentException("the target and the texts of an output must not be null");
        }
    }

    private static void requireNoKey(boolean hasNone) {
        if (!hasNone) {
            throw new IllegalArgumentException("an output needs no idempotency key, because it is sent once");
        }
    }
}
