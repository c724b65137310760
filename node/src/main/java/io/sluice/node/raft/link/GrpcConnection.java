package io.sluice.node.raft.link;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/**
 * Calls a node of a release up to 0.3.0 on its Raft port, with one gRPC call for each request. It never reconnects,
 * because the node may come back upgraded.
 */
final class GrpcConnection implements Connection {
    private static final int UNANSWERED_BYTES_MAX = 16 << 20;

    private final Listener listener;
    private final ManagedChannel channel;
    private long unansweredBytes;

    GrpcConnection(Route route, Listener listener) {
        this.listener = listener;
        this.channel = PeerHandshakes.channel(
                        route.address().host(), route.address().raftPort(), route.tls())
                .executor(route.loop())
                .eventLoopGroup(route.loop())
                .channelType(LinkThreads.socketType())
                .proxyDetector(target -> null)
                .disableRetry()
                .build();
        watch(channel.getState(true), false);
    }

    private void watch(ConnectivityState state, boolean hasBegun) {
        if (state == ConnectivityState.TRANSIENT_FAILURE || (state == ConnectivityState.IDLE && hasBegun)) {
            listener.broken("the connection to the Raft port has ended");
        } else if (state != ConnectivityState.SHUTDOWN) {
            channel.notifyWhenStateChanged(state, () -> watch(channel.getState(false), true));
        }
    }

    @Override
    public boolean isWritable() {
        return unansweredBytes < UNANSWERED_BYTES_MAX;
    }

    @Override
    public void send(long number, Method<?, ?> method, MessageLite request) {
        int bytes = request.getSerializedSize();
        unansweredBytes += bytes;
        ClientCall<byte[], byte[]> call = channel.newCall(
                RatisGrpc.descriptor(method),
                CallOptions.DEFAULT.withDeadlineAfter(CALL_MILLIS, TimeUnit.MILLISECONDS));
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(byte[] reply) {
                        // No sooner: Ratis drops the replies that it still owes.
                        if (!method.isUnary()) {
                            call.halfClose();
                        }
                        listener.heard();
                        listener.replied(number, reply);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        unansweredBytes -= bytes;
                        listener.refused(number, status.getCode() + " " + status.getDescription());
                        listener.writable();
                    }
                },
                new Metadata());
        call.request(1);
        call.sendMessage(request.toByteArray());
        if (method.isUnary()) {
            call.halfClose();
        }
    }

    /** Ratis has no such request, so a connection without replies is replaced. */
    @Override
    public void ping() {}

    @Override
    public void close() {
        channel.shutdownNow();
    }
}
