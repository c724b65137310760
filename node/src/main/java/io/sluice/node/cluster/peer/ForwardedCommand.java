package io.sluice.node.cluster.peer;

import io.sluice.node.command.Command;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.RequestId;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/**
 * A command that is forwarded to the leader of its tablet.
 *
 * @param encodedItem command and request id as an encoded ItemRecord, so that they are encoded only once
 * @param deadlineNanos when the caller gives up, as a value of this node's {@link System#nanoTime()}
 * @param waitMillis for long polls: how long to wait for messages; empty for the resource's default
 * @param callerGone for long polls: completes when the caller has gone. The poll then ends at once but still replies,
 *     because it may have received messages that must be returned to their queue
 */
public record ForwardedCommand(
        RequestId requestId,
        Command command,
        Bytes encodedItem,
        long deadlineNanos,
        OptionalLong waitMillis,
        CompletableFuture<Void> callerGone) {
    /** Creates a command whose caller never goes away. */
    public ForwardedCommand(
            RequestId requestId, Command command, Bytes encodedItem, long deadlineNanos, OptionalLong waitMillis) {
        this(requestId, command, encodedItem, deadlineNanos, waitMillis, new CompletableFuture<>());
    }
}
