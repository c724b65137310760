package io.sluice.node.worker.handler;

import io.sluice.node.model.Backoff;
import io.sluice.node.worker.handler.FailedItems.Item;
import io.sluice.node.worker.outbound.HttpResult;
import io.sluice.node.worker.pipe.Outcome;
import io.sluice.node.worker.pipe.Outcome.Result;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Decides whose fault a failure is. {@link #next} is a pure function from the end of a call to the next state, and an
 * instance holds its intermediate values. An item uses up an attempt only if it fails alone or the handler names it.
 */
final class HandlerRule {
    /** So many different items may fail in a row by their own fault. */
    private static final int FAILURES_TOLERATED = 2;

    /** So many calls with new items hardly fail in a row unless the handler is down. */
    private static final int NEW_FAILURES_OF_AN_OUTAGE = 8;

    /** A search ends at a good item only if several calls fail by chance, which stand for so many failed items. */
    private static final int FAILURES_OF_A_WRONG_SEARCH = 16;

    /** After a refusal, the calls that the handler has are what it takes for so many rounds. */
    private static final int ROUNDS_WITHOUT_GROWTH = 4;

    /** After failures that no item can have caused. */
    private static final Backoff OUTAGE_PAUSE = new Backoff(100, 20_000, 12);

    /** After the others. It stays short, because a run of bad messages looks the same, and good ones wait behind it. */
    private static final Backoff FAILURE_PAUSE = new Backoff(50, 1_000, 2);

    /** Items that are refused for so long, or fail for so long while others succeed, are bad after all. */
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(15);

    private static final long HOLD_MILLIS_MIN = 1_000;
    private static final long HOLD_MILLIS_MAX = TimeUnit.MINUTES.toMillis(5);

    /** A failure that uses up no attempt hides its item for so long, so that the next calls get other ones. */
    private static final long SPARED_MILLIS = 30_000;

    /** The one verdict on a URL. */
    private enum Health {
        /** A failure is the item's fault, and uses up an attempt. */
        WELL,
        /** Many items fail, or calls in a row. Only known bad items, and those that the budget allows, use one up. */
        DOUBTFUL,
        /** The same, but even a known bad item may fail through no fault of its own. */
        DOWN
    }

    /**
     * What is known of one URL.
     *
     * @param failures the first items of the calls that have failed since the last success, and whether each has failed
     *     alone
     * @param newFailures of those calls, how many began with an item that had never failed before
     * @param pausedUntilNanos from Retry-After. It holds even if an earlier call succeeds meanwhile.
     */
    record UrlState(
            Pace pace, AttemptBudget budget, Map<String, Boolean> failures, int newFailures, long pausedUntilNanos) {
        static UrlState fresh(int concurrency, long nowNanos) {
            return new UrlState(Pace.full(concurrency), AttemptBudget.full(nowNanos), Map.of(), 0, nowNanos);
        }

        int room(int running, boolean trialRuns, long nowNanos) {
            return nowNanos - pausedUntilNanos < 0 ? 0 : pace.room(running, trialRuns, nowNanos);
        }
    }

    /** {@code items} and {@code searches} are the changes to {@link FailedItems}. */
    record Next(UrlState url, Map<String, Item> items, Map<String, Integer> searches, Outcome outcome) {}

    private final EndedCall call;
    private final FailedItems known;
    private final Map<String, Item> items = new LinkedHashMap<>();
    private final Map<String, Integer> searches = new LinkedHashMap<>();
    private final Map<String, Boolean> failures;
    private Pace pace;
    private AttemptBudget budget;
    private int newFailures;
    private long pausedUntilNanos;

    private HandlerRule(UrlState url, FailedItems known, EndedCall call) {
        this.call = call;
        this.known = known;
        this.failures = new LinkedHashMap<>(url.failures());
        this.pace = url.pace();
        this.budget = url.budget();
        this.newFailures = url.newFailures();
        this.pausedUntilNanos = url.pausedUntilNanos();
    }

    /** Changes none of its arguments. */
    static Next next(UrlState url, FailedItems known, EndedCall call) {
        HandlerRule rule = new HandlerRule(url, known, call);
        Outcome outcome = rule.outcome();
        var after = new UrlState(rule.pace, rule.budget, rule.failures, rule.newFailures, rule.pausedUntilNanos);
        return new Next(after, rule.items, rule.searches, outcome);
    }

    private Outcome outcome() {
        if (call.result().end() == HttpResult.End.NOT_SENT) {
            pace = pace.slowedDown(call, OUTAGE_PAUSE::millisAfter, 0);
            return returned();
        }
        if (call.isRefused()) {
            Item first = item(call.first()).refusedAt(call.nowNanos());
            items.put(call.first(), first);
            if (first.refusedForNanos() < PATIENCE_NANOS) {
                return refused(TimeUnit.NANOSECONDS.toMillis(first.refusedForNanos()));
            }
        }
        return call.reported().count(Result.DELIVERED) > 0 ? succeeded() : failed();
    }

    /** The items stay away for longer each time, so that others get the next calls. */
    private Outcome refused(long refusedForMillis) {
        noteFailure(false);
        if (hasFailedTooOften()) {
            pace = pace.slowedDown(call, OUTAGE_PAUSE::millisAfter, ROUNDS_WITHOUT_GROWTH);
        }
        long askedMillis = call.result().retryAfterMillis();
        if (askedMillis > 0) {
            pausedUntilNanos = call.nowNanos() + TimeUnit.MILLISECONDS.toNanos(Math.min(HOLD_MILLIS_MAX, askedMillis));
        }
        return postponed(Math.max(askedMillis, refusedForMillis) + HOLD_MILLIS_MIN);
    }

    /** The handler has taken an item, so those that have failed beside it, or alone just before, are bad. */
    private Outcome succeeded() {
        List<String> suspects = new ArrayList<>(call.itemsReported(Result.FAILED));
        failures.keySet().stream().filter(failures::get).forEach(suspects::add);
        failures.clear();
        newFailures = 0;
        pace = pace.afterSuccess(call);
        Outcome outcome = charged();
        call.itemsReported(Result.DELIVERED).forEach(this::forget);
        if (health() == Health.WELL) {
            suspects.forEach(id -> items.put(id, item(id).takenForBad()));
        }
        return outcome;
    }

    private void forget(String id) {
        Item delivered = item(id);
        if (delivered.foundBySearch()) {
            budget = budget.after(0, FAILURES_OF_A_WRONG_SEARCH, call.nowNanos());
        }
        if (!delivered.equals(Item.NEW)) {
            items.put(id, Item.NEW);
        }
    }

    /** A known bad item says nothing about the URL, or the last attempts of many would stop the pipe. */
    private Outcome failed() {
        boolean alone = call.reported().count(Result.FAILED) == 1;
        if (failsBesideAWorkingUrl() || call.items().stream().noneMatch(this::isBad)) {
            blameUrl(alone);
        }
        if (failsBesideAWorkingUrl()) {
            return returned();
        }
        if (!alone || call.items().size() == 1) {
            halve();
        }
        if (alone) {
            return charged();
        }
        // After a timeout the handler may still work on them.
        return call.isBroken() ? postponed(call.tookMillis()) : returned();
    }

    private void blameUrl(boolean alone) {
        noteFailure(alone);
        if (hasFailedTooOften()) {
            long busyMillis = Math.min(OUTAGE_PAUSE.maxMillis(), call.busyMillis());
            pace = pace.slowedDown(call, trial -> Math.max(busyMillis, FAILURE_PAUSE.millisAfter(trial)), 0);
        }
        if (item(call.first()).equals(Item.NEW)) {
            newFailures = Math.min(NEW_FAILURES_OF_AN_OUTAGE, newFailures + 1);
        }
    }

    private void noteFailure(boolean alone) {
        if (failures.size() <= FAILURES_TOLERATED + pace.concurrency()) {
            failures.merge(call.first(), alone, Boolean::logicalOr);
        }
    }

    /** The items of a batch that has failed as a whole are sent in batches of half its size, until one fails alone. */
    private void halve() {
        int count = call.items().size();
        for (String id : call.items()) {
            Item item = item(id);
            boolean joinsSearch = count > 1 && item.batchMax() == Item.NEW.batchMax();
            items.put(id, item.limitedTo((count + 1) / 2, joinsSearch ? Optional.of(call.id()) : item.search()));
            if (joinsSearch) {
                searches.put(call.id(), (int) Math.ceil(count * AttemptBudget.LOW_RATE));
            }
        }
    }

    /** Counts the reported results, and postpones the failed items that are not to use up an attempt. */
    private Outcome charged() {
        Outcome reported = call.reported();
        List<String> unproven = call.itemsReported(Result.FAILED).stream()
                .filter(id -> !isBad(id))
                .toList();
        int unexpected = 0;
        for (String id : unproven) {
            unexpected += noteOwnFailure(id) ? 0 : 1;
        }
        budget = budget.after(reported.count(Result.DELIVERED), unexpected, call.nowNanos());
        if (unproven.isEmpty() || health() == Health.WELL) {
            return reported;
        }
        List<Result> results = new ArrayList<>(reported.results());
        for (String id : unproven) {
            budget.spent(call.nowNanos())
                    .ifPresentOrElse(
                            left -> budget = left,
                            () -> results.set(call.items().indexOf(id), Result.POSTPONED));
        }
        return results.contains(Result.POSTPONED)
                ? new Outcome(results, reported.error(), reported.response(), SPARED_MILLIS)
                : reported;
    }

    /** Returns whether a search was bound to find it. Searches end together, and would look like an outage. */
    private boolean noteOwnFailure(String id) {
        Item item = item(id);
        int expected = item.search()
                .map(search -> searches.getOrDefault(search, known.failuresExpectedIn(search)))
                .orElse(0);
        if (expected > 0) {
            searches.put(item.search().orElseThrow(), expected - 1);
        }
        items.put(id, item.failedWith(call.result().status(), expected > 0));
        return expected > 0;
    }

    private Health health() {
        if (newFailures >= NEW_FAILURES_OF_AN_OUTAGE) {
            return Health.DOWN;
        }
        boolean blamesItems = budget.failuresAreRare() || budget.mixedForNanos() > PATIENCE_NANOS;
        return blamesItems && !pace.failing() ? Health.WELL : Health.DOUBTFUL;
    }

    private boolean isBad(String id) {
        Item item = item(id);
        return call.isUnprocessable()
                || (health() != Health.DOWN
                        && item.bad()
                        && item.status() == call.result().status());
    }

    private boolean hasFailedTooOften() {
        return pace.failing() || failures.size() > FAILURES_TOLERATED;
    }

    private boolean failsBesideAWorkingUrl() {
        return pace.failing() && call.otherUrlWorks();
    }

    private Item item(String id) {
        Item changed = items.get(id);
        return changed == null ? known.item(id) : changed;
    }

    private Outcome returned() {
        return Outcome.returned(call.items().size(), call.reported().error());
    }

    private Outcome postponed(long millis) {
        return Outcome.postponed(call.items().size(), call.reported().error(), Math.min(HOLD_MILLIS_MAX, millis));
    }
}
