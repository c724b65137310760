package io.sluice.node.raft;

import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.command.codec.EntryCodec;
import io.sluice.node.fixture.Ports;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.raft.api.LogPosition;
import io.sluice.node.raft.api.PiggybackedReceive;
import io.sluice.node.raft.api.RaftConfig;
import io.sluice.node.raft.api.RaftLimits;
import io.sluice.node.raft.api.RaftParts;
import io.sluice.node.raft.api.TabletListener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.ExitUtils;

/** Three nodes on loopback in one JVM. */
public final class TestCluster implements AutoCloseable {
    public static final TabletId TABLET = new TabletId(1);
    public static final RaftLimits LIMITS = new RaftLimits(
            4L << 20,
            2,
            Duration.ofSeconds(10),
            1_000_000,
            1L << 40,
            Duration.ofHours(1),
            2_000,
            1,
            1,
            Duration.ofMillis(500));

    public final SortedMap<NodeId, String> peers = new TreeMap<>();
    public final Map<NodeId, RaftHost> hosts = new ConcurrentHashMap<>();
    private final Map<NodeId, PeerPort> ports = new ConcurrentHashMap<>();
    private final Map<NodeId, AtomicLong> entriesApplied = new ConcurrentHashMap<>();
    public final List<Throwable> fatal = new CopyOnWriteArrayList<>();
    public final List<String> heard = new CopyOnWriteArrayList<>();
    final Applying applying = new Applying();
    /** By how much the clocks of all nodes are ahead. */
    final AtomicLong clocksAheadMillis = new AtomicLong();

    public final ImageStores images = new ImageStores();
    private final AtomicLong calls = new AtomicLong();
    private final Path root;
    private final UnaryOperator<RaftConfig> adjust;

    public TestCluster(Path root) {
        this(root, UnaryOperator.identity());
    }

    public TestCluster(Path root, UnaryOperator<RaftConfig> adjust) {
        ExitUtils.disableSystemExit();
        this.adjust = adjust;
        this.root = root;
        for (int i = 1; i <= 3; i++) {
            NodeId node = new NodeId("n" + i);
            peers.put(node, "127.0.0.1:" + Ports.free());
        }
    }

    /** Heartbeats are rare, and a leader outlasts the stalls of a busy machine. */
    public static RaftConfig withLongTimeouts(RaftConfig usual) {
        return withElectionTimeout(usual, Duration.ofSeconds(4), Duration.ofSeconds(6));
    }

    public static RaftConfig withElectionTimeout(RaftConfig usual, Duration min, Duration max) {
        return new RaftConfig(
                usual.node(),
                usual.clusterId(),
                usual.peers(),
                usual.directory(),
                min,
                max,
                usual.limits(),
                usual.tls());
    }

    /** Closes the cluster if it fails, because the caller does not hold it yet. */
    public TestCluster startAll(RaftLimits limits) throws IOException {
        try {
            for (NodeId node : peers.keySet()) {
                start(node, limits);
            }
            for (NodeId node : peers.keySet()) {
                host(node).create(TABLET, List.copyOf(peers.keySet())).join();
            }
            return this;
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    public void start(NodeId node, RaftLimits limits) throws IOException {
        start(node, limits, parts(node));
    }

    void start(NodeId node, RaftLimits limits, RaftParts parts) throws IOException {
        RaftConfig config = adjust.apply(
                RaftConfig.of(node, "test", peers, root.resolve(node.value())).with(limits));
        PeerPort port = new PeerPort(config);
        try {
            hosts.put(node, RaftHost.start(config, parts));
        } catch (IOException | RuntimeException e) {
            port.close();
            throw e;
        }
        ports.put(node, port);
        port.serve(host(node).transport().server());
    }

    RaftParts parts(NodeId node) {
        return new RaftParts(
                tablet -> new TallyMachine(entriesApplied(node), () -> applying.await(node)),
                images,
                new Listener(node),
                this::fetch,
                () -> System.currentTimeMillis() + clocksAheadMillis.get(),
                new SimpleMeterRegistry(),
                fatal::add);
    }

    /** How many entries a node has applied in this test, those it applied again included. */
    public AtomicLong entriesApplied(NodeId node) {
        return entriesApplied.computeIfAbsent(node, unused -> new AtomicLong());
    }

    public Path directory(NodeId node) {
        return root.resolve(node.value());
    }

    public void stop(NodeId node) {
        RaftHost host = hosts.remove(node);
        if (host != null) {
            host.close();
        }
        Optional.ofNullable(ports.remove(node)).ifPresent(PeerPort::close);
    }

    public RaftHost host(NodeId node) {
        RaftHost host = hosts.get(node);
        if (host == null) {
            throw new IllegalStateException(node + " is down");
        }
        return host;
    }

    public NodeId leader() {
        return await().pollDelay(Duration.ZERO)
                .pollInterval(10, TimeUnit.MILLISECONDS)
                .pollInSameThread()
                .atMost(15, TimeUnit.SECONDS)
                .until(
                        () -> hosts.keySet().stream()
                                .filter(node -> host(node).leads(TABLET))
                                .findFirst(),
                        Optional::isPresent)
                .orElseThrow();
    }

    public List<NodeId> followers() {
        NodeId leader = leader();
        return hosts.keySet().stream().filter(node -> !node.equals(leader)).toList();
    }

    public CompletableFuture<Reply> propose(NodeId node, int payloadBytes) {
        return propose(node, command(payloadBytes));
    }

    public CompletableFuture<Reply> propose(NodeId node, Command command) {
        RequestId id = new RequestId(7, calls.incrementAndGet());
        return host(node).propose(TABLET, id, command, EntryCodec.encodeItem(id, command));
    }

    /** Proposes to whoever leads until it succeeds. */
    public long proposeAnywhere() {
        return proposeAnywhere(1, 10).get(0);
    }

    /**
     * Proposes to whoever leads until all succeed, so some may be applied twice. For tests that only need a long log:
     * on a busy machine a stall of one second costs the leader its lead.
     */
    public List<Long> proposeAnywhere(int count, int payloadBytes) {
        return await().pollDelay(Duration.ZERO)
                .pollInterval(10, TimeUnit.MILLISECONDS)
                .pollInSameThread()
                .atMost(30, TimeUnit.SECONDS)
                .ignoreExceptions()
                .until(() -> proposeMany(leader(), count, payloadBytes), any -> true);
    }

    public List<Long> proposeMany(NodeId node, int count, int payloadBytes) {
        List<CompletableFuture<Reply>> replies = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            replies.add(propose(node, payloadBytes));
        }
        return replies.stream()
                .map(reply -> ((QueueReply.SentOne) reply.join()).sequence())
                .toList();
    }

    public static Command command(int payloadBytes) {
        return new QueueCommand.Send(
                new ResourceId(1),
                List.of(new Outgoing(new Bytes(new byte[payloadBytes]), payloadBytes, OptionalLong.empty())));
    }

    public long appliedIndex(NodeId node) {
        return host(node).replica(TABLET).orElseThrow().appliedIndex();
    }

    public RaftLog log(NodeId node) {
        return division(node).getRaftLog();
    }

    RaftServer.Division division(NodeId node) {
        TabletStateMachine machine = host(node).hosted(TABLET).orElseThrow().stateMachine();
        return Objects.requireNonNull(machine.division());
    }

    /** How far the log of a node is durable. */
    long flushedIndex(NodeId node) {
        TabletStateMachine machine = host(node).hosted(TABLET).orElseThrow().stateMachine();
        return Optional.ofNullable(machine.division())
                .map(division -> division.getRaftLog().getFlushIndex())
                .orElse(-1L);
    }

    /** What a node has in its log and has not applied. */
    long unappliedBytes(NodeId node) {
        return host(node).hosted(TABLET).orElseThrow().stateMachine().unappliedBytes();
    }

    /** Holds up the applying of one node. */
    static final class Applying {
        private Optional<NodeId> heldUp = Optional.empty();

        synchronized void holdUp(NodeId node) {
            heldUp = Optional.of(node);
        }

        synchronized void goOn() {
            heldUp = Optional.empty();
            notifyAll();
        }

        private synchronized void await(NodeId node) {
            try {
                while (heldUp.isPresent() && heldUp.get().equals(node)) {
                    wait();
                }
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    @Override
    public void close() {
        applying.goOn();
        CompletableFuture.allOf(hosts.keySet().stream()
                        .map(node -> CompletableFuture.runAsync(() -> stop(node), task -> new Thread(task).start()))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
    }

    private LogPosition fetch(NodeId from, TabletId tablet, Path into, Path own, Path downloads) throws IOException {
        return host(from).copies().withCheckpoint(tablet, (directory, position) -> {
            try (Stream<Path> files = Files.walk(directory)) {
                files.filter(Files::isRegularFile)
                        .forEach(file -> copy(file, into.resolve(directory.relativize(file))));
            }
            return position;
        });
    }

    private static void copy(Path from, Path to) {
        try {
            Files.createDirectories(to.getParent());
            Files.copy(from, to);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private final class Listener implements TabletListener {
        private final NodeId node;

        Listener(NodeId node) {
            this.node = node;
        }

        @Override
        public void leaderReady(TabletId tablet, long term) {
            heard.add(node + " ready");
        }

        @Override
        public void leaderLost(TabletId tablet) {
            heard.add(node + " lost");
        }

        @Override
        public void applied(TabletId tablet, List<Effect> effects, boolean leading) {}

        @Override
        public List<PiggybackedReceive> piggybackedReceives(TabletId tablet, List<Entry.Item> entry) {
            return List.of();
        }

        @Override
        public void installed(TabletId tablet) {
            heard.add(node + " installed");
        }
    }
}
