package io.sluice.cluster.fault;

import io.sluice.cluster.harness.ClusterExtension;
import io.sluice.cluster.harness.ClustersInTurn;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The node that leads every tablet is killed. Nothing is lost. */
@Order(ClustersInTurn.KILLS_NODES)
final class LeaderDeathTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.shared();

    @TestFactory
    @Tag("verify")
    Stream<DynamicTest> underOneLoadOfEachKind() throws InterruptedException {
        return new Scenario(CLUSTER.get(), "leader-killed-once", Fault.KILL_LEADER, 1)
                .with(Load.STANDARD, Load.FIFO, Load.TOPIC, Load.STREAM)
                .run();
    }

    @TestFactory
    @Tag("ci")
    Stream<DynamicTest> underAllLoads() throws InterruptedException {
        return new Scenario(CLUSTER.get(), "leader-killed", Fault.KILL_LEADER, 2)
                .with(Load.values())
                .run();
    }

    @TestFactory
    @Tag("faults")
    Stream<DynamicTest> whileWorkIsUnderWay() throws InterruptedException {
        return new Scenario(CLUSTER.get(), "leader-lost", Fault.KILL_LEADER, 1)
                .with("the Java client's sender and consumer go on", ClientLibraryCheck::run)
                .with("a Consume stream keeps to its credit and goes on", ConsumeStreamChecks::credit)
                .with("a Consume stream gets large messages behind small ones", ConsumeStreamChecks::largeMessages)
                .with("a repeated request gets its first answer", KeptAnswersCheck::run)
                .with("a receive attempt whose answer was lost counts once", LostAttemptCheck::run)
                .with("a paused queue stays paused", PausedQueueCheck::run)
                .with("queues expire only if nobody uses them", ExpiryCheck::run)
                .with("message groups keep their state", outage -> new GroupsByHandCheck(outage).run())
                .with("schedules keep their changes", outage -> new ScheduleChangesCheck(outage).run())
                .with("each due time of a schedule sends once", ScheduleCheck::run)
                .with("a redrive by reason goes on and is undone", RedriveChecks::byReason)
                .run();
    }
}
