package io.sluice.node.command;

import io.sluice.node.model.Format;
import io.sluice.node.model.ResourceId;
import java.util.Optional;
import java.util.function.ObjIntConsumer;

/**
 * Everything that a tablet's log can contain. The log carries commands, not their results: every replica applies the
 * same command to the same state at the same log time and gets the same rows (ADR 0004).
 */
public sealed interface Command
        permits CatalogCommand,
                QueueCommand,
                ScheduleCommand,
                TabletCommand,
                TopicCommand,
                ConsumerCommand,
                ItemCommand,
                StreamCommand {

    /** About the heap that the rows of one message take, without its payload. */
    long MESSAGE_ROW_BYTES = 512;

    /** About the most heap that clearing all tables of a resource takes: a store deletes small ranges row by row. */
    long CLEARING_BYTES = 1 << 20;

    /**
     * Lowest format of a tablet that takes this command. Override it only in a command that needs a format above {@link
     * Format#LOWEST_SERVED}, for itself or for one of its fields.
     */
    default int formatMin() {
        return Format.LOWEST_SERVED;
    }

    /** The one resource that it is for, if that may have relocated. The command then follows it. */
    default Optional<ResourceId> addressee() {
        return Optional.empty();
    }

    /** The resource that a long poll waits for; empty for commands that never wait. */
    default Optional<ResourceId> polledResource() {
        return Optional.empty();
    }

    /**
     * True for a long poll that may repeat an earlier one and then gets the same messages, whatever is visible now. It
     * is applied at once and waits only if it got nothing.
     */
    default boolean mayRepeatPoll() {
        return false;
    }

    /** How many messages a long poll asks for; 0 for all other commands. */
    default int messagesWanted() {
        return 0;
    }

    /** The command that reverts this one if the given reply reached nobody; empty if there is nothing to revert. */
    default Optional<Command> undo(Reply reply, boolean unseen) {
        return Optional.empty();
    }

    /** Reports each resource that the command adds messages to, and how many of them may be visible at once. */
    default void addedMessages(ObjIntConsumer<ResourceId> consumer) {}

    /**
     * True for commands that add messages or other rows that stay until somebody removes them. They are rejected when
     * the disk is nearly full, and earlier than others when too many commands are waiting.
     */
    default boolean addsData() {
        return false;
    }

    /** The most heap that the rows take which the command reads and writes, where its own size does not tell that. */
    default long rowBytesMax() {
        return MESSAGE_ROW_BYTES * messagesWanted();
    }

    /** True if the command may be rejected with {@link RejectionCode#SPARE_TABLETS_NEEDED}. */
    default boolean takesSpareTablets() {
        return false;
    }
}
