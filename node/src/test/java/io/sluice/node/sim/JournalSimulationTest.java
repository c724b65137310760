package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.storage.StoreEngine;
import io.sluice.node.storage.rocks.StoreConfig;
import java.nio.file.Path;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Seeded simulations of topics and streams; {@code -Dsim.journals=N} runs more seeds. */
@Tag("seeded")
final class JournalSimulationTest {
    static LongStream seeds() {
        return LongStream.of(Seeds.first("sim.journals", 16));
    }

    static LongStream endpointSeeds() {
        return LongStream.of(Seeds.first("sim.endpoints", 6));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachQueueGetsWhatItSubscribedToOnce(long seed) {
        assertThat(new TopicSimulation(seed, Machines::create, MemoryReplicaStore::new)
                        .run()
                        .delivered()
                        .values())
                .anyMatch(count -> count > 0);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aFullQueueLosesNothingAndHoldsUpNobody(long seed) {
        assertThat(new FullQueueSimulation(seed, Machines::create).run()).isPositive();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void readersSeeWhatWasPutAndHasNotExpired(long seed) {
        StreamSimulation.Result result = new StreamSimulation(seed, Machines::create, MemoryReplicaStore::new).run();
        assertThat(result.records()).isPositive();
        assertThat(result.expiredPeriods()).isPositive();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void keysStayWholeAndInOrderThroughReshards(long seed) {
        assertThat(new ReshardSimulation(seed, Machines::create).run()).isGreaterThan(2);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void eachShardOfAGroupHasOneOwnerAfterItsParents(long seed) {
        GroupSimulation.Result result = new GroupSimulation(seed, Machines::create).run();

        assertThat(result.finishedShards()).isPositive();
        assertThat(result.fencedCheckpoints()).isPositive();
    }

    @ParameterizedTest
    @MethodSource("endpointSeeds")
    void endpointsAreRetriedAndReplaysAreWhole(long seed) {
        assertThat(new EndpointSimulation(seed, Machines::create, MemoryReplicaStore::new).run())
                .isNotEmpty();
    }

    @Test
    @Tag("ci")
    void rocksDbEndsAsMemoryDoes(@TempDir Path directory) {
        AtomicInteger directories = new AtomicInteger();
        try (StoreEngine engine = new StoreEngine(StoreConfig.defaults())) {
            Supplier<ReplicaStore> rocks = () -> new RocksReplicaStore(engine, directory, directories);
            TopicSimulation.Result topic = new TopicSimulation(2, Machines::create, rocks).run();
            assertThat(topic).isEqualTo(new TopicSimulation(2, Machines::create, MemoryReplicaStore::new).run());
            assertThat(topic.delivered().get(TopicChecker.DEAD)).isPositive();
            assertThat(new EndpointSimulation(2, Machines::create, rocks).run())
                    .isEqualTo(new EndpointSimulation(2, Machines::create, MemoryReplicaStore::new).run());
            assertThat(new StreamSimulation(2, Machines::create, rocks).run())
                    .isEqualTo(new StreamSimulation(2, Machines::create, MemoryReplicaStore::new).run());
        }
    }

    @ParameterizedTest
    @EnumSource(JournalMutation.class)
    void aPlantedBugIsCaught(JournalMutation mutation) {
        Seeds.assertOneCatches(
                mutation,
                8,
                seed -> cause(catchThrowable(() -> run(mutation, 2 * seed))) instanceof Rule.BrokenRule broken
                        && mutation.broken().contains(broken.rule()));
    }

    private static void run(JournalMutation mutation, long seed) {
        if (mutation.isOfFullQueues()) {
            new FullQueueSimulation(seed, mutation::machine).run();
        } else if (mutation.broken().get(0).name().matches("T[3567].*")) {
            new EndpointSimulation(seed, mutation::machine, MemoryReplicaStore::new).run();
        } else if (mutation.broken().get(0).name().matches("S(3|4|9|10)_.*")) {
            new ReshardSimulation(seed, mutation::machine).run();
        } else if (mutation.broken().get(0).name().matches("S[78]_.*")) {
            new GroupSimulation(seed, mutation::machine).run();
        } else if (mutation.isOfTopics()) {
            new TopicSimulation(seed, mutation::machine, MemoryReplicaStore::new).run();
        } else {
            new StreamSimulation(seed, mutation::machine, MemoryReplicaStore::new).run();
        }
    }

    private static @Nullable Throwable cause(@Nullable Throwable thrown) {
        return thrown instanceof CompletionException ? thrown.getCause() : thrown;
    }
}
