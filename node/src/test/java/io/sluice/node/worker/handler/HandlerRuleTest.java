package io.sluice.node.worker.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.worker.handler.HandlerRule.UrlState;
import io.sluice.node.worker.outbound.HttpResult;
import io.sluice.node.worker.pipe.Outcome;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A case is a list of steps at a URL with a concurrency of 8. {@code ab=500} is a call for the items a and b with that
 * result, {@code 9*500} nine calls for a new item each, {@code 20s} a wait, and {@code other} a second URL that works.
 * {@code ab=-b} lists b as failed, and {@code 503+60} has a Retry-After. Each call ends before the next begins.
 */
final class HandlerRuleTest {
    private static final long TIMEOUT_MILLIS = 10_000;

    private final FailedItems known = new FailedItems();
    private UrlState url = UrlState.fresh(8, 0);
    private Outcome last = Outcome.delivered(0);
    private long nowNanos;
    private boolean otherUrlWorks;
    private int newItems;

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # claim                                 | steps                            | last call           | hold
        a success delivers                      | ab=200                           | DELIVERED DELIVERED | 0
        no connection uses no attempt           | a=unsent                         | RETURNED            | 0
        a failure alone uses one                | a=500                            | FAILED              | 0
        so does a listed item                   | ab=-b                            | DELIVERED FAILED    | 0
        a failed batch uses none                | ab=500                           | RETURNED RETURNED   | 0
        a batch waits out its timeout           | ab=timeout                       | POSTPONED POSTPONED | 10000
        a refusal uses none                     | a=429                            | POSTPONED           | 1000
        a refused item is held longer           | a=503 60s a=502                  | POSTPONED           | 61000
        Retry-After holds it up to five minutes | a=503+900                        | POSTPONED           | 300000
        refusals count after 15 minutes         | a=429 5m a=429 5m a=429 5m a=429 | FAILED              | 0
        a pause is not part of those            | a=429 60m a=429                  | POSTPONED           | 300000
        an outage uses 32 attempts              | 34*500                           | FAILED              | 0
        and then none                           | 35*500                           | POSTPONED           | 30000
        but one for each 20 s                   | 35*500 20s a=500                 | FAILED              | 0
        and no second one                       | 35*500 20s a=500 b=500           | POSTPONED           | 30000
        422 always uses one                     | 35*500 a=422                     | FAILED              | 0
        one success does not end that           | 35*500 a=200 b=500               | POSTPONED           | 30000
        few failures use one again              | 35*500 40*200 a=500              | FAILED              | 0
        a known bad item uses one               | a=500 b=200 35*500 c=200 a=500   | FAILED              | 0
        but not with another status             | a=500 b=200 35*500 c=200 a=504   | POSTPONED           | 30000
        nor while the handler is down           | a=500 b=200 35*500 a=500         | POSTPONED           | 30000
        a failing URL beside another uses none  | other 3*500                      | RETURNED            | 0
        """)
    void decidesWhatBecomesOfTheItems(String claim, String steps, String results, long holdMillis) {
        run(steps);

        assertThat(last.results().stream().map(Enum::name).collect(Collectors.joining(" ")))
                .as(claim)
                .isEqualTo(results);
        assertThat(last.holdMillis()).as(claim).isEqualTo(holdMillis);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # claim                                 | steps                    | pause ms | then calls at once
        two failures slow nothing               | 2*500                    | 0        | 8
        nor do those of one item                | a=500 a=500 a=500        | 0        | 8
        nor those between successes             | 2*500 a=200 2*500        | 0        | 8
        nor those of known bad items            | abcd=-bcd b=-b c=-c d=-d | 0        | 8
        nor 422                                 | 50*422                   | 0        | 8
        three leave only trial calls            | 3*500                    | 50       | 1
        their pause grows to 1 s                | 300*500                  | 1000     | 1
        no connection does so at once           | a=unsent                 | 100      | 1
        its pause grows to 20 s                 | 60*unsent                | 20000    | 1
        so does that after refusals             | 60*503                   | 20000    | 1
        a trial waits as long as a timeout took | 3*timeout                | 10000    | 1
        Retry-After outlasts a success          | a=503+60 b=200           | 60000    | 8
        and ends after five minutes             | a=503+900                | 300000   | 8
        each success adds a call                | 3*500 3*200              | 0        | 4
        up to the concurrency                   | 3*500 20*200             | 0        | 8
        """)
    void decidesHowOftenTheUrlIsCalled(String claim, String steps, long pauseMillis, int calls) {
        run(steps);

        long endNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(pauseMillis);
        assertThat(url.room(0, false, endNanos)).as(claim).isEqualTo(calls);
        if (pauseMillis > 0) {
            assertThat(url.room(0, false, endNanos - 1)).as(claim).isZero();
        }
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # claim                        | steps              | batch | sent together
        a failed batch is halved       | abcde=500          | abcde | 3
        and halved again               | abcde=500 abc=500  | abcde | 2
        new items go before its items  | ab=500             | cdab  | 2
        a refused item is sent alone   | abc=503            | abc   | 1
        one listed item halves nothing | abc=-b             | abc   | 3
        a delivered item is forgotten  | ab=500 a=200 b=200 | ab    | 2
        """)
    void decidesWhichItemsShareACall(String claim, String steps, String batch, int sent) {
        run(steps);

        assertThat(known.sendable(letters(batch))).as(claim).isEqualTo(sent);
    }

    @Test
    void theSameCallGivesTheSameState() {
        run("abcd=500 ab=500 2*500");
        EndedCall call = call(List.of("a"), "500");

        assertThat(HandlerRule.next(url, known, call)).isEqualTo(HandlerRule.next(url, known, call));
    }

    private void run(String steps) {
        for (String step : steps.split(" ", -1)) {
            String[] parts = step.split("[=*]", -1);
            if (step.equals("other")) {
                otherUrlWorks = true;
            } else if (step.contains("=")) {
                end(call(letters(parts[0]), parts[1]));
            } else if (step.contains("*")) {
                IntStream.range(0, Integer.parseInt(parts[0]))
                        .forEach(any -> end(call(List.of("new " + newItems++), parts[1])));
            } else {
                nowNanos += Duration.parse("PT" + step).toNanos();
            }
        }
    }

    private void end(EndedCall call) {
        HandlerRule.Next next = HandlerRule.next(url, known, call);
        url = next.url();
        known.store(next.items(), next.searches());
        last = next.outcome();
    }

    private EndedCall call(List<String> items, String answer) {
        HttpResult result = result(answer);
        List<Outcome.Result> reported = items.stream()
                .map(id -> result.status() == 200 && !answer.contains(id)
                        ? Outcome.Result.DELIVERED
                        : Outcome.Result.FAILED)
                .toList();
        return new EndedCall(
                String.join("", items),
                items,
                result,
                new Outcome(reported, "", "", 0),
                answer.equals("timeout") ? TIMEOUT_MILLIS : 0,
                url.pace().failing(),
                0,
                otherUrlWorks,
                nowNanos);
    }

    private static HttpResult result(String answer) {
        String[] parts = answer.split("\\+", -1);
        long retryAfterMillis = parts.length > 1 ? TimeUnit.SECONDS.toMillis(Long.parseLong(parts[1])) : 0;
        return switch (answer) {
            case "unsent" -> HttpResult.without(HttpResult.End.NOT_SENT, answer);
            case "timeout" -> HttpResult.without(HttpResult.End.BROKEN, answer);
            default -> {
                int status = answer.startsWith("-") ? 200 : Integer.parseInt(parts[0]);
                yield new HttpResult(
                        HttpResult.End.COMPLETE, status, "", "", false, retryAfterMillis, Optional.empty());
            }
        };
    }

    private static List<String> letters(String text) {
        return text.chars().mapToObj(Character::toString).toList();
    }
}
