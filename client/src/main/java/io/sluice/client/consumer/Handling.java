package io.sluice.client.consumer;

import io.sluice.client.ReceivedMessage;
import io.sluice.client.consumer.LeasedMessage.Stage;
import io.sluice.client.consumer.Step.Kind;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Processes messages from delivery until they are acknowledged or returned: they wait for their group and for a thread,
 * are handled, or lose their lease. Runs on the consumer's event loop; handler threads only post to it.
 */
final class Handling {
    private final HandlerThreads handlers;
    private final EventLoop loop;
    private final StepQueue steps;
    private final LeasedMessages hand;
    private final Tally tally;
    private final GroupBacklogs lines = new GroupBacklogs();
    private final BooleanSupplier running;
    private final Runnable flush;
    private final AdaptivePrefetch prefetch;

    /** The messages that wait or are being handled. */
    private int unfinished;

    /**
     * Creates the state without messages.
     *
     * @param running whether handlers may start
     * @param flush sends pending requests after a handler has finished
     */
    Handling(
            HandlerThreads handlers,
            EventLoop loop,
            StepQueue steps,
            LeasedMessages hand,
            Tally tally,
            AdaptivePrefetch prefetch,
            BooleanSupplier running,
            Runnable flush) {
        this.handlers = handlers;
        this.loop = loop;
        this.steps = steps;
        this.hand = hand;
        this.tally = tally;
        this.running = running;
        this.flush = flush;
        this.prefetch = prefetch;
    }

    /** The further credit that the prefetch asks for now. */
    int credit(int open) {
        return prefetch.credit(hand.size(), unfinished, lines.blocked(), open);
    }

    /** Returns the messages that have waited too long for a handler, so that other consumers get them. */
    void giveBackOverdue(long nowNanos) {
        for (LeasedMessage item : hand.all()) {
            if (nowNanos - item.receivedNanos() > AdaptivePrefetch.WAITING_NANOS_MAX && finish(item, Stage.WAITING)) {
                lines.returning(item);
                steps.add(Kind.UNSEEN, item.receipt());
                lines.withdraw(item).forEach(this::giveBack);
            }
        }
    }

    void received(List<ReceivedMessage> messages) {
        tally.received.add(messages.size());
        long nowNanos = System.nanoTime();
        for (ReceivedMessage message : messages) {
            LeasedMessage item = new LeasedMessage(message, nowNanos);
            hand.add(item);
            unfinished++;
            if (!running.getAsBoolean() || lines.mayOvertake(item)) {
                giveBack(item);
            } else if (lines.enter(item)) {
                handlers.handle(item, this::handled);
            }
        }
    }

    /** Interrupts the handlers of messages whose lease is lost, because others may already have received them. */
    void lost(List<String> receipts) {
        for (String receipt : receipts) {
            @Nullable LeasedMessage item = remove(receipt);
            if (item != null && taken(item)) {
                item.interrupt();
                tally.leasesLost.increment();
                lines.failed(item).forEach(this::giveBack);
            }
        }
    }

    /** Forgets a message that is settled or lost. */
    @Nullable
    LeasedMessage remove(String receipt) {
        @Nullable LeasedMessage item = hand.remove(receipt);
        if (item != null) {
            lines.settled(item);
        }
        return item;
    }

    /** Fails the messages whose handlers have run for longer than this. */
    void enforce(Duration timeout, long nowNanos) {
        for (LeasedMessage item : hand.all()) {
            if (item.abandonAfter(timeout.toNanos(), nowNanos)) {
                handlers.countAbandoned(1);
                handled(item, false, "the handler did not finish within " + timeout.toMillis() + " ms");
            }
        }
    }

    /** Returns messages to the queue that no handler has started on. */
    void giveBackWaiting() {
        for (LeasedMessage item : hand.all()) {
            if (finish(item, Stage.WAITING)) {
                steps.add(Kind.UNSEEN, item.receipt());
            }
        }
    }

    /** Interrupts all handlers and returns all messages that are not being acknowledged or returned already. */
    void giveBackAll() {
        hand.all().forEach(this::giveBack);
    }

    /** May be called on any thread. */
    private void handled(LeasedMessage item, boolean succeeded, String failure) {
        loop.post(() -> {
            if (!finish(item, Stage.HANDLED)) {
                return;
            }
            item.failed(failure);
            if (succeeded) {
                prefetch.succeeded();
            } else {
                tally.failedHandlings.increment();
                lines.returning(item);
            }
            steps.add(succeeded ? Kind.ACKNOWLEDGE : Kind.RELEASE, item.receipt());
            goOn(item, succeeded);
            flush.run();
        });
    }

    /** Handles the next message of the group, or returns the later ones if this one failed. */
    private void goOn(LeasedMessage item, boolean succeeded) {
        if (succeeded) {
            @Nullable LeasedMessage next = lines.succeeded(item);
            if (next != null && running.getAsBoolean()) {
                handlers.handle(next, this::handled);
            }
        } else {
            lines.failed(item).forEach(this::giveBack);
        }
    }

    private void giveBack(LeasedMessage item) {
        boolean unseen = finish(item, Stage.WAITING);
        if (unseen || taken(item)) {
            item.interrupt();
            lines.returning(item);
            steps.add(unseen ? Kind.UNSEEN : Kind.RETURN, item.receipt());
        }
    }

    /** Moves a message on to its settlement, if it is at this stage. */
    private boolean finish(LeasedMessage item, Stage from) {
        boolean moved = item.take(from, Stage.SETTLING);
        if (moved) {
            unfinished--;
        }
        return moved;
    }

    private boolean taken(LeasedMessage item) {
        return finish(item, Stage.WAITING) || finish(item, Stage.HANDLED);
    }
}
