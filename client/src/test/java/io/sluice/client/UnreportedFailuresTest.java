package io.sluice.client;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class UnreportedFailuresTest {
    private final UnreportedFailures failures = new UnreportedFailures();

    @Test
    void aFlushThatWaitedForAFailureFailsThoughAnotherCallerHasGoneOn() {
        long first = failures.mark();
        long second = failures.mark();
        failures.add(2, new SluiceException.TimedOut("no answer"));

        assertThat(failures.report(first)).isPresent();
        failures.noteNewRecord();

        assertThat(failures.report(second)).isPresent();
        assertThat(failures.report(failures.mark())).isEmpty();
    }
}
