package io.sluice.node.machine.queue.ledger;

import io.sluice.node.model.Limits;
import io.sluice.node.model.QueueAttribute;
import io.sluice.node.model.queue.MessageHistory;
import io.sluice.node.model.queue.RetryPolicy;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.queue.QueueTables;
import io.sluice.node.state.queue.RedriveRow;
import java.util.Optional;

/** What follows a failed receive: a wait by the queue's retry policy, or the dead-letter queue. */
public final class Retries {
    private static final String REDRIVE_POLICY = QueueAttribute.REDRIVE_POLICY.awsName();

    private Retries() {}

    /** Where the queue's dead letters can go now. */
    public static Optional<RedriveRow> redrive(QueueLedger ledger, View view) {
        // Most queues have no policy; this saves them reading the row.
        return ledger.settings().row().attributes().containsKey(REDRIVE_POLICY)
                ? view.get(QueueTables.REDRIVES, new Keys.OfResource(ledger.queue()))
                        .filter(row ->
                                !row.rests(ledger.nowMillis()) && !row.target().equals(ledger.queue()))
                : Optional.empty();
    }

    /** Whether the policy applies when a lease runs out. It does not if the end of that lease was the retry's time. */
    public static boolean followsTimeout(MessageHistory history, long receives) {
        return !history.handlerTimeout() && !history.hasFailed(receives);
    }

    /**
     * How long a failed message waits; 0 without a policy, and if it is about to become a dead letter.
     *
     * @param history with that failure
     */
    public static long waitMillis(long sequence, long receives, MessageHistory history, QueueLedger ledger, View view) {
        Optional<RetryPolicy> policy = ledger.settings().retryPolicy();
        if (policy.isEmpty() || history.rejected()) {
            return 0;
        }
        // The receive count of a dead letter includes other queues. Its list of failures does not, but is bounded.
        int listed = history.failed().size();
        long failures = listed < Limits.ATTEMPTS_KEPT_MAX ? Math.min(listed, receives) : receives;
        boolean last =
                redrive(ledger, view).filter(to -> failures >= to.receivesMax()).isPresent();
        return last ? 0 : policy.get().waitMillis(failures, sequence);
    }
}
