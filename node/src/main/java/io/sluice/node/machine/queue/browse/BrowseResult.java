package io.sluice.node.machine.queue.browse;

import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.PayloadFilter;
import io.sluice.node.machine.ReadContext;
import io.sluice.node.machine.queue.ledger.MessageStatus;
import io.sluice.node.model.Downtimes;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.queue.browse.BrowseCursor;
import io.sluice.node.model.queue.browse.BrowseEntry;
import io.sluice.node.model.queue.browse.BrowsedState;
import io.sluice.node.state.queue.MessageRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Collects what one scan of a queue finds, and tells when it is enough. */
final class BrowseResult {
    private final QueueQuery.Browse query;
    private final ReadContext context;
    private final Downtimes downtimes;
    private final PayloadFilter filter;
    private final Optional<DeadLetterTally> counts;
    private final List<BrowseEntry> messages = new ArrayList<>();
    private long bytes;
    private long scanned;
    private long failed;
    private boolean enough;

    /** Collects messages, or counts dead letters if a tally is given. */
    BrowseResult(QueueQuery.Browse query, ReadContext context, PayloadFilter filter, Optional<DeadLetterTally> counts) {
        this.query = query;
        this.context = context;
        this.downtimes = context.downtimes();
        this.filter = filter;
        this.counts = counts;
    }

    boolean enough() {
        return enough;
    }

    /** Counts a message that the scan skips. */
    void pass() {
        count();
    }

    /** Filters a message; false when the answer has no room for it, so that the next scan must start with it. */
    boolean see(long sequence, MessageStatus status, MessageRow row) {
        long judgedMillis = query.filter().judgedMillis(context.nowMillis());
        // A message past its own time to live is gone, even if no command has removed it yet.
        if (status.history().isOver(downtimes.runningMillis(context.nowMillis()))
                || !query.filter().wants(Math.max(0, judgedMillis - row.sentMillis()))) {
            count();
            return true;
        }
        if (!isSelected(sequence, status, row)) {
            count();
            return true;
        }
        BrowseEntry one = new BrowseEntry(
                sequence,
                status.state(),
                status.receives(),
                status.firstMillis(),
                status.lastMillis(),
                status.dueMillis(),
                status.state() == BrowsedState.IN_FLIGHT ? status.history().holder() : "",
                row.sentMillis(),
                row.payload(),
                row.origin(),
                downtimes.logMillis(status.history().endMillis()),
                status.history().failed(),
                status.priority(),
                row.first());
        switch (filter.evaluate(one, judgedMillis)) {
            case NOT_MATCHED -> {}
            case FAILED -> failed++;
            case MATCHED -> {
                if (counts.isPresent()) {
                    if (!counts.get().add(identity(sequence, row))) {
                        enough = true;
                        return false;
                    }
                    break;
                }
                if (!messages.isEmpty() && bytes + row.payload().size() > query.bytesMax()) {
                    enough = true;
                    return false;
                }
                bytes += row.payload().size();
                messages.add(one);
            }
        }
        count();
        return true;
    }

    private boolean isSelected(long sequence, MessageStatus status, MessageRow row) {
        return query.filter()
                .selection()
                .map(selection -> selection.takes(identity(sequence, row), row.source(), status.receives()))
                .orElse(true);
    }

    private MessageOrigin identity(long sequence, MessageRow row) {
        return row.origin().orElseGet(() -> MessageOrigin.at(query.queue(), sequence));
    }

    private void count() {
        scanned++;
        enough |= scanned >= query.scannedMax() || messages.size() >= query.messagesMax();
        if (!enough && scanned % Limits.BROWSE_STEP == 0) {
            enough = !context.goesOn().getAsBoolean();
        }
    }

    Reply reply(BrowseCursor next, boolean more) {
        if (counts.isPresent()) {
            return new QueueReply.DeadLetterCounts(
                    counts.get().all(), next, more, scanned, failed, context.nowMillis());
        }
        return new QueueReply.Browsed(messages, next, more, scanned, failed, context.nowMillis());
    }
}
