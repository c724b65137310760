package io.sluice.cluster.random;

import io.grpc.EquivalentAddressGroup;
import io.grpc.NameResolver;
import io.grpc.NameResolverProvider;
import io.grpc.NameResolverRegistry;
import io.grpc.StatusOr;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.function.IntUnaryOperator;

/** Takes the place of DNS for a node's connections to the others. */
final class PeerRelayResolver extends NameResolverProvider {
    private final IntUnaryOperator relays;

    private PeerRelayResolver(IntUnaryOperator relays) {
        this.relays = relays;
    }

    /** Returns what undoes it. */
    static Runnable register(IntUnaryOperator relays) {
        PeerRelayResolver resolver = new PeerRelayResolver(relays);
        NameResolverRegistry.getDefaultRegistry().register(resolver);
        return () -> NameResolverRegistry.getDefaultRegistry().deregister(resolver);
    }

    @Override
    public NameResolver newNameResolver(URI target, NameResolver.Args args) {
        URI named = URI.create("/" + target.getPath());
        return new NameResolver() {
            private Runnable lookUp = () -> {};

            @Override
            public String getServiceAuthority() {
                return named.getAuthority();
            }

            @Override
            public void start(Listener2 listener) {
                lookUp = () -> listener.onResult(ResolutionResult.newBuilder()
                        .setAddressesOrError(
                                StatusOr.fromValue(List.of(new EquivalentAddressGroup(new InetSocketAddress(
                                        InetAddress.getLoopbackAddress(), relays.applyAsInt(named.getPort()))))))
                        .build());
                refresh();
            }

            @Override
            public void refresh() {
                lookUp.run();
            }

            @Override
            public void shutdown() {}
        };
    }

    @Override
    public String getDefaultScheme() {
        return "dns";
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    @Override
    protected int priority() {
        return 10;
    }
}
