package io.sluice.node.edge;

import io.grpc.BindableService;
import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.ServerInterceptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.NettySslContextServerCredentials;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.edge.call.ApiMetrics;
import io.sluice.node.edge.call.GrpcAdmission;
import io.sluice.node.edge.call.GrpcRefusals;
import io.sluice.node.edge.call.UnreadStreams;
import io.sluice.node.edge.call.ValueLimit;
import io.sluice.node.edge.resource.ServiceEndpoint;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The public gRPC server: one service per kind, administration, health and reflection. Calls run on the transport's own
 * threads, because none of them blocks. The health status is {@code NOT_SERVING} before {@link #serve} and after {@link
 * #drain}, so that clients leave before calls fail.
 */
public final class EdgeServer implements AutoCloseable {

    private static final int METADATA_BYTES_MAX = 16 << 10;
    private static final int WINDOW_BYTES = 4 << 20;
    /** Largest socket read or write. Netty's default of 64 KiB needs more system calls and copies split frames. */
    private static final int SOCKET_BYTES = 1 << 20;

    private static final long CLIENT_PING_SECONDS_MIN = 5;
    private static final long PING_SECONDS = 30;
    private static final long PING_ANSWER_SECONDS = 10;

    private final EdgeConfig config;
    private final Optional<EdgeTls> tls;
    private final List<ServiceEndpoint> endpoints;
    private final List<BindableService> administration;
    private final ApiMetrics metrics;
    private final MemoryBudget memory;
    private final HealthStatusManager health = new HealthStatusManager();
    private final Server server;

    /** Creates the server without starting it. */
    public EdgeServer(
            EdgeConfig config,
            Optional<EdgeTls> tls,
            List<ServiceEndpoint> endpoints,
            List<BindableService> administration,
            ApiMetrics metrics,
            MemoryBudget memory) {
        this.config = config;
        this.tls = tls;
        this.endpoints = List.copyOf(endpoints);
        this.administration = administration;
        this.metrics = metrics;
        this.memory = memory;
        this.server = build();
        tell(ServingStatus.NOT_SERVING);
    }

    private Server build() {
        ServerCredentials credentials = tls.map(EdgeTls::grpc)
                .map(NettySslContextServerCredentials::create)
                .orElseGet(InsecureServerCredentials::create);
        Map<SocketAddress, Runnable> disconnects = new ConcurrentHashMap<>();
        List<InetSocketAddress> addresses = config.hosts().stream()
                .map(host -> new InetSocketAddress(host, config.port()))
                .toList();
        NettyServerBuilder builder = NettyServerBuilder.forAddress(
                        addresses.get(0),
                        ConnectionLimit.on(LargeFrames.with(credentials), config.connectionsMax(), disconnects))
                .directExecutor()
                .maxInboundMessageSize(config.messageBytesMax())
                .maxInboundMetadataSize(METADATA_BYTES_MAX)
                .maxConcurrentCallsPerConnection(config.callsPerConnectionMax())
                .addStreamTracerFactory(GrpcAdmission.factory(memory, disconnects))
                .flowControlWindow(WINDOW_BYTES)
                .withChildOption(
                        ChannelOption.RECVBUF_ALLOCATOR, new AdaptiveRecvByteBufAllocator(64, 2048, SOCKET_BYTES))
                .withChildOption(
                        ChannelOption.WRITE_BUFFER_WATER_MARK, new WriteBufferWaterMark(SOCKET_BYTES / 2, SOCKET_BYTES))
                .permitKeepAliveTime(CLIENT_PING_SECONDS_MIN, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .keepAliveTime(PING_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(PING_ANSWER_SECONDS, TimeUnit.SECONDS);
        addresses.stream().skip(1).forEach(builder::addListenAddress);
        Stream.of(List.of(health.getHealthService(), ProtoReflectionServiceV1.newInstance()), administration, endpoints)
                .<BindableService>flatMap(List::stream)
                .forEach(service -> builder.addService(ValueLimit.on(service.bindService())));
        // gRPC calls interceptors in reverse order of their registration.
        for (ServerInterceptor interceptor : interceptors()) {
            builder.intercept(interceptor);
        }
        return builder.build();
    }

    /**
     * Interceptors of every call, innermost first. The operations themselves authenticate and authorize the caller,
     * inside the interceptors, so that refused calls are counted too.
     */
    private List<ServerInterceptor> interceptors() {
        return List.of(new GrpcRefusals(), new UnreadStreams(memory), metrics);
    }

    public EdgeServer start() throws IOException {
        server.start();
        return this;
    }

    /** The port in use. */
    public int port() {
        return server.getPort();
    }

    /** Reports the server as healthy. */
    public void serve() {
        tell(ServingStatus.SERVING);
    }

    /** Reports the server as unhealthy so that clients switch to another node; calls are still answered. */
    public void drain() {
        tell(ServingStatus.NOT_SERVING);
    }

    private void tell(ServingStatus status) {
        health.setStatus(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, status);
        for (ServerServiceDefinition service : server.getServices()) {
            health.setStatus(service.getServiceDescriptor().getName(), status);
        }
    }

    /**
     * Reports the server as unhealthy, ends streams and long polls, gives running calls up to {@code stopTime} to
     * finish, and closes the port.
     */
    @Override
    public void close() {
        health.enterTerminalState();
        server.shutdown();
        endpoints.forEach(ServiceEndpoint::stopWaiting);
        try {
            if (!server.awaitTermination(config.stopTime().toMillis(), TimeUnit.MILLISECONDS)) {
                server.shutdownNow();
                server.awaitTermination(config.stopTime().toMillis(), TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            // The caller wants to stop now: cancel the remaining calls.
            server.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
