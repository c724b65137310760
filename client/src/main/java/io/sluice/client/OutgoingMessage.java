package io.sluice.client;

import io.sluice.client.trace.TraceContext;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A message to send.
 *
 * @param body 1 byte to the queue's MaximumMessageSize; only characters allowed in XML 1.0
 * @param delay 0 to 15 minutes in whole seconds; null for the queue's DelaySeconds
 * @param attributes at most 10
 * @param systemAttributes only {@code AWSTraceHeader}
 * @param groupId message group, required for a FIFO queue; the tenant on a standard queue; empty for none
 * @param deduplicationId for FIFO queues, which store one message per id within five minutes; empty to let a queue with
 *     content-based deduplication derive it from the body
 * @param key idempotency key; null for none
 * @param timeToLive how long the message is kept after it is sent, in whole seconds; null for the queue's retention
 *     period
 * @param priority 0 to 9, highest first; null for the default, 4. Other values require a standard queue whose attribute
 *     {@code MessagePriorities} is {@code true}
 */
public record OutgoingMessage(
        String body,
        @Nullable Duration delay,
        Map<String, MessageAttribute> attributes,
        Map<String, MessageAttribute> systemAttributes,
        String groupId,
        String deduplicationId,
        @Nullable SendKey key,
        @Nullable Duration timeToLive,
        @Nullable Integer priority) {

    public OutgoingMessage {
        attributes = Map.copyOf(attributes);
        systemAttributes = Map.copyOf(systemAttributes);
    }

    /** Creates a message with only a body. */
    public static OutgoingMessage of(String body) {
        return new OutgoingMessage(body, null, Map.of(), Map.of(), "", "", null, null, null);
    }

    /** Returns a copy with this delay. */
    public OutgoingMessage withDelay(Duration newDelay) {
        return new OutgoingMessage(
                body, newDelay, attributes, systemAttributes, groupId, deduplicationId, key, timeToLive, priority);
    }

    /** Returns a copy with this attribute added. */
    public OutgoingMessage withAttribute(String name, MessageAttribute attribute) {
        Map<String, MessageAttribute> more = new TreeMap<>(attributes);
        more.put(name, attribute);
        return new OutgoingMessage(
                body, delay, more, systemAttributes, groupId, deduplicationId, key, timeToLive, priority);
    }

    /** Returns a copy in this message group. */
    public OutgoingMessage withGroup(String newGroupId) {
        return new OutgoingMessage(
                body, delay, attributes, systemAttributes, newGroupId, deduplicationId, key, timeToLive, priority);
    }

    /** Returns a copy with this deduplication id. */
    public OutgoingMessage withDeduplicationId(String newDeduplicationId) {
        return new OutgoingMessage(
                body, delay, attributes, systemAttributes, groupId, newDeduplicationId, key, timeToLive, priority);
    }

    /** Returns a copy with this idempotency key, remembered for the queue's default window. */
    public OutgoingMessage withKey(String newKey) {
        return withKey(new SendKey(newKey, null));
    }

    /** Returns a copy with this idempotency key. */
    public OutgoingMessage withKey(SendKey newKey) {
        return new OutgoingMessage(
                body, delay, attributes, systemAttributes, groupId, deduplicationId, newKey, timeToLive, priority);
    }

    /** Returns a copy with this time to live. */
    public OutgoingMessage withTimeToLive(Duration newTimeToLive) {
        return new OutgoingMessage(
                body, delay, attributes, systemAttributes, groupId, deduplicationId, key, newTimeToLive, priority);
    }

    /** Returns a copy with this priority, 0 to 9. */
    public OutgoingMessage withPriority(int newPriority) {
        return new OutgoingMessage(
                body, delay, attributes, systemAttributes, groupId, deduplicationId, key, timeToLive, newPriority);
    }

    /** Returns a copy with the trace context of this thread, unless it has a trace header. */
    OutgoingMessage traced() {
        String header = systemAttributes.isEmpty() ? TraceContext.currentHeader() : "";
        if (header.isEmpty()) {
            return this;
        }
        Map<String, MessageAttribute> trace = Map.of(TraceContext.HEADER, MessageAttribute.text(header));
        return new OutgoingMessage(body, delay, attributes, trace, groupId, deduplicationId, key, timeToLive, priority);
    }

    /** Size in bytes as counted towards the size limits: body and attributes in UTF-8. */
    public int sizeBytes() {
        return sizeBytes(body, attributes);
    }

    static int sizeBytes(String body, Map<String, MessageAttribute> attributes) {
        int bytes = body.getBytes(StandardCharsets.UTF_8).length;
        for (Map.Entry<String, MessageAttribute> attribute : attributes.entrySet()) {
            bytes += attribute.getKey().getBytes(StandardCharsets.UTF_8).length
                    + attribute.getValue().sizeBytes();
        }
        return bytes;
    }
}
