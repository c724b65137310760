package io.sluice.cluster.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.harness.Cluster;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.cluster.harness.StopSignal;
import java.time.Duration;

/** What happens to a cluster of three nodes in each round of a {@link Scenario}. */
public enum Fault {
    /** SIGKILL of the node that leads every tablet. */
    KILL_LEADER,
    /**
     * SIGKILL of another node in each round, while each node leads one data tablet. So every tablet loses a follower,
     * and work between two tablets loses one side only.
     */
    KILL_IN_TURN,
    /** SIGKILL of the node that leads every tablet, and of a second node. */
    KILL_MAJORITY,
    KILL_ALL,
    /** SIGTERM of all nodes, each of which must end by itself. */
    STOP_ALL,
    /** SIGSTOP of the node that leads every tablet. */
    PAUSE_LEADER,
    /** Like {@link #KILL_IN_TURN}, with SIGSTOP. Before that all nodes stutter, too briefly for an election. */
    PAUSE_IN_TURN;

    private static final int STUTTERS = 10;
    private static final Duration STUTTER = Duration.ofMillis(200);

    /** Whether the victim leads every tablet when the fault is made. */
    boolean hitsEveryLeader() {
        return this == KILL_LEADER || this == KILL_MAJORITY || this == PAUSE_LEADER;
    }

    /** Whether the cluster must serve during the fault. */
    boolean leavesMajority() {
        return this != KILL_MAJORITY && this != KILL_ALL && this != STOP_ALL;
    }

    /** How long the fault lasts even if no check needs it any more. */
    Duration lastsAtLeast(int round) {
        return switch (this) {
            case KILL_LEADER, KILL_MAJORITY, KILL_ALL, STOP_ALL -> Duration.ZERO;
            // No election marks the end of a follower's death, and a stall may begin late.
            case KILL_IN_TURN -> Duration.ofSeconds(6);
            case PAUSE_LEADER -> Duration.ofSeconds(10);
            // Once for so long that the other nodes close their connections to it.
            case PAUSE_IN_TURN -> Duration.ofSeconds(round == 0 ? 15 : 3);
        };
    }

    void make(Cluster cluster, NodeProcess victim, NodeProcess survivor) {
        switch (this) {
            case KILL_LEADER, KILL_IN_TURN -> victim.kill();
            case KILL_MAJORITY ->
                cluster.nodes().stream().filter(node -> node != survivor).forEach(NodeProcess::kill);
            case KILL_ALL -> cluster.nodes().forEach(NodeProcess::kill);
            case STOP_ALL ->
                assertThat(cluster.nodes().parallelStream()
                                .map(NodeProcess::stop)
                                .toList())
                        .as("each node ended by itself")
                        .containsOnly(true);
            case PAUSE_LEADER -> victim.pause();
            case PAUSE_IN_TURN -> {
                for (int i = 0; i < STUTTERS; i++) {
                    cluster.node(1 + i % cluster.nodes().size()).whilePaused(() -> new StopSignal().within(STUTTER));
                }
                victim.pause();
            }
        }
    }

    /** Returns when the cluster is whole again. */
    void repair(Cluster cluster, NodeProcess victim) {
        if (this == PAUSE_LEADER || this == PAUSE_IN_TURN) {
            victim.resume();
        } else {
            cluster.nodes().forEach(NodeProcess::start);
        }
        cluster.awaitLed();
    }
}
