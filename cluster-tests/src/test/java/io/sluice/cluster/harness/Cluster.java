package io.sluice.cluster.harness;

import static org.awaitility.Awaitility.await;

import io.grpc.StatusRuntimeException;
import io.sluice.api.v1.CompareReplicasRequest;
import io.sluice.api.v1.CompareReplicasResponse;
import io.sluice.api.v1.CreateQueueRequest;
import io.sluice.api.v1.DescribePlacementRequest;
import io.sluice.api.v1.DescribePlacementResponse;
import io.sluice.api.v1.ListNodesRequest;
import io.sluice.api.v1.ListTabletsRequest;
import io.sluice.api.v1.NodeStatus;
import io.sluice.api.v1.PlacementServiceGrpc;
import io.sluice.api.v1.TabletStatus;
import io.sluice.client.AccessCredentials;
import io.sluice.client.SluiceClient;
import io.sluice.cluster.check.ReplicaCheck;
import io.sluice.cluster.check.Violation;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.awaitility.core.ConditionTimeoutException;

/** Some nodes on this machine, each a process with ports, directory and log of its own. */
public final class Cluster implements AutoCloseable {
    /** Within this a cluster is whole again after any fault (C4). */
    public static final Duration HEALTHY_WITHIN = Duration.ofSeconds(60);

    private static final Duration COMPARED_WITHIN = Duration.ofSeconds(20);
    private static final Duration POLL = Duration.ofMillis(100);

    private final Path directory;
    private final List<NodeProcess> nodes = new CopyOnWriteArrayList<>();
    private final List<Endpoint> endpoints = new CopyOnWriteArrayList<>();

    /** Endpoints of former nodes and addresses, which running loads still call. */
    private final List<Endpoint> formerEndpoints = new ArrayList<>();

    private final ClusterPlan plan;

    private String bearer;
    private final Thread killer = new Thread(this::kill, "cluster-killer");

    private Cluster(ClusterPlan plan, Path directory) throws IOException {
        this.plan = plan;

        this.bearer = plan.bearer();
        this.directory = directory;
    }

    /** Starts new nodes, in a directory that is emptied before, and waits until every tablet has a leader. */
    public static Cluster start(ClusterPlan plan, Path directory) throws IOException {
        ClassArchive.writeIfWanted();
        Cluster cluster = prepare(plan, directory, "n");
        try {
            cluster.nodes.forEach(NodeProcess::start);
            cluster.awaitLed();
            return cluster;
        } catch (RuntimeException e) {
            cluster.close();
            throw new IllegalStateException("the cluster did not start; see the logs in " + cluster.directory, e);
        }
    }

    /** Writes the configurations of nodes whose ids begin with a prefix, and starts none. */
    public static Cluster prepare(ClusterPlan plan, Path directory, String prefix) throws IOException {

        Directories.delete(directory);
        Cluster cluster = new Cluster(plan, Files.createDirectories(directory).toAbsolutePath());
        if (plan.tls()) {
            Certificates.in(cluster.directory).issue();
        }
        for (int number = 1; number <= plan.nodes(); number++) {
            cluster.prepareNode(prefix + number, number);
        }
        cluster.rewriteConfigurations();
        Runtime.getRuntime().addShutdownHook(cluster.killer); // no node outlives the tests
        return cluster;
    }

    /**
     * Prepares a node on a host, with new ports. It has the data of an earlier node of its id. Only its own
     * configuration names it.
     */
    public NodeProcess prepareNode(String id, int host) throws IOException {
        List<Integer> ports = Ports.free(4);
        Member member = new Member(id, plan.host(host), ports.get(0), ports.get(1), ports.get(2), ports.get(3));
        Path data = plan.dataDirectories().getOrDefault(host, directory.resolve(id + "-data"));
        NodeProcess node = new NodeProcess(member, host, directory, data.toAbsolutePath(), plan);
        endpoints.add(new Endpoint(
                id,
                member.host(),
                member.grpcPort(),
                plan.tls() ? Optional.of(Certificates.in(directory).authorities()) : Optional.empty(),
                bearer));
        nodes.add(node);
        node.writeConfiguration(nodes.stream().map(NodeProcess::member).toList());
        return node;
    }

    /** Lists all present nodes in every configuration. */
    public void rewriteConfigurations() throws IOException {
        for (NodeProcess node : nodes) {
            node.writeConfiguration(nodes.stream().map(NodeProcess::member).toList());
        }
    }

    /** Kills a node and no longer counts it. */
    public void forget(NodeProcess node) {
        node.kill();
        formerEndpoints.add(endpoints.remove(nodes.indexOf(node)));
        nodes.remove(node);
    }

    String bearer() {
        return bearer;
    }

    /** The node with this number, counted from 1. */
    public NodeProcess node(int number) {
        return nodes.get(number - 1);
    }

    /** A client of all nodes whose calls outlast a restart of the cluster. */
    public SluiceClient client() {
        SluiceClient.Builder builder = SluiceClient.builder(
                        endpoints().stream().map(Endpoint::address).toArray(String[]::new))
                .callTimeout(HEALTHY_WITHIN.multipliedBy(2))
                .attemptTimeout(Duration.ofSeconds(3));
        if (!bearer.isEmpty()) {
            String[] key = bearer.split(":", 2);
            builder.credentials(new AccessCredentials(key[0], key[1]));
        }
        return builder.build();
    }

    /** The node with this id. */
    public NodeProcess node(String id) {
        return nodes.stream()
                .filter(node -> node.id().equals(id))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no node '" + id + "'"));
    }

    /** All nodes in order of their numbers. */
    public List<NodeProcess> nodes() {
        return List.copyOf(nodes);
    }

    /** The gRPC faces in the same order. */
    public List<Endpoint> endpoints() {
        return List.copyOf(endpoints);
    }

    /** The gRPC face of one node. */
    public Endpoint endpoint(NodeProcess node) {
        return endpoints.get(nodes.indexOf(node));
    }

    /** Address of a node's HTTP face. */
    public String httpAddress(NodeProcess node) {
        return (plan.tls() ? "https://" : "http://") + node.member().host() + ":"
                + node.member().httpPort();
    }

    /** Whether a node without TLS answers {@code /readyz} with success. */
    public boolean isReady(NodeProcess node) {
        try {
            HttpURLConnection probe = (HttpURLConnection)
                    URI.create(httpAddress(node) + "/readyz").toURL().openConnection();
            probe.setReadTimeout((int) HEALTHY_WITHIN.toMillis());
            return probe.getResponseCode() == HttpURLConnection.HTTP_OK;
        } catch (IOException notListening) {
            return false;
        }
    }

    /** Brings this access key, {@code ID:SECRET}, with all further calls of the harness. */
    void callAs(String bearer) {
        this.bearer = bearer;
        for (int i = 0; i < nodes.size(); i++) {
            Member member = nodes.get(i).member();
            endpoints
                    .set(i, new Endpoint(member.id(), member.host(), member.grpcPort(), Optional.empty(), bearer))
                    .close();
        }
    }

    /** The lines in which the nodes said why they ended by themselves, over all their starts. */
    public List<String> reasonsForEnding() throws IOException {
        List<String> reasons = new ArrayList<>();
        for (NodeProcess node : nodes) {
            node.reasonsForEnding().forEach(reason -> reasons.add(node + " " + reason));
        }
        return reasons;
    }

    /** Where configuration, logs and data are. */
    public Path directory() {
        return directory;
    }

    /** Creates a queue, waiting until some node can. Attributes are by AWS name. */
    public String createQueue(String name, Map<String, String> attributes) {
        CreateQueueRequest request = CreateQueueRequest.newBuilder()
                .setQueueName(name)
                .putAllAttributes(attributes)
                .build();
        return anyNode("create the queue " + name, endpoint -> endpoint.queues().createQueue(request))
                .getQueueUrl();
    }

    /** The tablets as any node that answers describes them. */
    public List<TabletStatus> tablets() {
        return anyNode(
                        "list tablets",
                        endpoint -> endpoint.admin().listTablets(ListTabletsRequest.getDefaultInstance()))
                .getTabletsList();
    }

    /** The nodes as any node that answers describes them. */
    public List<NodeStatus> nodeStatuses() {
        return anyNode("list nodes", endpoint -> endpoint.admin().listNodes(ListNodesRequest.getDefaultInstance()))
                .getNodesList();
    }

    /** The node that leads the data tablet with the most resources: that of the only queue, if there is one. */
    public NodeProcess leader() {
        return node(busiest().getLeaderNodeId());
    }

    /** The data tablet with the most resources; waits for it to have a leader. */
    public TabletStatus busiest() {
        return await("a leader of the busiest tablet, see " + directory)
                .atMost(HEALTHY_WITHIN)
                .pollInterval(POLL)
                .ignoreExceptionsInstanceOf(NoAnswer.class)
                .until(
                        this::findBusiest,
                        found -> found.map(tablet -> !tablet.getLeaderNodeId().isEmpty())
                                .orElse(false))
                .orElseThrow();
    }

    /** Waits until deleted resources are gone, so that the next one makes its tablet the busiest. */
    public void awaitNoResources() {
        await("no resources, see " + directory)
                .atMost(HEALTHY_WITHIN)
                .until(() -> busiest().getResources() == 0);
    }

    private Optional<TabletStatus> findBusiest() {
        return tablets().stream()
                .filter(tablet -> tablet.getTabletId() > 0)
                .max(Comparator.comparingLong(TabletStatus::getResources));
    }

    /** A node that runs and does not lead the busiest tablet. */
    public NodeProcess follower() {
        return otherThan(leader());
    }

    /** The first node that runs and is not this one. */
    public NodeProcess otherThan(NodeProcess one) {
        return nodes.stream()
                .filter(node -> node.isAlive() && node != one)
                .findFirst()
                .orElseThrow();
    }

    /** The node that leads the tablet of this very queue; waits until all nodes that run agree on one that runs. */
    public NodeProcess leaderOf(String queueUrl) {
        return await("one leader of " + queueUrl + ", see " + directory)
                .atMost(HEALTHY_WITHIN)
                .pollInterval(POLL)
                .ignoreExceptionsInstanceOf(StatusRuntimeException.class)
                .until(() -> findLeaderOf(queueUrl), Optional::isPresent)
                .orElseThrow();
    }

    private Optional<NodeProcess> findLeaderOf(String queueUrl) {
        List<String> named = nodes.stream()
                .filter(NodeProcess::isAlive)
                .map(node -> Requests.leaderAddress(endpoint(node), queueUrl))
                .distinct()
                .toList();
        return nodes.stream()
                .filter(node ->
                        node.isAlive() && named.equals(List.of(endpoint(node).address())))
                .findFirst();
    }

    /** The node that leads the catalog; waits for it to have a leader. */
    public NodeProcess catalogLeader() {
        return node(await("a leader of the catalog, see " + directory)
                .atMost(HEALTHY_WITHIN)
                .pollInterval(POLL)
                .ignoreExceptionsInstanceOf(NoAnswer.class)
                .until(() -> tablets().get(0).getLeaderNodeId(), id -> !id.isEmpty()));
    }

    /** Waits until every node answers and every tablet has a leader and all its replicas. */
    public void awaitLed() {
        await("every tablet led, see " + directory)
                .atMost(HEALTHY_WITHIN)
                .pollInterval(POLL)
                .ignoreExceptionsMatching(e -> e instanceof StatusRuntimeException)
                .until(this::isLed);
    }

    private boolean isLed() {
        for (NodeProcess node : nodes) {
            if (!node.isAlive()) {
                throw new IllegalStateException(node + " ended; see " + node.log());
            }
        }
        // Every node is asked itself: the others hold a dead one for reachable for a moment.
        return endpoints.stream().allMatch(this::seesAllLed);
    }

    private boolean seesAllLed(Endpoint endpoint) {
        List<NodeStatus> statuses = endpoint.admin()
                .listNodes(ListNodesRequest.getDefaultInstance())
                .getNodesList();
        List<TabletStatus> tablets = endpoint.admin()
                .listTablets(ListTabletsRequest.getDefaultInstance())
                .getTabletsList();
        return statuses.size() == nodes.size()
                && statuses.stream().allMatch(NodeStatus::getReachable)
                && tablets.size() > 1
                && tablets.stream().noneMatch(tablet -> tablet.getLeaderNodeId().isEmpty());
    }

    /** Waits until all replicas have applied all that is committed and are equal (C2); returns what is otherwise. */
    public List<Violation> awaitConverged() {
        return awaitConverged(HEALTHY_WITHIN);
    }

    /** The same with another deadline, for gigabytes of rows. */
    public List<Violation> awaitConverged(Duration within) {
        ReplicaCheck check = new ReplicaCheck(nodes.size(), dataReplicas());
        List<Violation> last = new ArrayList<>(List.of(new Violation("C2", "no node told how the replicas are")));
        try {
            await("replicas alike")
                    .atMost(within)
                    .pollInterval(POLL)
                    .ignoreExceptionsInstanceOf(NoAnswer.class)
                    .until(() -> {
                        List<Violation> found = new ArrayList<>(check.check(tablets()));
                        boolean differ = found.isEmpty() && compare(check, found);
                        last.clear();
                        last.addAll(found);
                        return found.isEmpty() || differ;
                    });
        } catch (ConditionTimeoutException e) {
            return List.copyOf(last); // what was still wrong at the deadline
        }
        return List.copyOf(last);
    }

    /** How many replicas a data tablet should have. */
    int dataReplicas() {
        int wanted = nodes.size() > 3 && nodeStatuses().stream().allMatch(node -> node.getFormat() >= 8)
                ? placement().getReplicas()
                : 0;
        return wanted == 0 ? nodes.size() : Math.min(wanted, nodes.size());
    }

    /** The placement as any node that answers describes it. */
    public DescribePlacementResponse placement() {
        return anyNode(
                "describe the placement",
                endpoint -> PlacementServiceGrpc.newBlockingStub(endpoint.channel())
                        .withDeadlineAfter(COMPARED_WITHIN)
                        .describePlacement(DescribePlacementRequest.getDefaultInstance()));
    }

    /** Adds what the digests of all replicas say; true when some differ, which no waiting makes good. */
    private boolean compare(ReplicaCheck check, List<Violation> found) {
        boolean differ = false;
        for (TabletStatus tablet : tablets()) {
            CompareReplicasResponse compared = compareReplicas(tablet.getTabletId());
            found.addAll(check.check(tablet.getTabletId(), compared));
            differ |= ReplicaCheck.differ(compared);
        }
        return differ;
    }

    /** Digests of all replicas of a tablet, as any node that answers has them from all nodes. */
    public CompareReplicasResponse compareReplicas(int tabletId) {
        CompareReplicasRequest request =
                CompareReplicasRequest.newBuilder().setTabletId(tabletId).build();
        return anyNode(
                "compare the replicas of tablet " + tabletId,
                endpoint -> endpoint.admin(COMPARED_WITHIN).compareReplicas(request));
    }

    /** None of the nodes that run could answer; another moment it may be otherwise. */
    private static final class NoAnswer extends IllegalStateException {
        private static final long serialVersionUID = 1L;

        NoAnswer(String text) {
            super(text);
        }
    }

    private <R> R anyNode(String what, Function<Endpoint, R> call) {
        StringBuilder failures = new StringBuilder();
        for (int i = 0; i < nodes.size(); i++) {
            if (nodes.get(i).isAlive()) {
                try {
                    return call.apply(endpoints.get(i));
                } catch (StatusRuntimeException e) {
                    failures.append(' ').append(nodes.get(i)).append(": ").append(e.getStatus());
                }
            }
        }
        throw new NoAnswer("no node could " + what + ";" + failures);
    }

    private void kill() {
        nodes.forEach(NodeProcess::kill);
    }

    /** Ends all nodes. Files stay. */
    @Override
    public void close() {
        endpoints.forEach(Endpoint::close);
        formerEndpoints.forEach(Endpoint::close);
        kill();
        try {
            Runtime.getRuntime().removeShutdownHook(killer);
        } catch (IllegalStateException e) {
            // The process is ending already; the hook runs once more and finds nothing to kill.
            killer.setName("cluster-killer-at-exit");
        }
    }
}
