package io.sluice.node.raft;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.sluice.node.raft.api.RaftConfig;
import io.sluice.node.raft.api.RaftPeers;
import io.sluice.node.raft.transport.SharedPort;
import io.sluice.node.raft.transport.TransportServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;

/** The peer port of a node that runs Raft without the layers above it. */
public final class PeerPort implements AutoCloseable {
    private final SharedPort port;
    private final Server server;

    public PeerPort(RaftConfig config) throws IOException {
        RaftPeers.Address own = config.peers().get().own();
        this.port = new SharedPort(config.tls());
        try {
            this.server = port.addTo(NettyServerBuilder.forAddress(new InetSocketAddress(own.host(), own.peerPort())))
                    .build()
                    .start();
        } catch (IOException e) {
            throw new IOException("cannot listen on " + own, e);
        }
    }

    public void serve(TransportServer raft) {
        port.serve(raft::adopt);
    }

    /** Returns when the port is free. */
    @Override
    public void close() {
        try {
            server.shutdownNow().awaitTermination(5, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
