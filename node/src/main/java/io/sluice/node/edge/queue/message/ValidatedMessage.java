package io.sluice.node.edge.queue.message;

import io.sluice.node.model.queue.Outgoing;
import java.util.OptionalLong;

/**
 * A validated and encoded message, with the digests that are returned to its sender.
 *
 * @param bodyMd5 lower-case hex
 * @param attributesMd5 lower-case hex; empty if no attributes were sent
 * @param systemMd5 lower-case hex; empty if no system attributes were sent
 * @param dueMillis when a schedule must send it; empty if it goes into the queue now
 */
public record ValidatedMessage(
        Outgoing outgoing, String bodyMd5, String attributesMd5, String systemMd5, OptionalLong dueMillis) {}
