package io.sluice.node.machine.part;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.RequestId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.tablet.ExecutedRequestsRow;
import io.sluice.node.state.tablet.RepliesRow;
import io.sluice.node.state.tablet.TabletTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Answers a retry with the first answer (ADR 0012). The replies of one log entry are one row. Which entry answered
 * which request is kept in memory and loaded from the rows when the tablet opens. Entries leave the window as a whole,
 * so its content depends on the log alone.
 */
public final class ReplyWindow {
    /** After a pause the whole window is too old at once, and goes as a range. */
    private static final int SINGLE_DELETES_MAX = 1_000;

    private final RequestRing ring = new RequestRing();
    private final ExecutedRequests executed = new ExecutedRequests(TabletTables.EXECUTED_REQUESTS);

    /** Requests that other tablets have executed, before a queue relocated from there. */
    private final ExecutedRequests inherited = new ExecutedRequests(TabletTables.INHERITED_REQUESTS);

    private final List<RepliesRow.Kept> current = new ArrayList<>();
    private long currentIndex = -1;
    private long currentMillis;

    /** Loads the window from the rows. */
    public void open(View view) {
        ring.clear();
        executed.open(view);
        inherited.open(view);
        current.clear();
        view.scan(TabletTables.REPLIES, new Keys.OfNumber(0), new Keys.OfNumber(-1L), (key, row) -> {
            row.replies().forEach(kept -> ring.add(kept.requestId(), key.value(), row.millis()));
            return true;
        });
    }

    public void begin(long index, long millis) {
        current.clear();
        currentIndex = index;
        currentMillis = millis;
    }

    /** Whether a request is known to have been executed. */
    public boolean knows(RequestId requestId) {
        return ring.find(requestId) >= 0 || wasExecuted(requestId);
    }

    private boolean wasExecuted(RequestId requestId) {
        return executed.contains(requestId, currentMillis) || inherited.contains(requestId, currentMillis);
    }

    /** Why a request without a kept reply must not run. */
    public Optional<Reply> refusal(RequestId requestId) {
        if (wasExecuted(requestId)) {
            return Optional.of(new Reply.Rejected(RejectionCode.REQUEST_ID_EXPIRED));
        }
        return executed.isFull() ? Optional.of(new Reply.Rejected(RejectionCode.REQUEST_IDS_FULL)) : Optional.empty();
    }

    /** The first answer to a request, if the window still has it; a rejection if that had other content. */
    public Optional<Reply> find(View view, RequestId requestId) {
        long index = ring.find(requestId);
        if (index < 0) {
            return Optional.empty();
        }
        List<RepliesRow.Kept> replies = index == currentIndex
                ? current
                : view.get(TabletTables.REPLIES, new Keys.OfNumber(index))
                        .map(RepliesRow::replies)
                        .orElseThrow(() -> new IllegalStateException("replies of entry " + index + " are gone"));
        return replies.stream()
                .filter(kept -> kept.requestId().compareTo(requestId) == 0)
                .map(kept -> kept.requestId().hasOtherContentThan(requestId)
                        ? new Reply.Rejected(RejectionCode.REQUEST_ID_REUSED)
                        : kept.reply())
                .findFirst();
    }

    /** Keeps the answer to a request of the current entry. */
    public void keep(RepliesRow.Kept kept) {
        ring.add(kept.requestId(), currentIndex, currentMillis);
        current.add(kept);
    }

    public boolean canInherit() {
        return !inherited.isFull();
    }

    /** Keeps an answer of another tablet, as if the current entry had given it. A queue that returns brings its own. */
    public void inherit(RepliesRow.Kept kept) {
        if (ring.find(kept.requestId()) < 0) {
            keep(kept);
        }
    }

    /** Remembers requests of another tablet for as long as that one would. */
    public void inherit(Tx tx, ExecutedRequestsRow row) {
        List<Long> unknown = row.hashes().stream()
                .filter(hash -> !executed.hasHash(hash) && !inherited.hasHash(hash))
                .toList();
        if (!unknown.isEmpty()) {
            inherited.append(tx, new ExecutedRequestsRow(row.millis(), unknown));
        }
    }

    /** Ends the entry: stores its replies, and removes entries that are too old or too many. */
    public void end(Tx tx, int format) {
        if (!current.isEmpty()) {
            tx.insert(TabletTables.REPLIES, new Keys.OfNumber(currentIndex), new RepliesRow(currentMillis, current));
            current.clear();
        }
        long first = ring.size() == 0 ? 0 : ring.oldestIndex();
        long last = first;
        int removed = 0;
        while (ring.size() > 0
                && ring.oldestIndex() != currentIndex
                && (ring.size() > Limits.REPLIES_KEPT_MAX
                        || ring.oldestMillis() < currentMillis - Limits.REPLY_KEPT_MILLIS)) {
            last = ring.oldestIndex();
            if (++removed <= SINGLE_DELETES_MAX) {
                tx.delete(TabletTables.REPLIES, new Keys.OfNumber(last));
            }
            long millis = ring.oldestMillis();
            ring.removeOldestEntry(id -> {
                if (format >= Format.REMEMBERED_REQUEST_IDS) {
                    executed.add(id, millis, currentMillis);
                }
            });
        }
        if (removed > SINGLE_DELETES_MAX) {
            tx.deleteRange(TabletTables.REPLIES, new Keys.OfNumber(first), new Keys.OfNumber(last + 1));
        }
        executed.end(tx, currentIndex, currentMillis);
        inherited.end(tx, currentIndex, currentMillis);
        currentIndex = -1;
    }
}
