package io.sluice.cluster.random;

import com.google.common.collect.Sets;
import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.MetadataUtils;
import io.sluice.cluster.harness.Endpoint;
import io.sluice.cluster.harness.NodeProcess;
import io.sluice.peer.v1.PeerServiceGrpc;
import io.sluice.peer.v1.QueryReplicaRequest;
import io.sluice.peer.v1.ReplicaReport;
import io.sluice.peer.v1.StatusRequest;
import io.sluice.peer.v1.StatusResponse;
import io.sluice.record.v1.DescribeClusterQuery;
import io.sluice.record.v1.MembershipRecord;
import io.sluice.record.v1.PeerIdRecord;
import io.sluice.record.v1.PlacementRecord;
import io.sluice.record.v1.QueryRecord;
import io.sluice.record.v1.ReplicaSetRecord;
import io.sluice.record.v1.ReplyRecord;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The newest members and placement that any node has shown, and each node's replicas. It asks the peer ports directly,
 * so it needs no leader and no working link. For one thread.
 */
final class ClusterView implements AutoCloseable {
    private static final Set<Integer> ACTIVE = Set.of(1);
    private static final Set<Integer> VOTING_BEFORE_CHANGES = Set.of(1, 4, 5, 6);
    private static final Set<Integer> VOTING_DURING_CHANGES = Set.of(1, 3, 4, 5, 6);

    private final Map<String, Endpoint> peers = new TreeMap<>();
    private final Map<String, StatusResponse> statuses = new TreeMap<>();
    private MembershipRecord membership = MembershipRecord.getDefaultInstance();
    private PlacementRecord placement = PlacementRecord.getDefaultInstance();
    private int tablets;

    ClusterView(List<NodeProcess> nodes) {
        nodes.forEach(node -> peers.put(node.id(), new Endpoint(node.id(), node.peerPort())));
    }

    void refresh() {
        statuses.clear();
        peers.forEach(this::ask);
    }

    private void ask(String node, Endpoint peer) {
        Metadata addressee = new Metadata();
        addressee.put(Metadata.Key.of("sluice-to", Metadata.ASCII_STRING_MARSHALLER), node);
        var stub = PeerServiceGrpc.newBlockingStub(peer.channel())
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(addressee))
                .withDeadlineAfter(Duration.ofSeconds(5));
        try {
            StatusResponse status = stub.status(StatusRequest.getDefaultInstance());
            statuses.put(node, status);
            if (status.getMembership().getEpoch() > membership.getEpoch()) {
                membership = status.getMembership();
            }
            if (status.getReplicasCount() > 0) {
                QueryRecord.Builder query =
                        QueryRecord.newBuilder().setDescribeCluster(DescribeClusterQuery.getDefaultInstance());
                var cluster = ReplyRecord.parseFrom(stub.queryReplica(QueryReplicaRequest.newBuilder()
                                        .setQuery(query.build().toByteString())
                                        .build())
                                .getReply())
                        .getCluster();
                tablets = Math.max(tablets, cluster.getTabletsCount());
                if (cluster.getPlacement().getEpoch() > placement.getEpoch()) {
                    placement = cluster.getPlacement();
                }
            }
        } catch (StatusRuntimeException | InvalidProtocolBufferException down) {
            // What it knew is seen after its restart.
        }
    }

    /** The number of tablets, with the catalog. */
    int tablets() {
        return tablets;
    }

    List<String> activeMembers() {
        return members(ACTIVE);
    }

    /** The nodes that are members, and are not being removed. */
    List<String> stayingMembers() {
        return members(Set.of(1, 2, 3, 6, 7));
    }

    List<String> voters(int tablet) {
        return configurations(tablet).get(0);
    }

    /** Whether the other nodes have a majority of every tablet, before, during and after its running change. */
    boolean canDoWithout(Set<String> absent) {
        return IntStream.range(0, tablets)
                .allMatch(tablet -> configurations(tablet).stream()
                        .allMatch(voters -> 2
                                        * voters.stream()
                                                .filter(node -> !absent.contains(node) && !lacks(node, tablet))
                                                .count()
                                > voters.size()));
    }

    /** The tablets of which none of these nodes is a ready leader. */
    List<Integer> leaderlessAmong(Set<String> nodes) {
        return IntStream.range(0, tablets)
                .filter(tablet -> nodes.stream()
                        .flatMap(this::replicas)
                        .noneMatch(replica -> replica.getTablet() == tablet && replica.getReady()))
                .boxed()
                .toList();
    }

    /** The tablets that are not moving, and whose leader among these nodes has other voters than the catalog. */
    List<Integer> misplacedAmong(Set<String> nodes) {
        return placement.getSetsList().stream()
                .filter(set -> set.getTargetCount() == 0 && set.getCreatedCount() == 0)
                .filter(set -> nodes.stream()
                        .flatMap(this::replicas)
                        .filter(replica -> replica.getTablet() == set.getTablet())
                        .flatMap(replica -> replica.getVotersList().stream())
                        .anyMatch(peer -> !names(set.getVotersList()).contains(peer.replaceFirst("[.].*", ""))))
                .map(ReplicaSetRecord::getTablet)
                .toList();
    }

    /** A damaged replica is closed, and no part of a majority. */
    private boolean lacks(String node, int tablet) {
        return statuses.containsKey(node) && replicas(node).noneMatch(replica -> replica.getTablet() == tablet);
    }

    private Stream<ReplicaReport> replicas(String node) {
        return statuses.getOrDefault(node, StatusResponse.getDefaultInstance()).getReplicasList().stream();
    }

    private List<List<String>> configurations(int tablet) {
        for (ReplicaSetRecord set : placement.getSetsList()) {
            if (set.getTablet() == tablet) {
                // A move adds before it removes. A cancelled one has no target.
                return Stream.of(set.getVotersList(), set.getTargetList(), set.getCreatedList())
                        .filter(voters -> !voters.isEmpty())
                        .map(ClusterView::names)
                        .toList();
            }
        }
        return Stream.concat(
                        Stream.of(members(VOTING_BEFORE_CHANGES)),
                        votersBetween(members(ACTIVE), members(VOTING_DURING_CHANGES)))
                .toList();
    }

    /** Voters change one at a time and in any order, so any subset of the joining and leaving members may vote. */
    static Stream<List<String>> votersBetween(List<String> fewest, List<String> most) {
        return Sets.powerSet(new TreeSet<>(most)).stream()
                .filter(voters -> voters.containsAll(fewest))
                .map(List::copyOf);
    }

    private List<String> members(Set<Integer> states) {
        return membership.getEpoch() == 0
                ? List.copyOf(peers.keySet())
                : membership.getMembersList().stream()
                        .filter(member -> states.contains(member.getState()))
                        .map(member -> member.getAddress().getNode())
                        .toList();
    }

    private static List<String> names(List<PeerIdRecord> peers) {
        return peers.stream().map(PeerIdRecord::getNode).toList();
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (String node : peers.keySet()) {
            StatusResponse status = statuses.get(node);
            text.append(node + (status == null ? " does not answer" : " reaches " + status.getReachedList()) + "\n");
        }
        for (int tablet = 0; tablet < tablets; tablet++) {
            text.append("t" + tablet + " has the voters "
                    + configurations(tablet).stream().distinct().toList() + "\n");
            for (String node : peers.keySet()) {
                for (ReplicaReport one : replicas(node).toList()) {
                    if (one.getTablet() == tablet) {
                        text.append("  %s %s ready=%b term=%d leader=%s committed=%d applied=%d voters=%s\n"
                                .formatted(
                                        node,
                                        one.getRole(),
                                        one.getReady(),
                                        one.getTerm(),
                                        one.getLeader(),
                                        one.getCommitIndex(),
                                        one.getAppliedIndex(),
                                        one.getVotersList()));
                    }
                }
            }
        }
        return text.toString();
    }

    @Override
    public void close() {
        peers.values().forEach(Endpoint::close);
    }
}
