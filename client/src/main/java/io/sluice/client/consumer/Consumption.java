package io.sluice.client.consumer;

import io.sluice.client.BatchResult;
import io.sluice.client.ConsumeListener;
import io.sluice.client.ConsumeOptions;
import io.sluice.client.ConsumeStream;
import io.sluice.client.QueueClient;
import io.sluice.client.ReceivedMessage;
import io.sluice.client.SluiceException;
import io.sluice.client.consumer.Step.Kind;
import io.sluice.client.transport.SilenceTimeout;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * State machine of a consumer: its stream, credit and pending requests, reconnects and shutdown. Runs on the consumer's
 * event loop; other client threads only post to it. {@link Handling} processes the messages.
 */
final class Consumption {
    private static final Duration FINISH = Duration.ofSeconds(2);
    private static final int STEP_ATTEMPTS_MAX = 5;

    private final QueueClient queues;
    private final String queue;
    private final ConsumerSettings settings;
    private final EventLoop loop;
    private final Tally tally;
    private final StepQueue steps = new StepQueue();
    private final LeasedMessages hand = new LeasedMessages();
    private final Handling handling;
    private final CreditLedger ledger;
    private final AdaptivePrefetch prefetch;
    private final Outbound outbound;
    private final SilenceTimeout silenceTimeout;
    private final Reconnect reconnect = new Reconnect();
    private final CompletableFuture<ConsumerStats> stopped = new CompletableFuture<>();
    private Phase phase = Phase.RUNNING;
    private long phaseEndsNanos;
    private @Nullable ConsumeStream stream;
    private long generation;
    private long openedNanos;
    private boolean started;
    private boolean session;
    private boolean warnedOfDenial;
    private boolean abandoned;
    private long beatNanos;

    private enum Phase {
        RUNNING,
        /** Receives no new messages; handlers may finish until the drain time ends. */
        DRAINING,
        /** Handlers are stopped; the last acknowledgements and releases are sent. */
        SETTLING,
        /** The stream is being closed. */
        FINISHING,
        STOPPED
    }

    Consumption(
            QueueClient queues,
            String queue,
            ConsumerSettings settings,
            long messagesMax,
            HandlerThreads handlers,
            EventLoop loop,
            Tally tally) {
        this.queues = queues;
        this.queue = queue;
        this.settings = settings;
        this.loop = loop;
        this.tally = tally;
        this.silenceTimeout = new SilenceTimeout(settings.answerTimeout().toNanos());
        this.ledger = new CreditLedger(messagesMax);
        this.outbound = new Outbound(settings, steps, hand, ledger);
        this.prefetch = new AdaptivePrefetch(settings.concurrency(), settings.prefetch(), System.nanoTime());
        this.handling =
                new Handling(handlers, loop, steps, hand, tally, prefetch, () -> phase == Phase.RUNNING, this::flush);
    }

    CompletableFuture<ConsumerStats> stopped() {
        return stopped;
    }

    /** Credit follows once the stream has started, so that a stop before that has no messages in transit. */
    void connect() {
        if (phase == Phase.FINISHING || phase == Phase.STOPPED || stream != null) {
            return;
        }
        generation++;
        started = false;
        session = false;
        abandoned = false;
        tally.withheld = "";
        openedNanos = System.nanoTime();
        tally.streams.increment();
        stream = queues.consume(
                queue,
                new ConsumeOptions(
                        0,
                        settings.visibility(),
                        settings.systemAttributes(),
                        settings.attributes(),
                        settings.heartbeat(),
                        settings.name(),
                        settings.keepsLeases()),
                new StreamEvents(generation));
    }

    void started(long ofGeneration) {
        if (ofGeneration == generation) {
            started = true;
            reconnect.succeeded();
            if (stream != null) {
                outbound.adopt(stream, System.nanoTime());
            }
            flush();
        }
    }

    void sessionBegun(long ofGeneration) {
        if (ofGeneration == generation) {
            session = true;
            beatNanos = System.nanoTime();
        }
    }

    void lost(List<String> receipts) {
        handling.lost(receipts);
        flush();
    }

    void received(long ofGeneration, List<ReceivedMessage> messages) {
        if (ofGeneration == generation) {
            ledger.received(messages.size());
        }
        handling.received(messages);
        flush();
    }

    void withheld(long ofGeneration, String reason) {
        if (ofGeneration == generation) {
            tally.withheld = reason;
        }
    }

    void outcome(long ofGeneration, long tag, Map<String, BatchResult.Failure> failed) {
        @Nullable Step step = ofGeneration == generation ? steps.answered(tag) : null;
        if (step == null) {
            return;
        }
        if (step.kind() != Kind.SEND) {
            warnOnceIfDenied(failed);
        }
        if (step.kind() == Kind.EXTEND) {
            extended(step, failed);
            return;
        }
        for (String receipt : step.receipts()) {
            BatchResult.@Nullable Failure failure = failed.get(receipt);
            if (step.kind() == Kind.SEND) {
                handling.outputsAnswered(receipt, failure);
            } else if (failure != null && !failure.senderFault() && hand.attempts(receipt) < STEP_ATTEMPTS_MAX) {
                steps.add(step.kind(), receipt);
            } else {
                handling.remove(receipt);
                tally.settled(step.kind(), failure == null);
                if (step.kind() == Kind.UNSEEN) {
                    ledger.returnedUnseen();
                }
            }
        }
        flush();
    }

    private void warnOnceIfDenied(Map<String, BatchResult.Failure> failed) {
        if (!warnedOfDenial
                && failed.values().stream().anyMatch(one -> one.code().startsWith("AccessDenied"))) {
            warnedOfDenial = true;
            LoggerFactory.getLogger(Consumption.class)
                    .warn("without sqs:ChangeMessageVisibility a consumer cannot extend leases or set retry delays");
        }
    }

    private void extended(Step step, Map<String, BatchResult.Failure> failed) {
        if (session) {
            lost(List.copyOf(failed.keySet()));
        } else {
            step.receipts().stream()
                    .filter(receipt -> !failed.containsKey(receipt))
                    .forEach(receipt -> hand.confirmed(receipt, step.sentNanos()));
        }
    }

    void ended(long ofGeneration, SluiceException reason) {
        if (ofGeneration != generation) {
            return;
        }
        stream = null;
        started = false;
        ledger.streamEnded();
        steps.streamEnded();
        if (phase == Phase.FINISHING) {
            stop();
        } else if (reason instanceof SluiceException.Rejected || reason instanceof SluiceException.Closed) {
            stopped.completeExceptionally(reason);
            handling.giveBackAll();
            stop();
        } else {
            loop.postLater(reconnect.pause(), this::connect);
        }
    }

    /** Runs every few milliseconds: extends leases, detects an unresponsive node, and advances a shutdown. */
    void tick() {
        if (phase == Phase.STOPPED) {
            return;
        }
        long nowNanos = System.nanoTime();
        watch(nowNanos);
        if (!settings.handlerTimeout().isZero()) {
            handling.enforce(settings.handlerTimeout(), nowNanos);
        }
        if (settings.keepsLeases()) {
            handling.lost(hand.expired(nowNanos, settings.visibility().toNanos()));
        }
        prefetch.tick(nowNanos);
        handling.giveBackOverdue(nowNanos);
        if (started) {
            if (stream != null) {
                keep(stream, nowNanos);
            }
            flush();
        }
        tally.gauges(hand.size(), ledger.open());
        boolean over = nowNanos - phaseEndsNanos >= 0;
        switch (phase) {
            case DRAINING -> {
                if (hand.isEmpty() && steps.isEmpty()) {
                    finish(nowNanos);
                } else if (over) {
                    handling.giveBackAll();
                    enter(Phase.SETTLING, nowNanos, FINISH);
                    flush();
                }
            }
            case SETTLING -> {
                if (steps.isEmpty() || over) {
                    finish(nowNanos);
                }
            }
            case FINISHING -> {
                if (over && stream != null) {
                    stream.close();
                }
            }
            case RUNNING, STOPPED -> {
                // Nothing to do.
            }
        }
    }

    /** A session needs only heartbeats; without one, each message is extended. */
    private void keep(ConsumeStream current, long nowNanos) {
        if (!session) {
            outbound.extend(current, nowNanos);
        } else if (nowNanos - beatNanos > settings.heartbeat().toNanos() / 4) {
            beatNanos = nowNanos;
            current.heartbeat();
        }
    }

    private void watch(long nowNanos) {
        if (stream == null || phase == Phase.FINISHING || abandoned) {
            return;
        }
        long sinceNanos = started ? steps.oldestNanos(nowNanos) : openedNanos;
        long limitNanos = silenceTimeout.limitNanos(nowNanos);
        if (nowNanos - sinceNanos > limitNanos) {
            abandoned = true;
            silenceTimeout.ranOut(nowNanos);
            stream.abandon("the node did not answer within "
                    + Duration.ofNanos(limitNanos).toMillis() + " ms");
        }
    }

    private void flush() {
        if (started && stream != null && phase != Phase.FINISHING) {
            outbound.settle(stream);
            if (phase == Phase.RUNNING) {
                outbound.grant(stream, handling.credit(ledger.open()));
            }
        }
    }

    /** Starts the shutdown: no new messages, waiting ones return to the queue, running handlers may finish. */
    void drain(Duration bound) {
        if (phase != Phase.RUNNING) {
            return;
        }
        enter(Phase.DRAINING, System.nanoTime(), bound);
        handling.giveBackWaiting();
        flush();
        tick();
    }

    private void finish(long nowNanos) {
        enter(Phase.FINISHING, nowNanos, FINISH);
        if (stream == null) {
            stop();
        } else if (started) {
            stream.finishUnseen();
        } else {
            stream.finish();
        }
    }

    private void stop() {
        phase = Phase.STOPPED;
        // Send the remaining acknowledgements and releases as unary calls. If that fails, the messages are only
        // delivered again.
        CompletableFuture<?> last = new FinalSettlements(queues.async(), queue).send(steps, hand);
        CompletableFuture<?> unused = last.whenComplete((done, failure) -> {
            tally.gauges(0, 0);
            stopped.complete(tally.snapshot());
        });
    }

    private void enter(Phase next, long nowNanos, Duration bound) {
        phase = next;
        phaseEndsNanos = nowNanos + bound.toNanos();
    }

    /** Passes the events of one stream to the thread of this consumer. */
    private final class StreamEvents implements ConsumeListener {
        private final long stream;

        StreamEvents(long stream) {
            this.stream = stream;
        }

        @Override
        public void started(String nodeId) {
            loop.post(() -> Consumption.this.started(stream));
        }

        @Override
        public void sessionBegun() {
            loop.post(() -> Consumption.this.sessionBegun(stream));
        }

        @Override
        public void leasesLost(List<String> receipts) {
            loop.post(() -> Consumption.this.lost(receipts));
        }

        @Override
        public void withheld(String reason, long forgotten) {
            // Ignore the forgotten messages: a consumer never holds more messages than a node tracks.
            loop.post(() -> Consumption.this.withheld(stream, reason));
        }

        @Override
        public void received(List<ReceivedMessage> messages) {
            loop.post(() -> Consumption.this.received(stream, messages));
        }

        @Override
        public void outcome(long tag, int succeeded, Map<String, BatchResult.Failure> failed) {
            loop.post(() -> Consumption.this.outcome(stream, tag, failed));
        }

        @Override
        public void ended(SluiceException reason) {
            loop.post(() -> Consumption.this.ended(stream, reason));
        }
    }
}
