package io.sluice.cluster.fault;

import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClusterPlan;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A leader dies in a new cluster whose optimizing compilers take much of the CPU, as they do for users. */
@Tag("faults")
final class ColdLeaderDeathTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER =
            ClusterExtension.of(() -> ClusterPlan.ofThree().optimized());

    @TestFactory
    Stream<DynamicTest> nothingIsLostWithTheShippedCompilerOptions() throws InterruptedException {
        return new Scenario(CLUSTER.get(), "cold-leader-killed", Fault.KILL_LEADER, 1)
                .with(Load.STANDARD, Load.FIFO, Load.TOPIC, Load.STREAM)
                .run();
    }
}
