package io.sluice.cluster.random;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.ClusterPlan;
import io.sluice.cluster.harness.DeliveryLoad;
import io.sluice.cluster.harness.HandlerLoad;
import io.sluice.cluster.harness.MixedLoad;
import io.sluice.cluster.harness.Operator;
import io.sluice.cluster.harness.StopSignal;
import io.sluice.cluster.harness.TestHandler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;

/**
 * Whole clusters under load meet overlapping faults and changes, drawn from a seed for each round. After each round
 * a bare majority must serve without an operator, and at the end nothing may be lost. A seed fixes what is drawn, but
 * not how the threads interleave.
 */
final class RandomClusterTest {
    private static final int ROUNDS_PER_CLUSTER = 20;
    private static final int EVENTS_PER_ROUND = 10;
    private static final int PAUSE_MILLIS_MAX = 500;
    private static final Duration RACE = Duration.ofMillis(2_200);
    private static final Duration CALM_AFTER_RACE = Duration.ofMillis(600);

    /** Most races need a leader and two candidates, which a bare majority may not have. */
    private static final int RACES_AMONG_ALL = 3;

    private final Moments moments = new Moments();

    /** Whether rounds also aim at the moments that chance has missed, and end once none is left. */
    private boolean aimsAtMissedMoments;

    @Test
    @Tag("ci")
    @Timeout(600)
    void aFewRounds() throws Exception {
        run(4, 1, 5);
    }

    @TestFactory
    @Tag("chaos")
    Stream<DynamicTest> newSeeds() {
        long start = Long.getLong("random.start", Long.getLong("sim.start", new Random().nextInt(Integer.MAX_VALUE)));
        long end = start + Integer.getInteger("random.rounds", 3 * ROUNDS_PER_CLUSTER);
        Stream<DynamicTest> clusters = LongStream.iterate(start, seed -> seed < end, seed -> seed + ROUNDS_PER_CLUSTER)
                .mapToObj(seed -> DynamicTest.dynamicTest(
                        "from seed " + seed,
                        () -> run(3 + (int) (seed % 3), seed, Math.min(ROUNDS_PER_CLUSTER, end - seed))));
        // The rounds of a failure that is being repeated are too few for every moment.
        return System.getProperty("random.start") != null
                ? clusters
                : Stream.concat(
                        clusters,
                        Stream.of(DynamicTest.dynamicTest(
                                "a fault has fired at every moment", () -> assertEveryMomentWasHit(end))));
    }

    private void assertEveryMomentWasHit(long nextSeed) throws Exception {
        if (!moments.missed().isEmpty()) {
            aimsAtMissedMoments = true;
            run(5, nextSeed, ROUNDS_PER_CLUSTER);
        }
        System.out.println(moments);
        assertThat(moments.missed())
                .as("moments at which no fault fired; does a node still log these lines? %s", moments)
                .isEmpty();
    }

    private void run(int size, long firstSeed, long rounds) throws Exception {
        Path directory = Path.of("target/clusters/random-" + firstSeed).toAbsolutePath();
        try (EmbeddedCluster nodes = new EmbeddedCluster(plan(size, directory), directory);
                ClusterView view = new ClusterView(nodes.nodes())) {
            try {
                Files.write(
                        directory.resolve("test.keys"),
                        Stream.of("A", "B", "C")
                                .map(digit -> digit.repeat(42) + "A=")
                                .toList());
                nodes.nodes().forEach(nodes::start);
                await("a founded cluster")
                        .atMost(Cluster.HEALTHY_WITHIN.multipliedBy(2))
                        .ignoreExceptions()
                        .until(() -> nodes.cluster().placement().getReplicas() == 3);
                new Operator(nodes.cluster()).awaitSettled();
                MajorityCheck check = new MajorityCheck(nodes, view);
                try (HandlerLoad handlers = new HandlerLoad(nodes.cluster(), "random-handled");
                        DeliveryLoad deliveries =
                                new DeliveryLoad(nodes.cluster(), "random-delivered", directory.resolve("buckets"))) {
                    long[] seeds =
                            LongStream.range(firstSeed, firstSeed + rounds).toArray();
                    MixedLoad.run(nodes.cluster(), "random", load -> {
                        play(nodes, view, check, seeds);
                        handlers.finish();
                        deliveries.finish();
                    });
                }
                expireABacklog(nodes, view, check, firstSeed);
                nodes.assertSafe();
                assertThat(nodes.invariants().unchecked())
                        .as("steps that the invariants never saw; have frames or lines changed?")
                        .isEmpty();
                assertThat(nodes.pauses().unseen())
                        .as("the lines at which threads pause; does a node still log them?")
                        .isEmpty();
                assertThat(nodes.machine(nodes.nodes().get(0)).syncsSeen())
                        .as("the lines at which a slow disk holds up a thread; does a node still log them?")
                        .containsOnly(SimulatedMachine.LOG_SYNC, SimulatedMachine.PROBE_SYNC);
                System.out.printf(
                        "%d rounds from seed %d passed on %d nodes; held %d frames, %s%n",
                        rounds, firstSeed, size, nodes.holds().released(), nodes.invariants());
            } catch (Exception | AssertionError e) {
                view.refresh();
                String report = "%s\n%s%s\nRepeat it with -Drandom.start=%d; the logs are in %s"
                        .formatted(String.join("\n", nodes.events()), view, e, firstSeed, directory);
                Files.writeString(directory.resolve("failure.txt"), report);
                Files.writeString(
                        directory.resolve("threads.txt"),
                        Thread.getAllStackTraces().entrySet().stream()
                                .map(thread -> thread.getKey() + " " + Arrays.toString(thread.getValue()))
                                .collect(Collectors.joining("\n")));
                throw new AssertionError(report, e);
            }
        }
    }

    private void play(EmbeddedCluster nodes, ClusterView view, MajorityCheck check, long[] seeds) {
        try (RandomOperations operations = new RandomOperations(nodes, view, "random-group")) {
            for (long seed : seeds) {
                nodes.note("round with seed " + seed);
                // Neighbouring seeds would begin with nearly the same numbers.
                Random random = new Random(new SplittableRandom(seed).nextLong());
                boolean heals = random.nextBoolean();
                if (heals) {
                    nodes.note("heal all");
                    nodes.healAll();
                }
                new SplittableRandom(seed)
                        .split()
                        .longs(heals ? RACES_AMONG_ALL : 1)
                        .forEach(race -> raceElections(nodes, race));
                view.refresh();
                if (aimsAtMissedMoments) {
                    new RandomFaults(nodes, moments, new Random(seed)).aimAtMissedMoments();
                }
                new RandomFaults(nodes, moments, new Random(new SplittableRandom(~seed).nextLong())).drawSlowness();
                drawEvents(new RandomFaults(nodes, moments, random), operations, random);
                nodes.clearTriggers();
                check.run(random);
                if (aimsAtMissedMoments && moments.missed().isEmpty()) {
                    break;
                }
            }
            nodes.note("heal all, and check the loads");
            nodes.healAll();
            operations.finish();
            new Operator(nodes.cluster()).awaitSettled();
            operations.assertRelocationsEnd();
            operations.assertBackupIsWhole();
        }
    }

    /** Holds requests and pauses threads for about two elections. */
    private static void raceElections(EmbeddedCluster nodes, long seed) {
        nodes.note("hold requests and pause threads");
        nodes.holds().begin(seed);
        nodes.pauses().begin(seed);
        new StopSignal().within(RACE);
        nodes.holds().end();
        nodes.pauses().end();
        new StopSignal().within(CALM_AFTER_RACE);
        nodes.assertSafe();
    }

    /** Comes after the loads, whose checkers would take expired messages and leases for lost ones. */
    private void expireABacklog(EmbeddedCluster nodes, ClusterView view, MajorityCheck check, long seed) {
        nodes.note("a last round, in which a backlog expires");
        Random random = new Random(new SplittableRandom(seed).split().nextLong());
        ExpiringBacklog backlog = new ExpiringBacklog(nodes);
        view.refresh();
        RandomFaults faults = new RandomFaults(nodes, moments, random);
        faults.drawSlowness();
        backlog.jumpClocks(() -> {
            faults.draw();
            new StopSignal().within(Duration.ofMillis(random.nextInt(PAUSE_MILLIS_MAX)));
        });
        nodes.clearTriggers();
        check.run(random);
        nodes.healAll();
        backlog.awaitExpiry();
    }

    /** Rounds differ in their share of faults: in a stormy one no move gets far. */
    private static void drawEvents(RandomFaults faults, RandomOperations operations, Random random) {
        int faultPercent = 20 + random.nextInt(60);
        for (int event = 0; event < EVENTS_PER_ROUND; event++) {
            if (random.nextInt(100) < faultPercent) {
                faults.draw();
            } else {
                operations.draw(random);
            }
            new StopSignal().within(Duration.ofMillis(random.nextInt(PAUSE_MILLIS_MAX)));
        }
    }

    /** Short logs make a node that was away need a snapshot, and repairs begin within a round. */
    private static ClusterPlan plan(int size, Path directory) {
        return ClusterPlan.of(size)
                .with("SLUICE_CLUSTER_DATA_TABLETS", "2")
                .with("SLUICE_CLUSTER_REPAIR_AFTER", "3s")
                .with("SLUICE_RAFT_SNAPSHOT_INTERVAL", "2s")
                .with("SLUICE_RAFT_LOG_ENTRIES_KEPT", "0")
                .with("SLUICE_RAFT_SLOW_DISK_PAUSE", "5s")
                .with("SLUICE_RAFT_CLOSE_MAX", "0ms")
                .with("SLUICE_EDGE_STOP_TIME", "100ms")
                .with(TestHandler.ALLOWED_NETWORKS, TestHandler.LOOPBACK)
                // A crash waits a third of this for pipes that cannot settle, and the majority waits for the crash.
                .with("SLUICE_STOP_TIMEOUT", "90s")
                .with("SLUICE_FIREHOSE_DIRECTORY", directory.resolve("buckets").toString())
                .with(
                        "SLUICE_ENCRYPTION_KEY_FILE",
                        directory.resolve("test.keys").toString())
                .with("SLUICE_TIER_LOCATION", directory.resolve("tier").toString());
    }
}
