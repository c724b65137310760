package io.sluice.node.leader.topic;

import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.topic.AttemptOutcome;
import io.sluice.node.model.topic.AttemptReport;
import io.sluice.node.model.topic.DeliveryAttempt;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Delivers consecutive messages of a topic: first to the subscribers, then what those refused to the dead-letter
 * queues. A round may be repeated after any failure.
 */
final class DeliveryRound {
    /** Bounds messages times subscriptions. */
    private static final int PAIRS_MAX = 50_000;

    /** A message as it is stored, parsed, delivered and encoded. */
    private static final int COPIES = 4;

    /** From this many messages on, they are signed in parallel. */
    private static final int PARALLEL_MESSAGES_MIN = 16;

    private final Destinations destinations;
    private final long next;
    private final Optional<Fanout.Message> unreadable;
    private final List<Transfer> direct = new ArrayList<>();

    /** By route, all messages that pass its filter. */
    private final List<Transfer> matched = new ArrayList<>();

    private int filtered;

    private final List<AttemptReport> withheldReports = new ArrayList<>();
    private int withheld;

    /** @param passedOver by index, the refusals of the routes whose messages are dropped */
    DeliveryRound(
            Destinations destinations,
            List<Fanout.Route> routes,
            Map<Integer, String> passedOver,
            List<JournalBatch> batches) {
        this.destinations = destinations;
        List<Fanout.Message> opened = batches.stream()
                .map(batch -> destinations.fanout().open(batch, destinations.replay() != 0))
                .toList();
        // A round is either readable or not: a cursor must not pass a message that its subscriber will wait for.
        Optional<Fanout.Message> unreadable =
                opened.stream().findFirst().filter(first -> first.unreadable().isPresent());
        List<Fanout.Message> messages = opened.stream()
                .takeWhile(message -> message.unreadable().isPresent() == unreadable.isPresent())
                .toList();
        this.next = messages.isEmpty() ? 0 : batches.get(messages.size() - 1).next();
        this.unreadable = unreadable;
        for (Fanout.Route route : routes) {
            List<Fanout.Message> wanted =
                    messages.stream().filter(message -> message.matches(route)).toList();
            String refusal = passedOver.get(route.index());
            if (refusal != null) {
                withheld += wanted.size();
                wanted.stream().limit(1).forEach(first -> withheldReports.add(failure(route, first, refusal)));
                continue;
            }
            // Signs here, and not on the threads that complete calls.
            boolean parallel = destinations.fanout().signs(route) && wanted.size() >= PARALLEL_MESSAGES_MIN;
            (parallel ? wanted.parallelStream() : wanted.stream()).forEach(message -> message.item(route));
            filtered += messages.size() - wanted.size();
            matched.add(new Transfer(route, route.resource(), false, wanted));
            List<Fanout.Message> fit = wanted.stream()
                    .filter(message -> message.obstacle(route).isEmpty())
                    .toList();
            if (!fit.isEmpty()) {
                direct.add(new Transfer(route, route.resource(), false, fit));
            }
        }
    }

    /** A round of as many of the messages as have the same subscription versions; at least one. */
    static DeliveryRound live(
            Destinations destinations,
            Predicate<Fanout.Route> included,
            Map<Integer, String> passedOver,
            List<JournalBatch> messages) {
        long first = messages.get(0).first();
        List<Fanout.Route> all = destinations.fanout().routes();
        List<Fanout.Route> routes = all.stream()
                .filter(route -> route.subscription().appliesTo(first) && included.test(route))
                .toList();
        long end = all.stream()
                .map(Fanout.Route::subscription)
                .flatMapToLong(version -> LongStream.of(version.from(), version.until()))
                .filter(change -> change > first)
                .reduce(first + Math.min(messages.size(), PAIRS_MAX / (routes.size() + 1)), Math::min);
        return new DeliveryRound(destinations, routes, passedOver, messages.subList(0, (int) (end - first)));
    }

    /** About what a round of these messages holds at most. */
    static long heapBytes(List<Fanout.Route> routes, List<JournalBatch> messages) {
        long bytes = messages.stream().mapToLong(JournalBatch::size).sum();
        long streams = routes.stream().filter(Destinations::isToStream).count();
        return COPIES * (bytes + Math.min(streams * bytes, Destinations.COPIED_BYTES_MAX));
    }

    /** The first message, if the messages of this round cannot be read. */
    Optional<Fanout.Message> unreadable() {
        return unreadable;
    }

    /** The number after the last message of this round. */
    long next() {
        return next;
    }

    /** Completes with a failed attempt for each subscription that has refused messages. */
    CompletableFuture<List<AttemptReport>> run(DeliveryMeters meters) {
        return destinations.deliver(direct).thenCompose(refused -> {
            Map<Integer, Transfer.Refusal> refusals = new HashMap<>();
            refused.forEach(refusal -> refusals.put(refusal.transfer().route().index(), refusal));
            List<Transfer> failed = new ArrayList<>();
            List<AttemptReport> reports = new ArrayList<>(withheldReports);
            for (Transfer all : matched) {
                Fanout.Route route = all.route();
                Optional<Transfer.Refusal> refusal = Optional.ofNullable(refusals.get(route.index()));
                long firstRefused = refusal.map(
                                one -> one.transfer().messages().get(0).number())
                        .orElse(Long.MAX_VALUE);
                List<Fanout.Message> lost = all.messages().stream()
                        .filter(message -> message.number() >= firstRefused
                                || message.obstacle(route).isPresent())
                        .toList();
                if (!lost.isEmpty()) {
                    Fanout.Message first = lost.get(0);
                    failed.add(new Transfer(route, deadLetterQueue(route), true, lost));
                    reports.add(failure(
                            route,
                            first,
                            refusal.map(Transfer.Refusal::reason)
                                    .or(() -> first.obstacle(route))
                                    .orElseThrow()));
                }
            }
            List<Transfer> dead = failed.stream()
                    .filter(transfer -> transfer.resource().isPresent())
                    .toList();
            return destinations.deliver(dead).thenApply(refusedAgain -> {
                holdWhatMayStillBeDelivered(failed, refusedAgain, refusals);
                int deadLettered =
                        count(dead.stream()) - count(refusedAgain.stream().map(Transfer.Refusal::transfer));
                meters.filtered().increment(filtered);
                meters.delivered()
                        .increment(countToResources(direct.stream())
                                - countToResources(refused.stream().map(Transfer.Refusal::transfer)));
                meters.deadLettered().increment(deadLettered);
                meters.dropped().increment(withheld + count(failed.stream()) - deadLettered);
                return reports;
            });
        });
    }

    private static AttemptReport failure(Fanout.Route route, Fanout.Message first, String reason) {
        return new AttemptReport(
                route.subscription().id(),
                0,
                0,
                0,
                new DeliveryAttempt(first.id(), 1, first.millis(), 0, AttemptOutcome.FAILED, 0, reason));
    }

    /** In a FIFO topic, later messages must not overtake an unreadable one. */
    private Optional<ResourceName> deadLetterQueue(Fanout.Route route) {
        return destinations.fanout().isFifo() && awaitsKey(route) ? Optional.empty() : route.deadLetterQueue();
    }

    private boolean awaitsKey(Fanout.Route route) {
        return unreadable.isPresent() && destinations.lagging().fullQueues().isSubscribed(route, destinations.fanout());
    }

    /** Fails the round if a subscriber has to wait for messages that no dead-letter queue has taken. */
    private void holdWhatMayStillBeDelivered(
            List<Transfer> deadLetters, List<Transfer.Refusal> refusedAgain, Map<Integer, Transfer.Refusal> refusals) {
        List<Transfer> untaken = Stream.concat(
                        deadLetters.stream().filter(one -> one.resource().isEmpty()),
                        refusedAgain.stream().map(Transfer.Refusal::transfer))
                .toList();
        List<Runnable> holds = new ArrayList<>();
        for (Transfer transfer : untaken) {
            if (awaitsKey(transfer.route())) {
                String reason = unreadable.flatMap(Fanout.Message::unreadable).orElseThrow();
                holds.add(() -> destinations.lagging().retryLater(transfer, reason));
            }
            Optional.ofNullable(refusals.get(transfer.route().index()))
                    .flatMap(Transfer.Refusal::hold)
                    .ifPresent(holds::add);
        }
        if (!holds.isEmpty()) {
            holds.forEach(Runnable::run);
            throw ProposeFailure.unknown("a subscriber cannot take its messages yet");
        }
    }

    private static int countToResources(Stream<Transfer> transfers) {
        return count(transfers.filter(transfer -> transfer.resource().isPresent()));
    }

    private static int count(Stream<Transfer> transfers) {
        return transfers.mapToInt(transfer -> transfer.messages().size()).sum();
    }
}
