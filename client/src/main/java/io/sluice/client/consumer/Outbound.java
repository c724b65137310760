package io.sluice.client.consumer;

import io.sluice.client.ConsumeStream;
import io.sluice.client.consumer.Step.Kind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Sends the consumer's requests on its stream: acknowledge, release, extend and credit. Runs on the consumer's event
 * loop.
 */
final class Outbound {
    private final ConsumerSettings settings;
    private final StepQueue steps;
    private final LeasedMessages hand;
    private final CreditLedger ledger;

    Outbound(ConsumerSettings settings, StepQueue steps, LeasedMessages hand, CreditLedger ledger) {
        this.settings = settings;
        this.steps = steps;
        this.hand = hand;
        this.ledger = ledger;
    }

    /** Sends pending acknowledgements and releases. */
    void settle(ConsumeStream stream) {
        sendAll(stream, Kind.UNSEEN);
        sendAll(stream, Kind.RETURN);
        release(stream);
        // Small batches accumulate while another acknowledgement is in flight, unless they hold back much credit.
        int batch = Math.min(Step.RECEIPTS_MAX, Math.max(1, settings.prefetch() / 4));
        while (steps.waiting(Kind.ACKNOWLEDGE) >= (steps.inFlight(Kind.ACKNOWLEDGE) == 0 ? 1 : batch)) {
            send(stream, Kind.ACKNOWLEDGE, steps.take(Kind.ACKNOWLEDGE, Step.RECEIPTS_MAX));
        }
        sendOutputs(stream, steps.inFlight(Kind.SEND) == 0 ? 1 : batch);
    }

    private void sendOutputs(ConsumeStream stream, int least) {
        long nowNanos = System.nanoTime();
        List<String> due =
                steps.take(Kind.SEND, receipt -> hand.outputs(receipt).isDue(nowNanos), least);
        for (OutputBatch batch : hand.batches(due)) {
            stream.deleteAndSend(batch.byReceipt(), steps.sent(new Step(Kind.SEND, batch.receipts(), nowNanos)));
        }
    }

    /** Grants this much credit, if any. */
    void grant(ConsumeStream stream, int credit) {
        int grantable = ledger.withinWanted(credit);
        if (grantable > 0) {
            ledger.granted(grantable);
            stream.credit(grantable);
        }
    }

    /** Extends messages that have used a third of their visibility timeout. */
    void extend(ConsumeStream stream, long nowNanos) {
        List<LeasedMessage> due = hand.due(
                nowNanos,
                settings.visibility().toNanos() / 3,
                settings.extendMax().toNanos());
        extend(stream, due, nowNanos);
    }

    private void extend(ConsumeStream stream, List<LeasedMessage> due, long nowNanos) {
        for (int from = 0; from < due.size(); from += Step.RECEIPTS_MAX) {
            List<String> receipts = new ArrayList<>();
            for (LeasedMessage item : due.subList(from, Math.min(due.size(), from + Step.RECEIPTS_MAX))) {
                item.hidden(nowNanos);
                receipts.add(item.receipt());
            }
            send(stream, Kind.EXTEND, receipts);
        }
    }

    /** Extends all leases on a new stream, which a session thereby takes over. */
    void adopt(ConsumeStream stream, long nowNanos) {
        extend(stream, hand.due(nowNanos, 0, Long.MAX_VALUE), nowNanos);
    }

    /** Groups failed messages, because a release has one reason and one delay for all its messages. */
    private void release(ConsumeStream stream) {
        while (steps.waiting(Kind.RELEASE) > 0) {
            Map<Failure, List<String>> byFailure = new LinkedHashMap<>();
            for (String receipt : steps.take(Kind.RELEASE, Step.RECEIPTS_MAX)) {
                byFailure
                        .computeIfAbsent(
                                new Failure(
                                        hand.failure(receipt), settings.retryDelayAfter(hand.receiveCount(receipt))),
                                any -> new ArrayList<>())
                        .add(receipt);
            }
            byFailure.forEach((failure, receipts) -> {
                long tag = steps.sent(new Step(Kind.RELEASE, receipts, System.nanoTime()));
                String reason = failure.why().reason();
                if (failure.why().rejected()) {
                    stream.reject(receipts, failure.delay(), tag, reason);
                } else if (settings.defaultRetryDelay()) {
                    stream.fail(receipts, failure.delay(), tag, reason);
                } else {
                    stream.release(receipts, failure.delay(), tag, reason);
                }
            });
        }
    }

    private void sendAll(ConsumeStream stream, Kind kind) {
        while (steps.waiting(kind) > 0) {
            send(stream, kind, steps.take(kind, Step.RECEIPTS_MAX));
        }
    }

    private void send(ConsumeStream stream, Kind kind, List<String> receipts) {
        long tag = steps.sent(new Step(kind, receipts, System.nanoTime()));
        switch (kind) {
            case ACKNOWLEDGE -> stream.acknowledge(receipts, tag);
            case RELEASE, RETURN -> stream.release(receipts, Duration.ZERO, tag);
            case UNSEEN -> stream.returnUnseen(receipts, tag);
            case EXTEND -> stream.extend(receipts, settings.visibility(), tag);
            case SEND -> throw new AssertionError("outputs are sent in batches of their own");
        }
    }

    private record Failure(HandlerResult.Failed why, Duration delay) {}
}
