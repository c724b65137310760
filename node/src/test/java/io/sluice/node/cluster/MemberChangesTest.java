package io.sluice.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.node.cluster.peer.MembersFile;
import io.sluice.node.command.codec.MembershipCodec;
import io.sluice.node.model.Format;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.catalog.ClusterMember;
import io.sluice.node.model.catalog.MemberState;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.NodeAddress;
import io.sluice.node.model.catalog.Placement;
import io.sluice.peer.v1.ReplicaReport;
import io.sluice.peer.v1.StatusResponse;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MemberChangesTest {
    private static final Membership THREE =
            Membership.of(0, IntStream.rangeClosed(1, 3).mapToObj(number -> ClusterMember.founding(address(number))));

    @Test
    void aRemovalMustLeaveARunningMajority() {
        MemberChanges now = running(THREE, 1, 2);
        assertThatThrownBy(() -> now.remove(node(2))).hasMessageContaining("first start, replace or remove [n3]");
        assertThat(now.remove(node(3)).targetVoters()).map(PeerId::node).containsExactly(node(1), node(2));
    }

    @Test
    void aHealthyNodeIsNotReplaced() {
        assertThatThrownBy(() -> running(THREE, 1, 2, 3).replace(address(3))).hasMessageContaining("stop it first");
    }

    @Test
    void repeatedRequestsChangeNothing() {
        List<Function<MemberChanges, Membership>> requests = List.of(
                now -> now.add(address(4)),
                now -> now.remove(node(3)),
                now -> now.replace(address(3)),
                now -> now.move(new NodeAddress(node(3), "new", 1, 2, 3)));
        for (var request : requests) {
            Membership once = request.apply(running(THREE, 1, 2));
            assertThat(once.epoch()).isOne();
            assertThat(request.apply(running(once, 1, 2))).isEqualTo(once);
        }
    }

    @Test
    void twoNodesCannotShareAnAddress() {
        assertThatThrownBy(() -> running(THREE, 1).add(new NodeAddress(node(4), "host1", 3, 5, 6)))
                .hasMessage("host1:3 would be used twice");
    }

    /** Release 0.4.0 changes no members while a port is used twice. */
    @Test
    void aStoredRaftPortGivesWayToAServer() {
        NodeAddress neighbour = new NodeAddress(node(4), "host1", 4, 5, 6);

        Membership added = running(THREE, 1).add(neighbour);

        assertThat(added.members()).map(member -> member.address().raftPort()).containsExactly(7, 4, 4, 8);
        assertThat(running(added, 1).add(neighbour)).isEqualTo(added);
        assertThat(running(added, 1).move(address(1))).isEqualTo(added);
    }

    @Test
    void aNewDiskIsAdmittedOnlyWhenTheOldOneHasNoVoteLeft() {
        Membership replacing = running(THREE, 1, 2).replace(address(3));
        assertThat(advance(replacing, "n1 n2", "n1 n2 n3")).isEqualTo(replacing);
        assertThat(advance(replacing, "n1 n2")).as("a tablet without a leader").isEqualTo(replacing);
        Membership joining = advance(advance(replacing, "n1 n2", "n1 n2"), "n1 n2", "n1 n2");
        assertThat(joining.in(MemberState.JOINING)).containsExactly(PeerId.parse("n3.fresh"));
        assertThat(joining.stateOf(PeerId.parse("n3"))).isEmpty();
    }

    @Test
    void aNodeHasJoinedWhenTheLeadersAndItsOwnReplicasKnowThatItVotes() {
        Membership joining = THREE.with(new ClusterMember(address(3), "fresh", MemberState.JOINING));
        String all = "n1 n2 n3.fresh";
        List<String> following = List.of("FOLLOWER", "FOLLOWER");
        assertThat(advance(joining, following, all, "n1 n2")).isEqualTo(joining);
        assertThat(advance(joining, List.of("FOLLOWER", "STARTING"), all, all)).isEqualTo(joining);
        assertThat(advance(joining, following, all, all).in(MemberState.ACTIVE)).hasSize(3);
    }

    @Test
    void theMembersFileIsReadBackOrRefused(@TempDir Path directory) throws IOException {
        MembersFile.write(directory, THREE);
        assertThat(MembersFile.read(directory)).contains(THREE);
        Files.writeString(directory.resolve("members.txt"), "");
        assertThatThrownBy(() -> MembersFile.read(directory)).hasMessageContaining("is damaged");
    }

    @Test
    void onlyADeadMemberIsSuspendedAndThreeVotersRemain() {
        Membership four = THREE.with(ClusterMember.founding(address(4)));
        PeerId third = PeerId.parse("n3");
        assertThat(running(THREE, 1, 2).suspend(third)).isEqualTo(THREE);
        assertThat(running(four, 1, 2, 3, 4).suspend(third)).isEqualTo(four);
        assertThat(running(four, 1).suspend(third)).isEqualTo(four);

        Membership rejoining = four.with(four.members().get(2).withState(MemberState.JOINING));
        assertThat(running(rejoining, 1, 2).suspend(third).stateOf(third)).contains(MemberState.SUSPENDING);

        Membership suspending = running(four, 1, 2, 4).suspend(third);
        assertThat(advance(suspending, "n1 n2 n3 n4", "n1 n2 n4").voters()).contains(third);
        Membership suspended = advance(suspending, "n1 n2 n4", "n1 n2 n4");
        assertThat(suspended.stateOf(third)).contains(MemberState.SUSPENDED);
        assertThat(suspended.voters()).doesNotContain(third);
        assertThat(advance(suspended, "n1 n2 n4", "n1 n2 n4"))
                .as("with another disk at its address")
                .isEqualTo(suspended);
        assertThat(running(suspended, 1, 2).remove(node(3)).find(node(3))).isEmpty();
    }

    /** Advances a cluster of two tablets that n1 leads with these voters, while n3 waits with an empty disk. */
    private static Membership advance(Membership current, String... voters) {
        return advance(current, List.of(), voters);
    }

    /** The same while n3 has replicas in these roles. */
    private static Membership advance(Membership current, List<String> roles, String... voters) {
        StatusResponse.Builder fresh =
                StatusResponse.newBuilder().setIncarnation("fresh").setFormat(Format.NEWEST);
        roles.forEach(role -> fresh.addReplicasBuilder().setRole(role));
        StatusResponse.Builder leader =
                StatusResponse.newBuilder().setFormed(true).setMembership(MembershipCodec.toRecord(current));
        for (int tablet = 0; tablet < voters.length; tablet++) {
            leader.addReplicas(ReplicaReport.newBuilder()
                    .setTablet(tablet)
                    .setRole("LEADER")
                    .setReady(true)
                    .addAllVoters(List.of(voters[tablet].split(" "))));
        }
        return new MemberChanges(current, Map.of(node(1), leader.build(), node(3), fresh.build()))
                .advance(2, Placement.INITIAL, Format.NEWEST);
    }

    private static MemberChanges running(Membership current, int... numbers) {
        return new MemberChanges(
                current,
                IntStream.of(numbers)
                        .boxed()
                        .collect(Collectors.toMap(
                                MemberChangesTest::node,
                                number -> StatusResponse.newBuilder()
                                        .setFormed(true)
                                        .build())));
    }

    private static NodeId node(int number) {
        return new NodeId("n" + number);
    }

    private static NodeAddress address(int number) {
        return new NodeAddress(node(number), "host" + number, 1, 2, 3);
    }
}
