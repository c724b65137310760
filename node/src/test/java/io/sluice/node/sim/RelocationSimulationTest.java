package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import io.sluice.node.machine.Machine;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.sim.RelocationSimulation.Disaster;
import io.sluice.node.sim.RelocationSimulation.Result;
import io.sluice.node.sim.RelocationSimulation.Step;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Queues that change tablets (ADR 0041), and their outputs (ADR 0042); {@code -Dsim.relocations=N} runs so many seeds.
 */
@Tag("seeded")
final class RelocationSimulationTest {
    private static final int SEEDS = 40;
    private static final int SEEDS_MAX = 300;

    @Test
    void everySeedKeepsOneQueueWithAllItsMessages() {
        Multiset<Step> steps = EnumMultiset.create(Step.class);
        Multiset<Step> crashes = EnumMultiset.create(Step.class);
        Multiset<Disaster> disasters = EnumMultiset.create(Disaster.class);
        int outputs = 0;
        for (long seed : Seeds.first("sim.relocations", SEEDS)) {
            Result result = run(seed, Machines::create);
            steps.addAll(result.steps());
            outputs += result.outputs();
            crashes.addAll(result.crashes());
            result.struck().ifPresent(disasters::add);
        }

        System.out.printf("simulated %s, crashes after %s, %s, and %d outputs%n", steps, crashes, disasters, outputs);
        assertThat(outputs).isPositive();
        assertThat(crashes.elementSet())
                .contains(Step.RECORD, Step.COPY, Step.CLOSE, Step.OFFER, Step.OPEN, Step.LEAVE, Step.END);
        if (Seeds.areAll()) {
            assertThat(steps.elementSet()).contains(Step.values());
            assertThat(disasters.elementSet()).contains(Disaster.values());
        }
    }

    @Test
    @Tag("ci")
    void theSameSeedHasTheSameEnd() {
        assertThat(run(7, Machines::create)).isEqualTo(run(7, Machines::create));
    }

    @ParameterizedTest
    @EnumSource(RelocationMutation.class)
    void aMistakeIsCaught(RelocationMutation mutation) {
        Mistakes.caught(mutation, SEEDS_MAX, seed -> run(seed, mutation::machine));
    }

    private static Result run(long seed, Supplier<Machine> machines) {
        try {
            return new RelocationSimulation(seed, machines).run();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError("seed " + seed + ": " + e, e);
        }
    }
}
