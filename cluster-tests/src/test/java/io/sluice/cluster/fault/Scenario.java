package io.sluice.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.harness.Cluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import org.opentest4j.TestAbortedException;

/**
 * Runs checks side by side under one fault, because restarting nodes costs more than most checks do. Each check has
 * its own test result. {@code -Dchecks=TEXT} runs only those whose name contains the text.
 */
public final class Scenario {
    private static final Duration ENDS_WITHIN = Duration.ofSeconds(220);

    private final Cluster cluster;
    private final String name;
    private final Fault fault;
    private final int roundCount;
    private final Map<String, Check> checks = new LinkedHashMap<>();

    /** The names of resources begin with {@code name}. The fault is made {@code rounds} times. */
    public Scenario(Cluster cluster, String name, Fault fault, int rounds) {
        this.cluster = cluster;
        this.name = name;
        this.fault = fault;
        this.roundCount = rounds;
    }

    public Scenario with(String expectation, Check check) {
        if (expectation.contains(System.getProperty("checks", ""))) {
            checks.put(expectation, check);
        }
        return this;
    }

    Scenario with(Load... loads) {
        Stream.of(loads).forEach(load -> with(load.expectation(), load));
        return this;
    }

    /** Runs all checks to their end, and returns their results. */
    public Stream<DynamicTest> run() throws InterruptedException {
        Assumptions.assumeFalse(checks.isEmpty(), "no check of this scenario is chosen");
        Rounds rounds = new Rounds(cluster, fault, roundCount, checks.size());
        List<String> endedBefore = reasonsForEnding();
        rounds.placeLeaders();
        Map<String, Future<?>> results = new LinkedHashMap<>();
        ExecutorService threads = Executors.newCachedThreadPool();
        try {
            checks.forEach((expectation, check) ->
                    results.put(expectation, threads.submit(() -> run(expectation, check, rounds))));
            threads.shutdown();
            threads.awaitTermination(ENDS_WITHIN.toSeconds(), TimeUnit.SECONDS);
        } finally {
            results.values().forEach(result -> result.cancel(true));
            rounds.forceTermination();
        }
        return Stream.concat(
                results.entrySet().stream()
                        .map(result -> DynamicTest.dynamicTest(
                                result.getKey(), () -> report(result.getKey(), result.getValue()))),
                Stream.of(DynamicTest.dynamicTest(
                        "the replicas are equal afterwards", () -> assertWhole(rounds, endedBefore))));
    }

    private Outage run(String expectation, Check check, Rounds rounds) throws Exception {
        Outage outage = new Outage(rounds, name, checks.size());
        try {
            check.run(outage);
        } finally {
            rounds.log("ended: " + expectation);
            rounds.arriveAndDeregister();
        }
        assertThat(outage.hasBegun()).as("the check met the fault").isTrue();
        return outage;
    }

    /** Names the check in a failure, because Maven reports dynamic tests by number. */
    private static void report(String expectation, Future<?> result) throws InterruptedException {
        try {
            result.get();
        } catch (CancellationException unfinished) {
            throw new AssertionError(expectation + ": no result within " + ENDS_WITHIN, unfinished);
        } catch (ExecutionException e) {
            Throwable cause = Objects.requireNonNull(e.getCause());
            if (cause instanceof TestAbortedException skipped) {
                throw skipped;
            }
            throw new AssertionError(expectation + ": " + cause, cause);
        }
    }

    private void assertWhole(Rounds rounds, List<String> endedBefore) {
        rounds.failure().ifPresent(cause -> Assertions.fail(fault + " could not be made or repaired", cause));
        assertThat(cluster.awaitConverged()).isEmpty();
        // A node that ends after its restart would go unnoticed otherwise, because the next round starts it again.
        assertThat(reasonsForEnding()).as("nodes that ended by themselves").isEqualTo(endedBefore);
    }

    private List<String> reasonsForEnding() {
        try {
            return cluster.reasonsForEnding();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
