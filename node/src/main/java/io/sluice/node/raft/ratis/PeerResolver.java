package io.sluice.node.raft.ratis;

import io.sluice.node.model.PeerId;
import io.sluice.node.raft.api.RaftPeers;
import java.net.URI;
import java.util.function.Supplier;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.NameResolverProvider;
import org.apache.ratis.thirdparty.io.grpc.NameResolverRegistry;
import org.apache.ratis.thirdparty.io.grpc.Status;

/**
 * Looks up a peer's current address whenever Ratis connects to it. Ratis cannot change an address that it has once
 * learned, so it gets a name instead.
 */
public final class PeerResolver extends NameResolverProvider {
    private final String scheme;
    private final Supplier<RaftPeers> peers;

    public PeerResolver(String scheme, Supplier<RaftPeers> peers) {
        this.scheme = scheme;
        this.peers = peers;
    }

    @Override
    public NameResolver newNameResolver(URI target, NameResolver.Args args) {
        NameResolverProvider dns = NameResolverRegistry.getDefaultRegistry().getProviderForScheme("dns");
        return peers.get()
                .address(PeerId.parse(target.getPath().substring(1)))
                .map(address -> dns.newNameResolver(URI.create("dns:///" + address), args))
                .orElseGet(NoMember::new);
    }

    @Override
    public String getDefaultScheme() {
        return scheme;
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    /** The lowest, so that DNS remains the default. */
    @Override
    protected int priority() {
        return 0;
    }

    private static final class NoMember extends NameResolver {
        @Override
        public String getServiceAuthority() {
            return "unknown";
        }

        @Override
        public void start(Listener2 listener) {
            listener.onError(Status.UNAVAILABLE.withDescription("not a known member"));
        }

        @Override
        public void shutdown() {}
    }
}
