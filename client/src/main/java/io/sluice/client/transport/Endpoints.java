package io.sluice.client.transport;

import io.grpc.ChannelCredentials;
import io.grpc.ClientInterceptor;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The known nodes, both configured and discovered as leaders, with one connection each and at most
 * {@link TransportConfig#ENDPOINTS_MAX}. Uses epoll when available. Callbacks run on Netty event loops and must not
 * block.
 */
final class Endpoints {

    /** Shorter than the attempt timeout, because an unreachable node can be abandoned sooner than a slow one. */
    private static final int CONNECT_MILLIS = 1_500;

    /** Largest socket read or write. Netty's default of 64 KiB needs more system calls and copies split frames. */
    private static final int SOCKET_BYTES = 1 << 20;

    private final TransportConfig config;
    private final ChannelCredentials credentials;
    private final List<ClientInterceptor> interceptors;
    private final CopyOnWriteArrayList<Endpoint> all = new CopyOnWriteArrayList<>();
    private final AtomicInteger turn =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(1 << 20));

    Endpoints(TransportConfig config, List<ClientInterceptor> interceptors) {
        this.interceptors = List.copyOf(interceptors);
        this.config = config;
        this.credentials =
                LargeFrames.with(config.tls().map(TlsFiles::credentials).orElseGet(InsecureChannelCredentials::create));
        config.addresses().stream().distinct().forEach(address -> all.add(open(address)));
    }

    private Endpoint open(Address address) {
        ManagedChannel channel = NettyChannelBuilder.forAddress(address.host(), address.port(), credentials)
                .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS)
                .withOption(ChannelOption.RECVBUF_ALLOCATOR, new AdaptiveRecvByteBufAllocator(64, 2048, SOCKET_BYTES))
                .withOption(
                        ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(SOCKET_BYTES / 2, SOCKET_BYTES))
                .directExecutor()
                .maxInboundMessageSize(config.inboundBytesMax())
                .keepAliveTime(config.keepAlive().toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveTimeout(config.keepAliveTimeout().toMillis(), TimeUnit.MILLISECONDS)
                .keepAliveWithoutCalls(true)
                .disableRetry()
                .intercept(config.headers().interceptor())
                .intercept(interceptors)
                .build();
        return new Endpoint(address, channel);
    }

    /**
     * Returns the leader if it is known and not avoided; otherwise the next node that is not avoided, or else the one
     * that recovers first.
     */
    Endpoint pick(@Nullable String leader, @Nullable Endpoint avoided) {
        long nowNanos = System.nanoTime();
        @Nullable Endpoint led = leader == null ? null : find(leader);
        Endpoint picked = led == null || led == avoided || led.bad(nowNanos) ? next(nowNanos, avoided) : led;
        picked.prepare();
        return picked;
    }

    private Endpoint next(long nowNanos, @Nullable Endpoint avoided) {
        List<Endpoint> nodes = new ArrayList<>(all);
        int start = Math.floorMod(turn.getAndIncrement(), nodes.size());
        @Nullable Endpoint soonest = null;
        for (int i = 0; i < nodes.size(); i++) {
            Endpoint node = nodes.get((start + i) % nodes.size());
            if (node == avoided) {
                continue;
            }
            if (!node.bad(nowNanos)) {
                return node;
            }
            if (soonest == null || node.badUntilNanos() - soonest.badUntilNanos() < 0) {
                soonest = node;
            }
        }
        if (avoided != null && (soonest == null || !avoided.bad(nowNanos))) {
            return avoided;
        }
        return soonest == null ? nodes.get(start) : soonest;
    }

    private @Nullable Endpoint find(String leader) {
        for (Endpoint node : all) {
            if (node.name().equals(leader)) {
                return node;
            }
        }
        return add(leader);
    }

    private synchronized @Nullable Endpoint add(String leader) {
        for (Endpoint node : all) {
            if (node.name().equals(leader)) {
                return node;
            }
        }
        if (all.size() >= TransportConfig.ENDPOINTS_MAX) {
            return null;
        }
        try {
            Endpoint named = open(Address.parse(leader));
            all.add(named);
            return named;
        } catch (IllegalArgumentException e) {
            // Ignore an invalid leader hint.
            return null;
        }
    }

    /**
     * After a connection was closed: tells whether this client lacks TLS, as far as is known yet. That needs a node
     * with TLS and a failure at every node, because some may serve plaintext while TLS is being introduced.
     */
    Optional<String> missingTls(Endpoint closed) {
        if (config.tls().isPresent() || all.stream().anyMatch(Endpoint::hasAnswered)) {
            return Optional.empty();
        }
        boolean known = closed.tlsProbe().speaksTls() && all.stream().allMatch(Endpoint::hasFailed);
        closed.tlsProbe().start();
        return known
                ? Optional.of(closed.name() + " speaks TLS, but this client has no TLS settings")
                : Optional.empty();
    }

    String names() {
        return all.stream().map(Endpoint::name).collect(Collectors.joining(", "));
    }

    void close() {
        all.forEach(node -> node.channel().shutdownNow());
    }
}
