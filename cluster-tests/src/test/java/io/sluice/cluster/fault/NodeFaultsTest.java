package io.sluice.cluster.fault;

import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClustersInTurn;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The other kills, stops and pauses of nodes under load. Nothing is lost. */
@Tag("faults")
@Order(ClustersInTurn.KILLS_NODES)
final class NodeFaultsTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    @TestFactory
    @Tag("ci")
    Stream<DynamicTest> leaderIsPaused() throws InterruptedException {
        return new Scenario(CLUSTER.get(), "leader-paused", Fault.PAUSE_LEADER, 1)
                .with(Load.STANDARD, Load.FIFO, Load.ATTEMPTS, Load.BATCHES, Load.PURGE, Load.FIFO_PURGE)
                .with("the old leader answers nothing stale", StaleReadsCheck::run)
                .with("a redrive comes back for what was in flight", RedriveChecks::inFlight)
                .run();
    }

    @TestFactory
    Stream<DynamicTest> nodesArePausedInTurn() throws InterruptedException {
        return new Scenario(CLUSTER.get(), "paused-in-turn", Fault.PAUSE_IN_TURN, 3)
                .with(Load.FIFO, Load.DEAD_LETTERS, Load.TOPIC, Load.FIFO_TOPIC, Load.STREAM)
                .with(GroupLoadCheck.EXPECTATION, GroupLoadCheck::run)
                .run();
    }

    @TestFactory
    Stream<DynamicTest> nodesAreKilledInTurn() throws InterruptedException {
        return new Scenario(CLUSTER.get(), "killed-in-turn", Fault.KILL_IN_TURN, 2)
                .with(Load.STANDARD, Load.DEAD_LETTERS, Load.TOPIC, Load.FIFO_TOPIC, Load.STREAM)
                .run();
    }

    @TestFactory
    Stream<DynamicTest> majorityIsKilled() throws InterruptedException {
        return new Scenario(CLUSTER.get(), "majority-killed", Fault.KILL_MAJORITY, 2)
                .with(Load.STANDARD, Load.FIFO, Load.FIFO_TOPIC, Load.STREAM)
                .with(GroupLoadCheck.EXPECTATION, GroupLoadCheck::run)
                .with("the survivor refuses calls", NoMajorityCheck::run)
                .run();
    }

    @TestFactory
    @Tag("ci")
    Stream<DynamicTest> allNodesAreKilled() throws InterruptedException {
        return new Scenario(CLUSTER.get(), "all-killed", Fault.KILL_ALL, 2)
                .with(Load.STANDARD, Load.TOPIC, Load.FIFO_TOPIC, Load.STREAM)
                .run();
    }

    @TestFactory
    Stream<DynamicTest> allNodesAreStopped() throws InterruptedException {
        return new Scenario(CLUSTER.get(), "all-stopped", Fault.STOP_ALL, 1)
                .with(Load.STANDARD)
                .with("a queue keeps its attributes and counters", RestartCheck::run)
                .run();
    }
}
