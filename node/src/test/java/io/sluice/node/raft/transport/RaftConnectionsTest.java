package io.sluice.node.raft.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.sluice.node.fixture.Ports;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.raft.PeerPort;
import io.sluice.node.raft.api.RaftConfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node calls another over real sockets. */
final class RaftConnectionsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final PeerId CALLEE = new PeerId(new NodeId("n2"), "");
    private static final RaftGroupId GROUP = RaftGroupId.randomId();

    /** The callee refuses the call with this id, and never answers the other. */
    private static final long REFUSED = -1;

    private static final long UNANSWERED = -2;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final List<Long> received = new CopyOnWriteArrayList<>();

    @TempDir
    private Path folder;

    @AfterEach
    void close() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    @Test
    void callsArriveInOrderAndOneThatFailsOrHangsAffectsNoOther() throws IOException {
        RaftConnections connections = caller(serve("n2"));

        CompletableFuture<?> unanswered = append(connections, UNANSWERED, 1);
        CompletableFuture<?> refused = append(connections, REFUSED, 1);
        var replies = LongStream.range(0, 20)
                .mapToObj(id -> append(connections, id, 1 << 20))
                .toList();

        assertThat(refused).failsWithin(TIMEOUT).withThrowableThat().withMessageContaining("no room");
        assertThat(replies.stream().map(reply -> reply.join().getServerReply().getCallId()))
                .containsExactlyElementsOf(LongStream.range(0, 20).boxed().toList());
        assertThat(received.subList(2, received.size())).hasSize(20).isSorted();
        assertThat(unanswered).isNotDone();
    }

    @Test
    void heartbeatsOvertakeEntriesAndASlowNetworkIsNoSilentOne() throws IOException {
        Relay relay = open(new Relay(serve("n2")));
        RaftConnections connections = caller(relay.port());
        assertThat(append(connections, 0, 1)).succeedsWithin(TIMEOUT);
        long steps = 200;
        relay.connections().get(0).slowDown(3 * RaftConnection.SILENT_MILLIS / 2 / steps);

        CompletableFuture<?> large = append(connections, 1, (int) steps * (16 << 10));
        assertThat(append(connections, 2, 0)).succeedsWithin(TIMEOUT);

        assertThat(large).succeedsWithin(TIMEOUT);
        assertThat(received).containsExactly(0L, 2L, 1L);
    }

    @Test
    void entriesThatHaveArrivedFreeTheLineBeforeTheyAreAnswered() throws IOException {
        RaftConnections connections = caller(serve("n2"));
        int bytes = (int) SendWindow.WINDOW_BYTES_MAX;
        CompletableFuture<SendWindow.Turn> next = new CompletableFuture<>();
        SendWindow.Turn first =
                connections.newSender(CALLEE).takeTurn(bytes, none -> {}).orElseThrow();
        assertThat(connections.newSender(CALLEE).takeTurn(1, next::complete)).isEmpty();

        CompletableFuture<?> unanswered = connections.append(CALLEE, request(UNANSWERED, bytes), first);

        assertThat(next).succeedsWithin(TIMEOUT);
        assertThat(received).containsExactly(UNANSWERED);
        assertThat(unanswered).isNotDone();
    }

    @Test
    void theTimeOfAnAppendCountsFromItsArrival() throws IOException {
        Relay relay = open(new Relay(serve("n2")));
        var address = config("n1", "n2", relay.port()).peers().get().address(CALLEE);
        TransportThreads threads = open(new TransportThreads());
        Route route = new Route(
                CALLEE, address.orElseThrow(), Traffic.ENTRIES, threads.loop(Traffic.ENTRIES), Optional.empty());
        RaftConnection connection =
                new RaftConnection(route, RaftConnection.CALL_MILLIS / 10, threads.blocking(), nanos -> {});
        assertThat(connection.call(Method.APPEND, request(0, 1), null)).succeedsWithin(TIMEOUT);
        relay.connections().get(0).slowDown(100);
        SendWindow.Turn turn = new SendWindow(System::nanoTime)
                .newSender()
                .takeTurn(8 << 20, none -> {})
                .orElseThrow();

        CompletableFuture<?> append = connection.call(Method.APPEND, request(UNANSWERED, 8 << 20), turn);
        IntStream.range(0, 30).forEach(unused -> tickWithoutSilence(connection));
        assertThat(append).isNotDone();

        relay.connections().get(0).slowDown(0);
        await().atMost(TIMEOUT).until(() -> received.contains(UNANSWERED));
        await().atMost(TIMEOUT).until(() -> {
            tickWithoutSilence(connection);
            return append.isDone();
        });
        assertThat(append).failsWithin(TIMEOUT).withThrowableThat().withMessageContaining("no reply in time");
    }

    private static void tickWithoutSilence(RaftConnection connection) {
        connection.tick();
        CompletableFuture.runAsync(connection::heard, connection.route().loop()).join();
    }

    @Test
    void aSilentConnectionIsReplacedButNotOneWithASlowReplica() throws IOException {
        Relay relay = open(new Relay(serve("n2")));
        RaftConnections connections = caller(relay.port());
        CompletableFuture<?> slow = append(connections, UNANSWERED, 1);
        await().until(() -> !received.isEmpty());
        assertThat(append(connections, 0, 0)).succeedsWithin(TIMEOUT);
        relay.connections().get(1).loseResponses();

        assertThat(append(connections, 1, 0))
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withMessageContaining("no answer");

        assertThat(append(connections, 2, 0)).succeedsWithin(TIMEOUT);
        assertThat(relay.connections()).hasSize(3);
        assertThat(slow).isNotDone();
    }

    @Test
    void anotherNodeAtTheAddressGetsNoRequest() throws IOException {
        Relay relay = open(new Relay(serve("n3")));
        RaftConnections connections = caller(relay.port());

        assertThat(append(connections, 0, 1))
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withMessageContaining("n3 listens");
        relay.redirect(serve("n2"));

        assertThat(append(connections, 1, 1)).succeedsWithin(TIMEOUT);
        assertThat(received).containsExactly(1L);
    }

    @Test
    void aPeerPortThatSpeaksOnlyGrpcGetsNoRequestUntilItsNodeIsUpgraded() throws IOException {
        Server old = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .build()
                .start();
        open(old::shutdownNow);
        Relay relay = open(new Relay(old.getPort()));
        RaftConnections connections = caller(relay.port());

        assertThat(append(connections, 0, 1))
                .failsWithin(TIMEOUT)
                .withThrowableThat()
                .withMessageContaining("0.4.0 or later");
        relay.redirect(serve("n2"));

        assertThat(append(connections, 1, 1)).succeedsWithin(TIMEOUT);
        assertThat(received).containsExactly(1L);
    }

    /** With no bytes it is a heartbeat. */
    private static CompletableFuture<AppendEntriesReplyProto> append(RaftConnections connections, long id, int bytes) {
        return connections.call(
                CALLEE, bytes > 0 ? Traffic.ENTRIES : Traffic.CONTROL, Method.APPEND, request(id, bytes));
    }

    private static AppendEntriesRequestProto request(long id, int bytes) {
        var request = AppendEntriesRequestProto.newBuilder()
                .setServerRequest(header(id))
                .setLeaderTerm(1)
                .setLeaderCommit(-1);
        if (bytes > 0) {
            request.addEntriesBuilder()
                    .setTerm(1)
                    .getStateMachineLogEntryBuilder()
                    .setLogData(ByteString.copyFrom(new byte[bytes]));
        }
        return request.build();
    }

    private static RaftRpcRequestProto header(long id) {
        var header = RaftRpcRequestProto.newBuilder()
                .setRequestorId(ByteString.copyFromUtf8("n1"))
                .setReplyId(ByteString.copyFromUtf8("n2"))
                .setCallId(id);
        header.getRaftGroupIdBuilder().setId(GROUP.toByteString());
        return header.build();
    }

    private CompletableFuture<? extends MessageLite> answer(MessageLite request) {
        long id = ((AppendEntriesRequestProto) request).getServerRequest().getCallId();
        received.add(id);
        var reply = AppendEntriesReplyProto.newBuilder();
        reply.getServerReplyBuilder().setCallId(id);
        if (id == REFUSED) {
            return CompletableFuture.failedFuture(new IllegalStateException("no room"));
        }
        return id == UNANSWERED ? new CompletableFuture<>() : CompletableFuture.completedFuture(reply.build());
    }

    private int serve(String node) throws IOException {
        int port = Ports.free();
        RaftConfig config = config(node, node, port);
        open(new PeerPort(config)).serve(new TransportServer(config, open(new TransportThreads()), this::answer));
        return port;
    }

    private RaftConnections caller(int port) {
        return open(new RaftConnections(config("n1", "n2", port), open(new TransportThreads())));
    }

    private RaftConfig config(String self, String listener, int port) {
        return RaftConfig.of(
                new NodeId(self), "test", new TreeMap<>(Map.of(new NodeId(listener), "127.0.0.1:" + port)), folder);
    }

    private <T extends AutoCloseable> T open(T resource) {
        opened.push(resource);
        return resource;
    }
}
