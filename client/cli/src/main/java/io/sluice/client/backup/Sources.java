package io.sluice.client.backup;

import io.sluice.api.v1.AdminServiceGrpc;
import io.sluice.api.v1.BackupManifest;
import io.sluice.api.v1.NodeStatus;
import io.sluice.api.v1.OpenSnapshotResponse;
import io.sluice.api.v1.ReadLogResponse;
import io.sluice.api.v1.TabletSnapshot;
import io.sluice.api.v1.TabletStatus;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The nodes that one attempt reads from: the main one, and another for each tablet that not every node holds. */
final class Sources implements AutoCloseable {
    private final SluiceClient client;
    private final Function<NodeStatus, SourceNode> connect;
    private final SourceNode main;
    private final Map<Integer, String> preferred;
    private final Map<String, SourceNode> nodes = new TreeMap<>();
    private final Map<Integer, SourceNode> byTablet = new TreeMap<>();
    private final Map<Integer, String> successors = new HashMap<>();

    /** The reachable nodes with each tablet, as of the last {@link #refresh}. */
    private final Map<Integer, List<NodeStatus>> holders = new HashMap<>();

    /** Takes the preferred node of each tablet, and changes it for the next attempt when a node fails. */
    Sources(
            SluiceClient client,
            Function<NodeStatus, SourceNode> connect,
            NodeStatus main,
            Map<Integer, String> preferred) {
        this.client = client;
        this.connect = connect;
        this.main = connect.apply(main);
        this.preferred = preferred;
        nodes.put(main.getNodeId(), this.main);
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
            refresh();
        }
        return callFor(List.of(tablet), () -> call.apply(byTablet.getOrDefault(tablet, main)));
    }

    boolean hasNoReplica(int tablet) {
        return List.of().equals(holders.get(tablet));
    }

    /** Reads from the tablet's node, or from another if that has given it away or purged the entries. */
    ReadLogResponse readLog(int tablet, long from, boolean unapplied) {
        List<SourceNode> others = new ArrayList<>(holding(tablet));
        boolean holds = others.remove(byTablet.getOrDefault(tablet, main));
        ReadLogResponse read = holds || others.isEmpty()
                ? call(tablet, node -> node.readLog(tablet, from, unapplied))
                : others.remove(0).readLog(tablet, from, unapplied);
        while (read.getPurged() && !others.isEmpty()) {
            read = others.remove(0).readLog(tablet, from, unapplied);
        }
        return read;
    }

    /** Has every replica keep its log from there on. */
    void keepLog(int tablet, long from) {
        holding(tablet).stream()
                .map(node -> node.keepLog(tablet, from))
                .toList()
                .forEach(CompletableFuture::join);
    }

    private List<SourceNode> holding(int tablet) {
        return holders.getOrDefault(tablet, List.of()).stream().map(this::node).toList();
    }

    private SourceNode node(NodeStatus member) {
        return nodes.computeIfAbsent(member.getNodeId(), id -> connect.apply(member));
    }

    /** Has the next attempt read a tablet from another node. */
    void avoid(int tablet) {
        preferred.put(tablet, successors.getOrDefault(tablet, ""));
    }

    OpenSnapshotResponse openSnapshot() {
        byTablet.clear();
        refresh();
        OpenSnapshotResponse.Builder whole = OpenSnapshotResponse.newBuilder();
        Map<Integer, TabletSnapshot> taken = new TreeMap<>();
        for (SourceNode node : new LinkedHashSet<>(byTablet.values())) {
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
        Set.copyOf(byTablet.values()).forEach(SourceNode::closeSnapshot);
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

    /** Learns where the tablets are now, and gives each new one a node. */
    void refresh() {
        List<NodeStatus> members =
                client.services().call(AdminServiceGrpc.getListNodesMethod()).getNodesList();
        List<TabletStatus> tablets = listTablets();
        for (TabletStatus tablet : tablets) {
            List<NodeStatus> reachable = members.stream()
                    .filter(member -> tablet.getReplicasList().stream()
                            .anyMatch(replica -> replica.getReachable()
                                    && replica.getNodeId().equals(member.getNodeId())))
                    .toList();
            holders.put(tablet.getTabletId(), reachable);
            boolean everywhere = tablet.getReplicasList().size()
                    == tablets.get(0).getReplicasList().size();
            if (!reachable.isEmpty()) {
                byTablet.computeIfAbsent(
                        tablet.getTabletId(),
                        id -> everywhere && holding(id).contains(main) ? main : choose(tablet, reachable));
            }
        }
    }

    /** A key for backups may lack this permission. The main node then serves all tablets, or refuses. */
    private List<TabletStatus> listTablets() {
        try {
            return client.services()
                    .call(AdminServiceGrpc.getListTabletsMethod())
                    .getTabletsList();
        } catch (SluiceException.Rejected denied) {
            IntStream.range(0, main.logEnds().getIndexesCount()).forEach(tablet -> byTablet.putIfAbsent(tablet, main));
            return List.of();
        }
    }

    private SourceNode choose(TabletStatus tablet, List<NodeStatus> reachable) {
        List<String> ids = reachable.stream().map(NodeStatus::getNodeId).toList();
        int chosen = Math.max(0, ids.indexOf(preferred.getOrDefault(tablet.getTabletId(), main.nodeId())));
        successors.put(tablet.getTabletId(), ids.get((chosen + 1) % ids.size()));
        preferred.put(tablet.getTabletId(), ids.get(chosen));
        return node(reachable.get(chosen));
    }
}
