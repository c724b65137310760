package io.sluice.node.edge.output;

import io.sluice.api.v1.DeleteAndSendEntry;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.queue.message.Receipts;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.model.Output;
import io.sluice.node.model.queue.Deletion;
import io.sluice.node.model.queue.Receipt;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The entries of one request that deletes messages and sends outputs, and what became of each. */
public final class OutputBatch {
    private static final ApiError TOO_LATE = new ApiError(
            ErrorShape.MESSAGE_NOT_INFLIGHT,
            "Nothing was sent: the message was deleted or moved before, or its lease has ended.");

    /** An error can repeat the caller's text, and goes into the log. */
    private static final int ERROR_CHARS_MAX = 300;

    private final LocatedResource queue;
    private final List<DeleteAndSendEntry> entries;
    private final List<Validated<Receipt>> receipts;

    /** @param ended its receipt, if that no longer holds the message */
    public record Outcome(DeleteAndSendEntry entry, Optional<ApiError> error, Optional<Receipt> ended) {}

    public OutputBatch(LocatedResource queue, List<DeleteAndSendEntry> entries, Receipts handles) {
        this.queue = queue;
        this.entries = entries;
        this.receipts = entries.stream()
                .map(entry -> handles.open(queue.id(), entry.getReceiptHandle()))
                .toList();
    }

    public LocatedResource queue() {
        return queue;
    }

    List<DeleteAndSendEntry> entries() {
        return entries;
    }

    /** An entry as the log has it, given the result of checking its outputs. */
    Deletion deletion(int index, Validated<List<Output>> outputs) {
        return receipts.get(index)
                .then(receipt -> outputs.then(checked -> Validated.good(Deletion.of(receipt, checked))))
                .match(
                        deletion -> deletion,
                        error -> Deletion.refused(error.shape().name() + " " + shortened(error.text())));
    }

    private static String shortened(String text) {
        return text.codePointCount(0, text.length()) <= ERROR_CHARS_MAX
                ? text
                : text.substring(0, text.offsetByCodePoints(0, ERROR_CHARS_MAX)) + "...";
    }

    /** One outcome for each entry. A rejection of the whole command is that of each. */
    public List<Outcome> outcomes(Reply reply) {
        return IntStream.range(0, entries.size())
                .mapToObj(index -> (reply instanceof QueueReply.Settled settled
                                        ? settled.receipts().get(index)
                                        : reply)
                                instanceof Reply.Rejected rejected
                        ? failed(index, error(rejected))
                        : new Outcome(entries.get(index), Optional.empty(), receipt(index)))
                .toList();
    }

    /** The outcomes if the command has no reply. */
    public List<Outcome> failed(ApiError error) {
        return IntStream.range(0, entries.size())
                .mapToObj(index -> failed(index, error))
                .toList();
    }

    private Outcome failed(int index, ApiError error) {
        return new Outcome(
                entries.get(index), Optional.of(error), receipt(index).filter(any -> error.equals(TOO_LATE)));
    }

    private Optional<Receipt> receipt(int index) {
        return receipts.get(index).match(Optional::of, invalid -> Optional.empty());
    }

    private ApiError error(Reply.Rejected rejected) {
        String detail = rejected.detail();
        return switch (rejected.code()) {
            case MESSAGE_GONE, LEASE_LOST, RECEIPT_EXPIRED -> TOO_LATE;
            case OUTPUT_REFUSED ->
                new ApiError(
                        ErrorShape.valueOf(detail.substring(0, detail.indexOf(' '))),
                        detail.substring(detail.indexOf(' ') + 1));
            case OUTBOX_FULL ->
                new ApiError(
                        ErrorShape.REQUEST_THROTTLED,
                        "Request is throttled: too many messages are on their way to the tablet of " + detail + ".");
            default -> QueueErrors.rejected(rejected, queue.name());
        };
    }
}
