package io.sluice.node.raft.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LeavingVoterLastTest {
    private static final Map<RaftPeerId, Long> MATCHES =
            Map.of(RaftPeerId.valueOf("leader"), 9L, RaftPeerId.valueOf("staying"), 2L, RaftPeerId.valueOf("new"), 7L);

    @ParameterizedTest
    @CsvSource({"leaving, 4, 3", "leaving, 8, 4", "staying, 4, 5", "new, 4, 5"})
    void onlyALeavingReplicaWaitsForAMajorityOfTheNewVoters(String follower, long committed, int entries) {
        AppendEntriesRequestProto.Builder request =
                AppendEntriesRequestProto.newBuilder().setLeaderCommit(committed);
        request.getServerRequestBuilder()
                .setReplyId(RaftPeerId.valueOf(follower).toByteString());
        LongStream.rangeClosed(5, 9)
                .forEach(index -> request.addEntriesBuilder().setIndex(index));

        var sent = new LeavingVoterLast(peer -> MATCHES.getOrDefault(peer, -1L))
                .filter(request.build(), List.copyOf(MATCHES.keySet()));

        assertThat(sent.getEntriesList()).isEqualTo(request.getEntriesList().subList(0, entries));
    }
}
