package io.sluice.client.backup;

import io.sluice.api.v1.BackupManifest;
import io.sluice.api.v1.OpenSnapshotResponse;
import io.sluice.api.v1.TabletSnapshot;
import io.sluice.client.MemberClient;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import io.sluice.client.TabletInfo;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The nodes that one attempt reads from: the main one, and another for each tablet that not every node holds. */
final class Sources implements AutoCloseable {
    private final SluiceClient client;
    private final Function<MemberClient.Member, SourceNode> connect;
    private final SourceNode main;
    private final Map<Integer, String> preferred;
    private final Map<String, SourceNode> nodes = new TreeMap<>();
    private final Map<Integer, SourceNode> byTablet = new TreeMap<>();
    private final Map<Integer, String> successors = new HashMap<>();

    /** Takes the preferred node of each tablet, and changes it for the next attempt when a node fails. */
    Sources(
            SluiceClient client,
            Function<MemberClient.Member, SourceNode> connect,
            MemberClient.Member main,
            Map<Integer, String> preferred) {
        this.client = client;
        this.connect = connect;
        this.main = connect.apply(main);
        this.preferred = preferred;
        nodes.put(main.nodeId(), this.main);
    }

    /** The node that stored files are from. */
    static String origin(BackupManifest manifest, TabletSnapshot tablet) {
        return tablet.getNodeId().isEmpty() ? manifest.getNodeId() : tablet.getNodeId();
    }

    SourceNode main() {
        return main;
    }

    String nodeId(int tablet) {
        return call(tablet, SourceNode::nodeId);
    }

    <R> R call(int tablet, Function<SourceNode, R> call) {
        if (!byTablet.containsKey(tablet)) {
            assignNewTablets();
        }
        return callFor(List.of(tablet), () -> call.apply(byTablet.getOrDefault(tablet, main)));
    }

    /** Has the next attempt read a tablet from another node. */
    void avoid(int tablet) {
        preferred.put(tablet, successors.getOrDefault(tablet, ""));
    }

    OpenSnapshotResponse openSnapshot() {
        assignNewTablets();
        OpenSnapshotResponse.Builder whole = OpenSnapshotResponse.newBuilder();
        Map<Integer, TabletSnapshot> taken = new TreeMap<>();
        for (SourceNode node : nodes.values()) {
            List<Integer> tablets = byTablet.keySet().stream()
                    .filter(tablet -> node.equals(byTablet.get(tablet)))
                    .toList();
            OpenSnapshotResponse part = callFor(tablets, () -> node.openSnapshot(tablets));
            whole.setClusterId(part.getClusterId());
            part.getTabletsList()
                    .forEach(tablet -> taken.put(
                            tablet.getTabletId(),
                            tablet.toBuilder().setNodeId(node.nodeId()).build()));
        }
        return whole.addAllTablets(taken.values()).build();
    }

    void closeSnapshot() {
        nodes.values().forEach(SourceNode::closeSnapshot);
    }

    @Override
    public void close() {
        nodes.values().forEach(SourceNode::close);
    }

    private <R> R callFor(List<Integer> tablets, Supplier<R> call) {
        try {
            return call.get();
        } catch (SluiceException.Unavailable e) {
            tablets.forEach(this::avoid);
            throw e;
        }
    }

    private void assignNewTablets() {
        List<MemberClient.Member> members = client.members().list().members();
        List<TabletInfo> tablets = listTablets();
        for (TabletInfo tablet : tablets) {
            byTablet.computeIfAbsent(
                    tablet.tabletId(),
                    id -> tablet.replicas().size() == tablets.get(0).replicas().size()
                            ? main
                            : choose(tablet, members));
        }
    }

    /** A key from before placement may lack this permission. The main node then serves all tablets, or refuses. */
    private List<TabletInfo> listTablets() {
        try {
            return client.admin().tablets();
        } catch (SluiceException.Rejected denied) {
            IntStream.range(0, main.logEnds().getIndexesCount()).forEach(tablet -> byTablet.putIfAbsent(tablet, main));
            return List.of();
        }
    }

    private SourceNode choose(TabletInfo tablet, List<MemberClient.Member> members) {
        List<MemberClient.Member> holders = members.stream()
                .filter(member -> tablet.replicas().stream()
                        .anyMatch(replica ->
                                replica.reachable() && replica.nodeId().equals(member.nodeId())))
                .toList();
        if (holders.isEmpty()) {
            throw new SluiceException.Unavailable("no node with tablet " + tablet.tabletId() + " is reachable");
        }
        List<String> ids = holders.stream().map(MemberClient.Member::nodeId).toList();
        int chosen = Math.max(0, ids.indexOf(preferred.getOrDefault(tablet.tabletId(), main.nodeId())));
        successors.put(tablet.tabletId(), ids.get((chosen + 1) % ids.size()));
        return nodes.computeIfAbsent(ids.get(chosen), id -> connect.apply(holders.get(chosen)));
    }
}
