package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.machine.Machine;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.Relocation;
import io.sluice.node.sim.RelocationSimulation.Disaster;
import io.sluice.node.sim.RelocationSimulation.Result;
import io.sluice.node.sim.RelocationSimulation.Step;
import io.sluice.node.state.tablet.RelocationRow;
import io.sluice.node.state.tablet.RelocationTables;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Queues that change tablets (ADR 0041); {@code -Dsim.relocations=N} runs so many seeds. */
@Tag("seeded")
final class RelocationSimulationTest {
    private static final int SEEDS = 40;
    private static final int SEEDS_MAX = 60;

    @Test
    void everySeedKeepsOneQueueWithAllItsMessages() {
        Multiset<Step> steps = EnumMultiset.create(Step.class);
        Multiset<Step> crashes = EnumMultiset.create(Step.class);
        Multiset<Disaster> disasters = EnumMultiset.create(Disaster.class);
        for (long seed : Seeds.first("sim.relocations", SEEDS)) {
            Result result = run(seed, Machines::create);
            steps.addAll(result.steps());
            crashes.addAll(result.crashes());
            result.struck().ifPresent(disasters::add);
        }

        System.out.printf("simulated %s, crashes after %s, and %s%n", steps, crashes, disasters);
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

    @Test
    void aQueueThatIsOfferedToALostTabletDoesNotHoldUpItsTopic() {
        RelocationCluster cluster = new RelocationCluster(1, Machines::create, (tablet, entry, replies, filled) -> {});
        cluster.form();
        RelocationWorkload users = new RelocationWorkload(cluster, new RelocationChecker(cluster, false), false);
        ResourceId offered = users.queues.get(0).id();
        cluster.await(cluster.send(
                TabletId.CATALOG,
                new CatalogCommand.BeginRelocation(offered, true, Optional.empty(), OptionalLong.of(0))));
        Relocation begun = cluster.activeRelocation().orElseThrow();
        cluster.await(
                cluster.send(begun.source(), new TabletCommand.Relocate(begun.number(), offered, begun.target())));
        cluster.tasks.runUntil(
                () -> cluster.tablet(begun.source())
                                .read(RelocationTables::last)
                                .orElseThrow()
                                .stage()
                        == RelocationRow.Stage.OFFERED,
                10_000);
        cluster.tablet(begun.target()).crash();

        cluster.repeat(60, () -> true, users::deliver);
        for (int i = 0; i < 20; i++) {
            cluster.await(users.publish());
            cluster.await(cluster.pause(500));
        }

        cluster.await(cluster.pause(5_000));
        RelocationWorkload.Queue other = users.queues.get(1);
        var described = cluster.query(other.addresses().getFirst(), new QueueQuery.DescribeQueue(other.id()), 0);
        assertThat(((QueueReply.QueueDescribed) cluster.await(described)).visible())
                .isEqualTo(20);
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
