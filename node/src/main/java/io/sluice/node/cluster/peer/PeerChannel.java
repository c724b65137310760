package io.sluice.node.cluster.peer;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.netty.channel.ChannelOption;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.codec.QueryCodec;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.NodeAddress;
import io.sluice.node.raft.transport.PeerHandshakes;
import io.sluice.peer.v1.ForwardRequest;
import io.sluice.peer.v1.PeerServiceGrpc;
import io.sluice.peer.v1.RestoreServiceGrpc;
import io.sluice.peer.v1.StatusRequest;
import io.sluice.peer.v1.StatusResponse;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The connection to one peer: a gRPC channel, and a single stream that carries all forwarded calls. When the stream
 * breaks, its calls fail as unknown and the next call opens a new stream. Reconnects without limit.
 */
public final class PeerChannel implements AutoCloseable {
    private static final int MESSAGE_BYTES_MAX = 16 << 20;

    /**
     * Interval between attempts to reconnect. gRPC's own backoff grows to two minutes, during which this node would
     * consider a recovered peer dead.
     */
    private static final long RECONNECT_MILLIS = 250;

    /**
     * After this long without traffic the peer is pinged, and the connection is closed if it does not answer: a frozen
     * or partitioned node never closes its connections. Calls in flight then fail as unknown. gRPC allows no shorter
     * interval.
     */
    private static final int PING_SECONDS = 10;

    /**
     * On Linux also the TCP user timeout: how long sent data may stay unacknowledged before the connection is closed.
     */
    private static final int PING_ANSWER_SECONDS = 2;

    /**
     * TCP retransmits a lost connection request only after 1 s, then after 2 s more, and so on; a new attempt is
     * faster.
     */
    private static final int CONNECT_MILLIS = 1_000;

    private final NodeAddress address;
    private final ManagedChannel channel;
    private final AtomicLong correlations = new AtomicLong();
    private final Object opening = new Object();
    private volatile @Nullable PeerStream connection;
    private long correlationAtLastCheck;

    PeerChannel(NodeAddress address, Optional<PeerHandshakes> tls) {
        this.address = address;
        this.channel = PeerHandshakes.channel(address.host(), address.peerPort(), tls)
                .directExecutor()
                .disableRetry()
                .intercept(new TargetNodeCheck(address.node()).onCalls())
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .maxInboundMessageSize(MESSAGE_BYTES_MAX)
                .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(PING_ANSWER_SECONDS, TimeUnit.SECONDS)
                .keepAliveWithoutCalls(true)
                .build();
        watch();
    }

    private void watch() {
        ConnectivityState state = channel.getState(false);
        if (state == ConnectivityState.TRANSIENT_FAILURE) {
            // A failed attempt causes no change of state that could be observed, so this polls.
            CompletableFuture.delayedExecutor(RECONNECT_MILLIS, TimeUnit.MILLISECONDS)
                    .execute(() -> {
                        channel.resetConnectBackoff();
                        watch();
                    });
        } else if (state != ConnectivityState.SHUTDOWN) {
            channel.notifyWhenStateChanged(state, this::watch);
        }
    }

    /** For all calls other than forwarded ones. */
    public PeerServiceGrpc.PeerServiceStub stub(long timeoutMillis) {
        return PeerServiceGrpc.newStub(channel).withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS);
    }

    /** For all calls other than forwarded ones. */
    public PeerServiceGrpc.PeerServiceBlockingStub blockingStub(long timeoutMillis) {
        return PeerServiceGrpc.newBlockingStub(channel).withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS);
    }

    public RestoreServiceGrpc.RestoreServiceBlockingStub restoreStub(long timeoutMillis) {
        return RestoreServiceGrpc.newBlockingStub(channel).withDeadlineAfter(timeoutMillis, TimeUnit.MILLISECONDS);
    }

    public CompletableFuture<Reply> execute(TabletId tablet, ForwardedCommand call) {
        ForwardRequest.Builder request = ForwardRequest.newBuilder()
                .setTablet(tablet.value())
                .setCommand(UnsafeByteOperations.unsafeWrap(call.encodedItem().array()))
                .setTimeoutMillis(millisLeft(call.deadlineNanos()));
        call.waitMillis().ifPresent(wait -> request.setWaitMillis((int) wait));
        long correlation = correlations.incrementAndGet();
        PeerStream through = open();
        CompletableFuture<Reply> reply = through.send(
                correlation,
                request.setCorrelation(correlation).build(),
                call.command().addsData());
        if (call.command().polledResource().isPresent()) {
            var unused = call.callerGone().thenRun(() -> through.cancel(correlation));
        }
        return reply;
    }

    public CompletableFuture<Reply> query(TabletId tablet, Query query, long deadlineNanos) {
        return forward(ForwardRequest.newBuilder()
                .setTablet(tablet.value())
                .setQuery(QueryCodec.encode(query))
                .setTimeoutMillis(millisLeft(deadlineNanos)));
    }

    /** gRPC sets no timeout on a handshake, which never ends if the peer vanishes in the middle of it. */
    void restartIfConnecting() {
        if (channel.getState(false) == ConnectivityState.CONNECTING) {
            channel.enterIdle();
        }
    }

    /** Whether it is connected, and no call was forwarded since this was last asked. For one thread. */
    boolean hasBeenIdle() {
        long before = correlationAtLastCheck;
        correlationAtLastCheck = correlations.get();
        return before == correlationAtLastCheck && channel.getState(false) == ConnectivityState.READY;
    }

    NodeAddress address() {
        return address;
    }

    public CompletableFuture<StatusResponse> status(long timeoutMillis) {
        return status(StatusRequest.getDefaultInstance(), timeoutMillis);
    }

    CompletableFuture<StatusResponse> status(StatusRequest request, long timeoutMillis) {
        CompletableFuture<StatusResponse> answer = new CompletableFuture<>();
        stub(timeoutMillis).status(request, UnaryReplies.into(answer));
        return answer;
    }

    private CompletableFuture<Reply> forward(ForwardRequest.Builder request) {
        long correlation = correlations.incrementAndGet();
        return open().send(correlation, request.setCorrelation(correlation).build(), false);
    }

    private PeerStream open() {
        PeerStream current = connection;
        if (current != null && !current.isBroken()) {
            return current;
        }
        synchronized (opening) {
            current = connection;
            if (current == null || current.isBroken()) {
                current = new PeerStream();
                current.opened(PeerServiceGrpc.newStub(channel).forward(current));
                connection = current;
            }
            return current;
        }
    }

    private static int millisLeft(long deadlineNanos) {
        return (int) Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime()));
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
