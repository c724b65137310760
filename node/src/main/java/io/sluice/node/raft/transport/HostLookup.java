package io.sluice.node.raft.transport;

import io.grpc.NameResolver;
import io.grpc.NameResolverRegistry;
import io.grpc.Status;
import io.grpc.SynchronizationContext;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;

/** Looks a host up with gRPC's resolver, so that all connections to a node find the same addresses. */
final class HostLookup extends NameResolver.Listener2 {
    private final CompletableFuture<List<SocketAddress>> found = new CompletableFuture<>();

    private HostLookup() {}

    static CompletableFuture<List<SocketAddress>> resolve(
            String host, int port, Executor blocking, ScheduledExecutorService timer) {
        HostLookup lookup = new HostLookup();
        var context = new SynchronizationContext((thread, thrown) -> lookup.found.completeExceptionally(thrown));
        NameResolver.Args arguments = NameResolver.Args.newBuilder()
                .setDefaultPort(port)
                .setProxyDetector(target -> null)
                .setSynchronizationContext(context)
                .setServiceConfigParser(new NoServiceConfig())
                .setScheduledExecutorService(timer)
                .setOffloadExecutor(blocking)
                .build();
        context.execute(() -> {
            NameResolver resolver = NameResolverRegistry.getDefaultRegistry()
                    .getProviderForScheme("dns")
                    .newNameResolver(target(host, port), arguments);
            var unused = lookup.found.whenComplete((addresses, thrown) -> context.execute(resolver::shutdown));
            resolver.start(lookup);
        });
        return lookup.found;
    }

    /** The host may be an IPv6 address, with or without brackets. */
    private static URI target(String host, int port) {
        try {
            return new URI("dns", "", "/" + new URI(null, null, host, port, null, null, null).getAuthority(), null);
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("not a host: " + host, e);
        }
    }

    @Override
    public void onResult(NameResolver.ResolutionResult result) {
        if (result.getAddressesOrError().hasValue()) {
            found.complete(result.getAddressesOrError().getValue().stream()
                    .flatMap(group -> group.getAddresses().stream())
                    .toList());
        } else {
            onError(result.getAddressesOrError().getStatus());
        }
    }

    @Override
    public void onError(Status error) {
        found.completeExceptionally(error.asException());
    }

    private static final class NoServiceConfig extends NameResolver.ServiceConfigParser {
        @Override
        public NameResolver.ConfigOrError parseServiceConfig(Map<String, ?> config) {
            return NameResolver.ConfigOrError.fromConfig(config);
        }
    }
}
