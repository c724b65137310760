package io.sluice.node.worker.source;

import com.google.common.collect.Lists;
import io.sluice.node.api.queue.UnsettledMessages;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueCommand.VisibilityChange;
import io.sluice.node.edge.queue.consume.ConsumeServices;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.Receipt;
import io.sluice.node.model.queue.VisibilityPurpose;
import io.sluice.node.worker.pipe.Outcome;
import io.sluice.node.worker.pipe.PipeContext;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/**
 * The messages that a pipe has received from a queue: extends their leases, and settles them. Confined to the pipe's
 * executor.
 */
final class PipeLeases {
    /** After a node's death its messages stay hidden for at most this long. */
    static final int LEASE_SECONDS = 20;

    private static final long EXTEND_AFTER_NANOS = TimeUnit.SECONDS.toNanos(LEASE_SECONDS) / 4;

    private final ConsumeServices shared;
    private final LocatedResource queue;
    private final PipeContext context;
    private final UnsettledMessages held = new UnsettledMessages(LEASE_SECONDS);

    PipeLeases(PipeContext context, ConsumeServices shared) {
        this.context = context;
        this.shared = shared;
        this.queue = context.source();
    }

    /** How many more it can hold. */
    int room() {
        return UnsettledMessages.HELD_MAX - held.size();
    }

    void add(List<Receipt> receipts) {
        long nowNanos = context.nowNanos();
        receipts.forEach(receipt -> held.add(receipt, nowNanos));
    }

    /** For messages that were deleted meanwhile, or that another command settles. */
    void forget(List<Receipt> receipts) {
        held.settle(receipts);
    }

    void tick() {
        long nowNanos = context.nowNanos();

        List<Receipt> old = held.due(nowNanos - EXTEND_AFTER_NANOS, UnsettledMessages.HELD_MAX);
        add(old);
        var unused =
                send(old, some -> hiding(some, TimeUnit.SECONDS.toMillis(LEASE_SECONDS), "", VisibilityPurpose.EXTEND));
    }

    /** In a FIFO queue the order of these commands does not matter: a message group waits for its last lease. */
    CompletableFuture<?> settle(List<Receipt> receipts, Outcome outcome) {
        List<Receipt> delivered = having(Outcome.Result.DELIVERED, receipts, outcome);
        List<Receipt> later = having(Outcome.Result.POSTPONED, receipts, outcome);

        held.settle(delivered);
        return CompletableFuture.allOf(
                send(delivered, some -> new QueueCommand.Delete(queue.id(), some)),
                fail(having(Outcome.Result.FAILED, receipts, outcome), outcome),
                hideUnseen(later, receipt -> outcome.holdMillis()),
                giveBack(
                        having(Outcome.Result.RETURNED, receipts, outcome),
                        later.isEmpty() ? outcome.holdMillis() : 0));
    }

    private CompletableFuture<Void> hideUnseen(List<Receipt> receipts, ToLongFunction<Receipt> millis) {
        held.settle(receipts);
        return send(
                receipts,
                some -> shared.unseen(
                        queue,
                        some.stream()
                                .map(receipt -> new VisibilityChange(receipt, millis.applyAsLong(receipt)))
                                .toList()));
    }

    /**
     * The handler may go on with a call that was closed. If it may also have an earlier call of the same message, that
     * message stays hidden until this call would have timed out. Otherwise each restart would add a call.
     */
    private CompletableFuture<Void> giveBack(List<Receipt> receipts, long busyMillis) {

        return hideUnseen(receipts, receipt -> receipt.lease() > 1 ? busyMillis : 0);
    }

    /** Makes messages visible at once, and uses up no attempt. */
    CompletableFuture<Void> giveBack(List<Receipt> receipts) {
        return giveBack(receipts, 0);
    }

    CompletableFuture<Void> giveBackAll() {

        return shared.release(queue, held, true);
    }

    private CompletableFuture<Void> fail(List<Receipt> receipts, Outcome outcome) {
        if (receipts.isEmpty()) {
            return CompletableFuture.allOf();
        }
        held.settle(receipts);
        return shared.visibilityMillis(queue)
                .exceptionally(unknown -> TimeUnit.SECONDS.toMillis(LEASE_SECONDS))
                .thenComposeAsync(
                        millis ->
                                send(receipts, some -> hiding(some, millis, outcome.reason(), VisibilityPurpose.FAIL)),
                        context.serial());
    }

    private QueueCommand hiding(List<Receipt> receipts, long millis, String reason, VisibilityPurpose purpose) {
        // A lease ends 12 hours after its receive at the latest, and the window and the call have taken some of that.
        long allowed = Math.min(millis, Limits.VISIBILITY_MILLIS_MAX - TimeUnit.HOURS.toMillis(1));
        return new QueueCommand.ChangeVisibility(
                queue.id(),
                receipts.stream()
                        .map(receipt -> new VisibilityChange(receipt, allowed))
                        .toList(),
                true,
                reason,
                false,
                purpose);
    }

    /** Never fails: a message whose command is lost comes back when its lease ends. */
    private CompletableFuture<Void> send(List<Receipt> receipts, Function<List<Receipt>, QueueCommand> command) {
        return Futures.each(
                Lists.partition(receipts, Limits.BATCH_ENTRIES_MAX),
                some -> shared.release(queue, command.apply(some)));
    }

    private static List<Receipt> having(Outcome.Result result, List<Receipt> receipts, Outcome outcome) {
        return IntStream.range(0, receipts.size())
                .filter(i -> outcome.results().get(i) == result)
                .mapToObj(receipts::get)
                .toList();
    }
}
