package io.sluice.node.command;

/**
 * What a message was before a redrive sent it to its queue as a new message. Used to undo the redrive.
 *
 * @param by the redrive
 * @param snapshot the dead letter without its payload, which the message in the queue still has
 */
public record RedriveSource(RedriveId by, MessageSnapshot snapshot) {}
