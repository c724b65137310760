package io.sluice.node.raft.api;

import io.sluice.node.command.Command;
import io.sluice.node.command.Reply;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.RequestId;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * A receive that is appended to the log entry which contains the messages it waits for, so that it needs no entry of
 * its own.
 *
 * @param encodedItem the command with its request id as an encoded ItemRecord
 * @param answered called with the reply, or with the {@link ProposeFailure}
 */
public record PiggybackedReceive(
        RequestId requestId,
        Command command,
        Bytes encodedItem,
        BiConsumer<@Nullable Reply, @Nullable Throwable> answered) {}
