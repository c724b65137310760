package io.sluice.node.model.queue;

import io.sluice.codegen.Proto;

/**
 * What a message was before a redrive sent it to its queue as a new message. Used to undo the redrive.
 *
 * @param by the redrive
 * @param snapshot the dead letter without its payload, which the message in the queue still has
 */
public record RedriveSource(
        @Proto(inline = true) RedriveId by, @Proto("letter") MessageSnapshot snapshot) {}
