package io.sluice.node.machine.queue.ledger;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.model.Limits;
import io.sluice.node.model.QueueAttribute;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.queue.RetryPolicy;
import io.sluice.node.state.queue.QueueSettingsRow;
import java.util.Optional;
import java.util.OptionalLong;

/** Settings of a queue as numbers, with the defaults of AWS. */
public record QueueSettings(QueueSettingsRow row) {
    public long delayMillis() {
        return millis(QueueAttribute.DELAY_SECONDS);
    }

    public long visibilityMillis() {
        return millis(QueueAttribute.VISIBILITY_TIMEOUT);
    }

    public long retentionMillis() {
        return millis(QueueAttribute.MESSAGE_RETENTION_PERIOD);
    }

    public long waitMillis() {
        return millis(QueueAttribute.RECEIVE_MESSAGE_WAIT_TIME_SECONDS);
    }

    public long sizeBytesMax() {
        return number(QueueAttribute.MAXIMUM_MESSAGE_SIZE);
    }

    public boolean isFifo() {
        return QueueAttribute.FIFO_QUEUE.isTrueIn(row.attributes());
    }

    public boolean deduplicatesByContent() {
        return QueueAttribute.CONTENT_BASED_DEDUPLICATION.isTrueIn(row.attributes());
    }

    public boolean deduplicatesByGroup() {
        return FifoAttributes.deduplicateByGroup(row.attributes());
    }

    /** AWS has a fixed limit instead of this attribute. */
    public long inFlightMax() {
        return number(QueueAttribute.IN_FLIGHT_LIMIT);
    }

    /** How long traces are kept; 0 if the queue keeps none. Not an attribute of AWS. */
    long traceMillis() {
        return millis(QueueAttribute.TRACE_RETENTION_PERIOD);
    }

    /** How long an idempotency key is remembered that names no window of its own. Not an attribute of AWS. */
    long keyWindowMillis() {
        return millis(QueueAttribute.IDEMPOTENCY_WINDOW);
    }

    /** Whether messages past their own time to live go to the dead letters. Not an attribute of AWS. */
    public boolean deadLettersExpired() {
        return QueueAttribute.DEAD_LETTER_EXPIRED.isTrueIn(row.attributes());
    }
    /** Whether messages may have this priority: always the default, others if the queue allows priorities. */
    public boolean knows(int priority) {
        return priority == Limits.PRIORITY_DEFAULT
                || QueueAttribute.MESSAGE_PRIORITIES.isTrueIn(row.attributes())
                || (!isFifo() && QueueAttribute.EXTENSIONS.isTrueIn(row.attributes()));
    }

    /** Why these settings do not allow a message; empty if they do. */
    public Optional<Reply> refusal(Outgoing message) {
        if (message.sizeBytes() > sizeBytesMax()) {
            return Optional.of(new Reply.Rejected(RejectionCode.MESSAGE_TOO_LONG, Long.toString(sizeBytesMax())));
        }
        return knows(message.priority())
                ? lifetimeProblem(message.ttlMillis())
                : Optional.of(new Reply.Rejected(RejectionCode.NO_PRIORITIES, ""));
    }

    /** The rejection of a time to live that is longer than the queue's retention. */
    public Optional<Reply> lifetimeProblem(OptionalLong ttlMillis) {
        return ttlMillis.isPresent() && ttlMillis.getAsLong() > retentionMillis()
                ? Optional.of(
                        new Reply.Rejected(RejectionCode.LIFETIME_TOO_LONG, Long.toString(retentionMillis() / 1000)))
                : Optional.empty();
    }

    public boolean lacksDeduplicationId(Outgoing message) {
        return isFifo() && (message.deduplicationId().isEmpty() || (message.byContent() && !deduplicatesByContent()));
    }

    public Optional<RetryPolicy> retryPolicy() {
        return Optional.ofNullable(row.attributes().get(QueueAttribute.RETRY_POLICY.awsName()))
                .flatMap(RetryPolicy::of);
    }

    private long millis(QueueAttribute seconds) {
        return number(seconds) * 1000;
    }

    private long number(QueueAttribute attribute) {
        return attribute.numberIn(row.attributes());
    }
}
