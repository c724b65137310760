package io.sluice.client;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A received message, hidden from other consumers until its visibility timeout ends.
 *
 * @param messageId unique id, the same at every receive
 * @param firstMessageId the id before its first move or redrive, so the same for its whole life; {@code messageId} if
 *     it was never moved
 * @param receipt handle of this receive, needed to delete the message or to change its visibility timeout
 * @param body the body as sent
 * @param md5OfBody lower-case hex MD5 of the body in UTF-8
 * @param systemAttributes the requested system attributes by AWS name
 * @param attributes the requested user attributes
 * @param md5OfAttributes MD5 of the returned user attributes; empty when there are none
 * @param fencingNumber in a session, a number that increases with each receive of this message; otherwise 0. A store
 *     that rejects writes with a smaller number than it has seen for the message is safe from consumers that have lost
 *     their lease
 * @param deadLetter how the message became a dead letter; null when it is not one
 */
public record ReceivedMessage(
        String messageId,
        String firstMessageId,
        String receipt,
        String body,
        String md5OfBody,
        Map<String, String> systemAttributes,
        Map<String, MessageAttribute> attributes,
        String md5OfAttributes,
        long fencingNumber,
        @Nullable DeadLetterStory deadLetter) {

    public ReceivedMessage {
        systemAttributes = Map.copyOf(systemAttributes);
        attributes = Map.copyOf(attributes);
    }
}
