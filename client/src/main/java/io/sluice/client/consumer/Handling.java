package io.sluice.client.consumer;

import io.sluice.client.BatchResult;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.consumer.HandlerResult.Failed;
import io.sluice.client.consumer.HandlerResult.Succeeded;
import io.sluice.client.consumer.LeasedMessage.Stage;
import io.sluice.client.consumer.Step.Kind;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Processes messages from delivery until they are acknowledged or returned: they wait for their group and for a thread,
 * are handled, or lose their lease. Runs on the consumer's event loop; handler threads only post to it.
 */
final class Handling {
    private static final Logger LOG = LoggerFactory.getLogger(Handling.class);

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

    private boolean warnedOfWaitingOutputs;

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
            @Nullable LeasedMessage item = hand.find(receipt);
            if (item != null && item.sending()) {
                // The answer to its outputs decides. They may be what ended the lease, and need none to be sent once.
                item.loseLease();
            } else if (remove(receipt) != null && item != null && taken(item)) {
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
                handled(item, Failed.because("the handler did not finish within " + timeout.toMillis() + " ms"));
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
    private void handled(LeasedMessage item, HandlerResult result) {
        loop.post(() -> {
            boolean sends = result instanceof Succeeded(var outputs) && !outputs.isEmpty();
            if (!item.take(Stage.HANDLED, sends ? Stage.SENDING : Stage.SETTLING)) {
                return;
            }
            unfinished--;
            switch (result) {
                case Succeeded(var outputs)
                when sends -> {
                    item.send(new PendingOutputs(outputs, System.nanoTime()));
                    steps.add(Kind.SEND, item.receipt());
                }
                case Succeeded _ -> {
                    steps.add(Kind.ACKNOWLEDGE, item.receipt());
                    goOn(item);
                }
                case Failed failure -> fail(item, failure);
            }
            flush.run();
        });
    }

    /**
     * Takes a node's answer for a message that is sending.
     *
     * @param failure null if the message is deleted and its outputs are stored
     */
    void outputsAnswered(String receipt, BatchResult.@Nullable Failure failure) {
        LeasedMessage item = Objects.requireNonNull(hand.find(receipt));
        if (failure != null && !failure.senderFault()) {
            sendAgain(item, failure);
            return;
        }
        item.take(Stage.SENDING, Stage.SETTLING);
        if (failure == null) {
            warnedOfWaitingOutputs = false;
            remove(receipt);
            tally.settled(Kind.ACKNOWLEDGE, true);
            goOn(item);
        } else if (failure.code().endsWith("MessageNotInflight")) {
            // Another consumer has or had the message, or an earlier request whose answer was lost has deleted it.
            remove(receipt);
            tally.leasesLost.increment();
            lines.failed(item).forEach(this::giveBack);
        } else {
            LOG.warn(
                    "outputs refused, message {} is given back: {}",
                    item.message().messageId(),
                    failure.message());
            fail(item, Failed.because(failure.message()));
        }
    }

    private void sendAgain(LeasedMessage item, BatchResult.Failure failure) {
        if (!warnedOfWaitingOutputs) {
            warnedOfWaitingOutputs = true;
            LOG.warn("outputs wait, and are sent again: {}", failure.message());
        }
        item.outputs().backOff(System.nanoTime());
        steps.add(Kind.SEND, item.receipt());
    }

    /** Handles the next message of the message group, after this one has succeeded. */
    private void goOn(LeasedMessage item) {
        prefetch.succeeded();
        @Nullable LeasedMessage next = lines.succeeded(item);
        if (next != null && running.getAsBoolean()) {
            handlers.handle(next, this::handled);
        }
    }

    /** Returns a message to the queue, and the later ones of its message group. */
    private void fail(LeasedMessage item, Failed failure) {
        item.failed(failure);
        tally.failedHandlings.increment();
        if (item.leaseLost()) {
            remove(item.receipt()); // a release would take the message from its new consumer
        } else {
            lines.returning(item);
            steps.add(Kind.RELEASE, item.receipt());
        }
        lines.failed(item).forEach(this::giveBack);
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
