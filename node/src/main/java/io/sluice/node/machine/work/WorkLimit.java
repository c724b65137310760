package io.sluice.node.machine.work;

import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.model.Limits;

/**
 * The most {@link Work} that an entry should take. It follows from the entry's commands alone, and so depends neither
 * on how much is stored nor on how much time has passed. No rule reads it: tests assert it, and a node reports an entry
 * that exceeds it.
 */
public record WorkLimit(long rows, long rangesDeleted, long bytes) {
    /** Covers the {@link CleanupBudget}, or a change to a stream with {@link Limits#SHARDS_KEPT_MAX} shards. */
    private static final int ROWS_PER_ENTRY = 80_000;

    /** Covers the small limits that a command gets when the budget is spent. */
    private static final int ROWS_PER_COMMAND = 500;

    private static final int ROWS_PER_ITEM = 40;
    private static final int RANGES_PER_ENTRY = 1_000;

    /** Deleting a resource deletes a range in each of its tables. */
    private static final int RANGES_PER_COMMAND = 50;

    private static final long BYTES_PER_ENTRY = 128L << 20;
    private static final int BYTES_PER_COMMAND = 2 << 10;

    public static WorkLimit of(Entry entry) {
        long rows = ROWS_PER_ENTRY;
        for (Entry.Item item : entry.items()) {
            rows += ROWS_PER_COMMAND + (long) ROWS_PER_ITEM * items(item.command());
        }
        long commands = entry.items().size();
        return new WorkLimit(
                rows, RANGES_PER_ENTRY + RANGES_PER_COMMAND * commands, BYTES_PER_ENTRY + BYTES_PER_COMMAND * commands);
    }

    public boolean allows(Work work) {
        return work.rows() <= rows && work.rangesDeleted() <= rangesDeleted && work.bytes() <= bytes;
    }

    /** The messages, receipts or records that a command names or asks for. */
    private static int items(Command command) {
        if (command instanceof QueueCommand.Send send) {
            return send.messages().size();
        } else if (command instanceof QueueCommand.Receive receive) {
            return receive.messagesMax();
        } else if (command instanceof QueueCommand.Delete delete) {
            return delete.receipts().size();
        } else if (command instanceof QueueCommand.DeleteAndSend delete) {
            return delete.deletions().size() + (int) delete.outputs().count();
        } else if (command instanceof QueueCommand.ChangeVisibility change) {
            return change.changes().size();
        } else if (command instanceof QueueCommand.MoveSelected move) {
            return move.sequences().size();
        } else if (command instanceof TabletCommand.Accept accept) {
            return accept.messages().stream()
                    .mapToInt(message -> message instanceof OutboxMessage.CopyPart part
                            ? part.changes().size()
                            : 1)
                    .sum();
        } else if (command instanceof TabletCommand.Settle settle) {
            return settle.count();
        } else if (command instanceof TabletCommand.Deliver deliver) {
            return deliver.batch().copies();
        } else if (command instanceof TopicCommand.Enqueue enqueue) {
            return enqueue.batch().copies();
        } else if (command instanceof TopicCommand.Publish publish) {
            return publish.messages().size();
        } else if (command instanceof TopicCommand.ReportAttempts report) {
            return report.reports().size();
        } else if (command instanceof StreamCommand.Put put) {
            return put.batches().size();
        }
        return 0;
    }
}
