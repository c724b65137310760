package io.sluice.node.raft.transport;

import io.netty.channel.Channel;
import io.sluice.node.raft.api.RaftConfig;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.apache.ratis.thirdparty.com.google.protobuf.BytesValue;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;

/** Serves Raft's connections from other nodes, which a {@link SharedPort} has accepted. */
public final class TransportServer {
    private static final int STATUS_REQUESTS_WAITING_MAX = 256;

    private final RaftConfig config;
    private final TransportThreads threads;
    private final RequestHandler replicas;
    private final SerialExecutors<Method<?, ?>> statusRequests;
    private volatile StatusSource status = request -> {
        throw new IOException("the node is starting");
    };

    /** Answers {@link Method#STATUS}. */
    public interface StatusSource {
        byte[] status(byte[] request) throws IOException;
    }

    public TransportServer(RaftConfig config, TransportThreads threads, RequestHandler replicas) {
        this.config = config;
        this.threads = threads;
        this.replicas = replicas;
        this.statusRequests = new SerialExecutors<>(threads.blocking());
    }

    public void serveStatus(StatusSource source) {
        status = source;
    }

    private CompletableFuture<? extends MessageLite> handle(MessageLite request) {
        if (!(request instanceof BytesValue bytes)) {
            return replicas.handle(request);
        }
        return statusRequests.submit(Method.STATUS, STATUS_REQUESTS_WAITING_MAX, () -> {
            byte[] reply = status.status(bytes.getValue().toByteArray());
            return CompletableFuture.completedFuture(BytesValue.of(UnsafeByteOperations.unsafeWrap(reply)));
        });
    }

    /** Moves a connection from gRPC's event loops, where it would wait for forwarded calls. */
    public void adopt(Channel channel, Traffic traffic) {
        var unused = channel.deregister().addListener(left -> register(channel, traffic));
    }

    private void register(Channel channel, Traffic traffic) {
        var unused = threads.loop(traffic).register(channel).addListener(joined -> {
            if (joined.isSuccess()) {
                IncomingConnection.serve(channel, config.peers().get().self(), this::handle);
            }
        });
    }
}
