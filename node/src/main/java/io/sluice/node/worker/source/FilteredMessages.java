package io.sluice.node.worker.source;

import io.sluice.node.model.queue.Receipt;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.worker.pipe.Outcome;
import io.sluice.node.worker.pipe.PipeContext;
import java.util.ArrayList;
import java.util.List;

/**
 * Deletes the messages that a pipe's filter does not pass, as Lambda does. A node learns late that a pipe was changed,
 * paused or deleted. So the catalog's leader must confirm the filter after the messages were received; otherwise they
 * return to the queue. Confined to the pipe's executor.
 */
final class FilteredMessages {
    private final PipeContext context;
    private final PipeLeases leases;

    /** For the next query. They are leased, so {@link PipeLeases#room} bounds them. */
    private final List<Receipt> waiting = new ArrayList<>();

    private boolean asking;

    FilteredMessages(PipeContext context, PipeLeases leases) {
        this.context = context;
        this.leases = leases;
    }

    void delete(List<Receipt> receipts) {
        waiting.addAll(receipts);
        confirmWaiting();
    }

    private void confirmWaiting() {
        if (asking || waiting.isEmpty()) {
            return;
        }
        List<Receipt> receipts = List.copyOf(waiting);
        waiting.clear();
        asking = true;
        var unused = context.services()
                .pipes(context.services().step(), context.pipe().source())
                .handle((pipes, thrown) -> thrown == null && isInForce(pipes))
                .thenAcceptAsync(confirmed -> settle(receipts, confirmed), context.serial());
    }

    private boolean isInForce(List<Pipe> pipes) {
        Pipe own = context.pipe();
        return own.rivalAmong(pipes).isEmpty()
                && pipes.stream().anyMatch(one -> one.hasSettingsOf(own) && !one.paused());
    }

    private void settle(List<Receipt> receipts, boolean confirmed) {
        asking = false;
        var unused =
                confirmed ? leases.settle(receipts, Outcome.delivered(receipts.size())) : leases.giveBack(receipts);
        confirmWaiting();
    }
}
