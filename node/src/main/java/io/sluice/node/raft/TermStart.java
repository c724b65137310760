package io.sluice.node.raft;

import io.sluice.node.command.Command;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.model.Format;
import io.sluice.node.model.RequestId;
import io.sluice.node.raft.propose.Proposer;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/**
 * Lets the winner of a term serve its tablet once that has {@link Format#LOWEST_SERVED}. If the format is lower, the
 * term's first command raises it. Raft has then committed all earlier entries, and every replica applies those by their
 * old rules. Until then the node does not count as the leader, so calls are retried and duties wait. Runs on the
 * tablet's callback thread.
 */
record TermStart(
        long term, IntSupplier format, TabletNotifier notifier, Proposer proposer, Proposer.ProposalTarget tablet) {
    private static final Command RAISE = new TabletCommand.RaiseFormat(Format.LOWEST_SERVED);
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Tries until the tablet is served or the term is lost. */
    void run() {
        if (!notifier.proposesIn(term)) {
            return;
        }
        if (format.getAsInt() >= Format.LOWEST_SERVED) {
            notifier.ready(term);
            return;
        }
        var unused = proposer.propose(RequestId.NONE, RAISE, EntryCodec.encodeItem(RequestId.NONE, RAISE))
                .whenComplete((raised, failure) -> tablet.schedule(this::run, failure == null ? 0 : RETRY_NANOS));
    }
}
