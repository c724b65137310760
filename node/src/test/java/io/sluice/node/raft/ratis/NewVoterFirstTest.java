package io.sluice.node.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.api.Test;

final class NewVoterFirstTest {
    private static final long CHANGE = 11;

    private long newVoterHas = CHANGE - 1;
    private long nanos;
    private final NewVoterFirst order = new NewVoterFirst(peer -> newVoterHas, () -> nanos);

    @Test
    void anOldFollowerGetsTheChangeAfterTheNewVoter() {
        assertThat(indexesSentTo("old")).containsExactly(CHANGE - 1);
        assertThat(order.isHolding()).isTrue();

        newVoterHas = CHANGE;

        assertThat(indexesSentTo("old")).containsExactly(CHANGE - 1, CHANGE, CHANGE + 1);
        assertThat(order.isHolding()).isFalse();
    }

    @Test
    void theNewVoterGetsTheChangeAtOnceAndBeginsToVote() {
        assertThat(indexesSentTo("new")).hasSize(3);
        assertThat(order.filter(append("new")).getInitializing()).isFalse();
    }

    @Test
    void aSilentNewVoterDoesNotStopTheTablet() {
        assertThat(indexesSentTo("old")).hasSize(1);
        nanos += NewVoterFirst.HOLD_NANOS_MAX;
        assertThat(indexesSentTo("old")).hasSize(3);
    }

    @Test
    void aCommittedChangeIsNotHeldBack() {
        AppendEntriesRequestProto late =
                append("old").toBuilder().setLeaderCommit(CHANGE).build();
        assertThat(order.filter(late)).isEqualTo(late);
    }

    private List<Long> indexesSentTo(String follower) {
        return order.filter(append(follower)).getEntriesList().stream()
                .map(LogEntryProto::getIndex)
                .toList();
    }

    private static AppendEntriesRequestProto append(String follower) {
        AppendEntriesRequestProto.Builder request =
                AppendEntriesRequestProto.newBuilder().setInitializing(true);
        request.getServerRequestBuilder().setReplyId(peer(follower).getId());
        request.addEntriesBuilder().setIndex(CHANGE - 1);
        request.addEntriesBuilder()
                .setIndex(CHANGE)
                .getConfigurationEntryBuilder()
                .addOldPeers(peer("old"))
                .addPeers(peer("old"))
                .addPeers(peer("new"));
        request.addEntriesBuilder().setIndex(CHANGE + 1);
        return request.build();
    }

    private static RaftPeerProto peer(String id) {
        return RaftPeerProto.newBuilder()
                .setId(RaftPeerId.valueOf(id).toByteString())
                .build();
    }
}
