package io.sluice.node.edge.queue.message;

import io.sluice.api.v1.BatchResultErrorEntry;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.resource.BatchRules;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueCommand.VisibilityChange;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.model.queue.Receipt;
import io.sluice.node.model.queue.VisibilityPurpose;
import java.util.ArrayList;
import java.util.List;

/**
 * A batch of receipt handles to delete or to change the visibility of, with the outcome of each. Not thread-safe; used
 * by one call.
 */
public final class SettleBatch {
    private static final long MILLIS_PER_SECOND = 1000;
    private static final ApiError GONE_IN_A_BATCH = new ApiError(
            ErrorShape.RECEIPT_HANDLE_IS_INVALID,
            "Message does not exist or is not available for visibility timeout change");

    private final LocatedResource queue;
    private final Receipts receipts;
    private final List<Entry> sent = new ArrayList<>();
    private final List<String> succeeded = new ArrayList<>();
    private final List<Failed> failed = new ArrayList<>();

    public SettleBatch(LocatedResource queue, Receipts receipts) {
        this.queue = queue;
        this.receipts = receipts;
    }

    /** A valid entry. {@code seconds} is the new visibility timeout, and 0 for a deletion. */
    private record Entry(String id, String handle, Receipt receipt, int seconds) {}

    /** An entry that is invalid or was rejected. */
    private record Failed(String id, ApiError error, boolean gone) {}

    /** Adds a message to delete. */
    public void add(String id, String handle) {
        add(id, handle, 0);
    }

    /** Adds a message with its new visibility timeout, counted from now. */
    public void add(String id, String handle, int seconds) {
        Validated<Receipt> result = receipts.open(queue.id(), handle);
        if (result instanceof Validated.Good<Receipt> good) {
            sent.add(new Entry(id, handle, good.value(), seconds));
        } else if (result instanceof Validated.Bad<Receipt> bad) {
            fail(id, bad.error());
        }
    }

    /** Adds an entry that has already failed. */
    void fail(String id, ApiError error) {
        failed.add(new Failed(id, error, false));
    }

    /** Whether there are no valid entries to send. */
    public boolean isEmpty() {
        return sent.isEmpty();
    }

    /** The receipts of all valid entries. */
    public List<Receipt> receipts() {
        List<Receipt> all = new ArrayList<>(sent.size());
        for (Entry entry : sent) {
            all.add(entry.receipt());
        }
        return all;
    }

    /** The command that deletes the messages; if {@code strict}, only those that are still leased by these receipts. */
    public QueueCommand deletion(boolean strict) {
        return new QueueCommand.Delete(queue.id(), receipts(), strict);
    }

    /**
     * The command that changes their visibility; if {@code strict}, only for those that are still leased by these
     * receipts.
     */
    public QueueCommand hiding(boolean strict, String reason, VisibilityPurpose purpose) {
        List<VisibilityChange> changes = new ArrayList<>(sent.size());
        for (Entry entry : sent) {
            changes.add(new VisibilityChange(entry.receipt(), entry.seconds() * MILLIS_PER_SECOND));
        }
        return new QueueCommand.ChangeVisibility(queue.id(), changes, strict, reason, false, purpose);
    }

    /** Records the outcome of a deletion. Deleting a message that no longer exists is a success. */
    public SettleBatch deleted(Reply reply) {
        return settled(reply, true);
    }

    /** Records the outcome of a visibility change. */
    public SettleBatch hidden(Reply reply) {
        return settled(reply, false);
    }

    /** In ChangeMessageVisibilityBatch, AWS has another code for a message that is gone than in the single call. */
    SettleBatch withCodesOfBatches() {
        failed.replaceAll(entry -> entry.gone() ? new Failed(entry.id(), GONE_IN_A_BATCH, true) : entry);
        return this;
    }

    private SettleBatch settled(Reply reply, boolean goneIsDone) {
        QueueReply.Settled settled = QueueRouting.expect(QueueReply.Settled.class, reply, queue.name());
        for (int i = 0; i < sent.size(); i++) {
            Entry entry = sent.get(i);
            if (settled.receipts().get(i) instanceof Reply.Rejected rejected
                    && !(goneIsDone && rejected.code() == RejectionCode.MESSAGE_GONE)) {
                failed.add(
                        new Failed(entry.id(), error(entry, rejected), rejected.code() == RejectionCode.MESSAGE_GONE));
            } else {
                succeeded.add(entry.id());
            }
        }
        return this;
    }

    /**
     * Records the same error for all entries that were sent, because the command failed as a whole or its outcome is
     * unknown.
     */
    public SettleBatch failed(ApiError error) {
        for (Entry entry : sent) {
            fail(entry.id(), error);
        }
        return this;
    }

    private ApiError error(Entry entry, Reply.Rejected rejected) {
        return switch (rejected.code()) {
            case MESSAGE_GONE -> QueueErrors.messageGone(entry.handle());
            case LEASE_LOST -> QueueErrors.leaseLost(entry.handle());
            case RECEIPT_EXPIRED -> QueueErrors.receiptExpired(entry.handle());
            case HIDDEN_TOO_LONG -> QueueErrors.hiddenTooLong(entry.seconds());
            default -> QueueErrors.rejected(rejected, queue.name());
        };
    }

    public List<String> succeeded() {
        return succeeded;
    }

    public List<BatchResultErrorEntry> failed() {
        List<BatchResultErrorEntry> told = new ArrayList<>(failed.size());
        for (Failed entry : failed) {
            told.add(BatchRules.failed(entry.id(), entry.error()));
        }
        return told;
    }

    /** Throws the first error, for calls with a single entry. */
    void check() {
        if (!failed.isEmpty()) {
            throw new ApiFailure(failed.get(0).error());
        }
    }
}
