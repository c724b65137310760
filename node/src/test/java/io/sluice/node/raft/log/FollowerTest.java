package io.sluice.node.raft.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.node.model.NodeId;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.util.LifeCycle;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A leader's state changes between any two reads of it. */
final class FollowerTest {
    private static final Follower SECOND = new Follower(new NodeId("n2"), 2, 20, 200);
    private static final Follower THIRD = new Follower(new NodeId("n3"), 3, 30, 300);

    private final ChangingLeader leader = new ChangingLeader();

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void aFollowerKeepsItsOwnIndexesWhenTheOrderChanges(int read) {
        leader.beforeRead(read, () -> leader.followers = List.of(THIRD, SECOND));

        assertThat(Follower.of(leader)).containsExactlyInAnyOrder(SECOND, THIRD);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4})
    void aFollowerMayBeRemoved(int read) {
        leader.beforeRead(read, () -> leader.followers = List.of(THIRD));

        assertThat(Follower.of(leader)).containsExactly(THIRD);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 4})
    void aReadThatFailsBecauseOfANewTermIsRepeated(int read) {
        leader.beforeRead(read, () -> {
            leader.term++;
            throw new IllegalStateException("currentTerm: expected == 1 but computed == 2");
        });

        assertThat(Follower.of(leader)).containsExactly(SECOND, THIRD);
    }

    @Test
    void anyOtherFailureIsThrown() {
        leader.beforeRead(1, () -> {
            throw new IllegalStateException("a bug");
        });

        assertThatThrownBy(() -> Follower.of(leader)).hasMessage("a bug");
    }

    private static final class ChangingLeader implements DivisionInfo {
        private List<Follower> followers = List.of(SECOND, THIRD);
        private long term = 1;
        private int readsLeft;
        private Runnable change = () -> {};

        /** Counts the reads of the role and of the lists of indexes, from 1. */
        void beforeRead(int read, Runnable next) {
            readsLeft = read;
            change = next;
        }

        private List<Follower> read() {
            if (--readsLeft == 0) {
                change.run();
            }
            return followers;
        }

        @Override
        public RoleInfoProto getRoleInfoProto() {
            RoleInfoProto.Builder role = RoleInfoProto.newBuilder();
            for (Follower follower : read()) {
                role.getLeaderInfoBuilder()
                        .setTerm(term)
                        .addFollowerInfoBuilder()
                        .setLastRpcElapsedTimeMs(follower.silentMillis())
                        .getIdBuilder()
                        .setId(RaftPeerId.valueOf(follower.node().value()).toByteString());
            }
            return role.build();
        }

        @Override
        public long[] getFollowerMatchIndices() {
            return read().stream().mapToLong(Follower::match).toArray();
        }

        @Override
        public long[] getFollowerNextIndices() {
            return read().stream().mapToLong(Follower::next).toArray();
        }

        @Override
        public long getCurrentTerm() {
            return term;
        }

        @Override
        public RaftPeerRole getCurrentRole() {
            return RaftPeerRole.LEADER;
        }

        @Override
        public boolean isLeaderReady() {
            return true;
        }

        @Override
        public RaftPeerId getLeaderId() {
            return RaftPeerId.valueOf("n1");
        }

        @Override
        public LifeCycle.State getLifeCycleState() {
            return LifeCycle.State.RUNNING;
        }

        @Override
        public long getLastAppliedIndex() {
            return 0;
        }
    }
}
