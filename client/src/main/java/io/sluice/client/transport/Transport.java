package io.sluice.client.transport;

import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Sends calls to a node that can serve them. Futures complete on a transport thread, so dependent stages must not
 * block; they fail with {@link CallFailure}. Closing the transport fails all open calls. Thread-safe.
 */
public final class Transport implements Calls, AutoCloseable {
    private final Connections connections;
    private final RequestIds requestIds = RequestIds.random();

    private Transport(TransportConfig config, List<ClientInterceptor> interceptors) {
        this.connections = new Connections(config, interceptors);
    }

    /** Creates a transport to these nodes. Connections are opened when first needed. */
    public static Transport open(TransportConfig config) {
        return open(config, List.of());
    }

    /** The interceptors see each attempt. */
    public static Transport open(TransportConfig config, List<ClientInterceptor> interceptors) {
        return new Transport(config, interceptors);
    }

    @Override
    public String nextRequestId() {
        return requestIds.next();
    }

    /** Makes a call, with retries until it has a final answer or its deadline has passed. */
    @Override
    public <Q, R> CompletableFuture<R> call(MethodDescriptor<Q, R> method, Q request, CallSpec spec) {
        UnaryRun<Q, R> run = new UnaryRun<>(connections, method, request, spec);
        run.attempt();
        return run.result();
    }

    /**
     * Opens a stream to the leader of {@code leaderKey} or to another live node. Streams are not retried; the listener
     * is told when one ends and can open another.
     */
    public <Q, R> OpenStream<Q, R> stream(MethodDescriptor<Q, R> method, String leaderKey, StreamListener<R> listener) {
        OpenStream<Q, R> stream = new OpenStream<>(connections, connections.pick(leaderKey, null), leaderKey, listener);
        stream.start(method);
        return stream;
    }

    /** Returns the address of the leader of {@code leaderKey}, if a node has reported it. */
    @Override
    public Optional<String> leaderOf(String leaderKey) {
        return Optional.ofNullable(connections.leaders().of(leaderKey));
    }

    /** Fails open calls and streams with {@link CallFailure.Closed}. */
    @Override
    public void close() {
        connections.close();
    }
}
