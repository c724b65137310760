package io.sluice.node.worker.pipe;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.PipeRoute;
import io.sluice.node.model.stream.PipeTarget;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class PipeHealthTest {
    private final MeterRegistry registry = new SimpleMeterRegistry();
    private final AtomicLong seconds = new AtomicLong(1);
    private final Pipe pipe =
            Pipe.of("0", "p", new PipeRoute.FromStream(new ResourceId(1), "s", new PipeTarget.Queue("q", "")));
    private final PipeHealth health =
            new PipeHealth(pipe, registry, registry.counter("failures"), () -> TimeUnit.SECONDS.toNanos(seconds.get()));

    @Test
    void aPipeIsStuckFromItsFirstFailureUntilASuccessOrALongSilence() {
        health.failed("down");
        seconds.addAndGet(100);
        health.failed("down");
        assertThat(stuckSeconds()).isEqualTo(100);

        health.record(Outcome.delivered(1));
        assertThat(stuckSeconds()).isZero();

        health.failed("down");
        seconds.addAndGet(3_600);
        assertThat(stuckSeconds()).isZero();
    }

    @Test
    void oneFailureIsNoStandstillButABlockedShardIsWhileOthersFlow() {
        health.failed("once");
        seconds.addAndGet(100);
        assertThat(stuckSeconds()).isZero();

        health.setBlocked(Optional.of(new PipeHealth.Blocked(TimeUnit.SECONDS.toNanos(1), "a bad record")));
        health.record(Outcome.delivered(1));

        assertThat(stuckSeconds()).isEqualTo(100);
        assertThat(health.report("")).contains("a bad record");
        health.follow(pipe.withState(true, ""));
        assertThat(stuckSeconds()).isZero();
    }

    @Test
    void aPipeThatWasPausedForEndingNodesIsStuck() {
        health.follow(pipe.afterEndAt(7).afterEndAt(7));
        seconds.addAndGet(100);

        assertThat(stuckSeconds()).isEqualTo(100);
    }

    @Test
    void onlyChangesAreReportedAndAtMostEveryFiveSeconds() {
        assertThat(health.report("of a former owner")).isEmpty();
        health.failed("down");
        assertThat(health.report("")).contains("down");

        health.record(Outcome.delivered(1));
        assertThat(health.report("down")).isEmpty();
        seconds.addAndGet(5);
        assertThat(health.report("down")).contains("");
    }

    @Test
    void aSuccessClearsTheErrorOfAFormerOwnerButNotThatOfAnotherNode() {
        health.record(Outcome.delivered(1));
        assertThat(health.report("of another node")).isEmpty();

        health.gotShard();
        health.record(Outcome.delivered(1));
        assertThat(health.report("of a former owner")).contains("");
    }

    @Test
    void theErrorOfABlockedShardIsReportedAgainWhenItWasCleared() {
        health.setBlocked(Optional.of(new PipeHealth.Blocked(0, "no mount")));

        assertThat(health.report("no mount")).isEmpty();
        assertThat(health.report("")).contains("no mount");
    }

    private double stuckSeconds() {
        return registry.get("sluice.pipe.stuck.seconds").gauge().value();
    }
}
