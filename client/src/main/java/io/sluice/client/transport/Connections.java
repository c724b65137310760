package io.sluice.client.transport;

import io.grpc.ClientInterceptor;
import io.grpc.Status;
import java.net.ConnectException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** What the calls of one client share: its nodes, the known leaders, and the timer of retries. Thread-safe. */
final class Connections implements AutoCloseable {
    private final TransportConfig config;
    private final Endpoints endpoints;
    private final Leaders leaders = new Leaders();
    private final Backoff backoff;
    private final ScheduledExecutorService timer;
    private final Set<Retry> pausing = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    Connections(TransportConfig config, List<ClientInterceptor> interceptors) {
        this.config = config;
        this.endpoints = new Endpoints(config, interceptors);
        this.backoff = new Backoff(config);
        ScheduledThreadPoolExecutor pool = new ScheduledThreadPoolExecutor(1, work -> {
            Thread thread = new Thread(work, "sluice-client-timer");
            thread.setDaemon(true);
            return thread;
        });
        pool.setRemoveOnCancelPolicy(true);
        this.timer = pool;
    }

    /** Fails open calls and streams with {@link CallFailure.Closed}. */
    @Override
    public void close() {
        closed = true;
        timer.shutdownNow();
        endpoints.close();
        pausing.forEach(Retry::closed);
    }

    boolean isClosed() {
        return closed;
    }

    TransportConfig config() {
        return config;
    }

    Leaders leaders() {
        return leaders;
    }

    String names() {
        return endpoints.names();
    }

    Endpoint pick(String leaderKey, @Nullable Endpoint avoided) {
        return endpoints.pick(leaderKey.isEmpty() ? null : leaders.of(leaderKey), avoided);
    }

    void doubt(Endpoint endpoint, String leaderKey) {
        endpoint.failed(System.nanoTime(), config.badFor().toNanos());
        leaders.forget(leaderKey, endpoint.name());
    }

    /** The text of an error, if this failure shows that the client lacks TLS. */
    Optional<String> missingTls(Endpoint endpoint, Status status) {
        return status.getCode() == Status.Code.UNAVAILABLE && !(status.getCause() instanceof ConnectException)
                ? endpoints.missingTls(endpoint)
                : Optional.empty();
    }

    long pauseNanos(int failedAttempts) {
        return backoff.pauseNanos(failedAttempts);
    }

    /** Retries the call after a pause, or fails it when the transport closes first. */
    void later(Retry run, long pauseNanos) {
        pausing.add(run);
        try {
            ScheduledFuture<?> unused = timer.schedule(
                    () -> {
                        pausing.remove(run);
                        run.attempt();
                    },
                    pauseNanos,
                    TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            run.closed();
        }
        if (closed) {
            run.closed();
        }
    }

    /** A call that waits for its next attempt. */
    interface Retry {
        void attempt();

        /** Fails the call because the client was closed. */
        void closed();
    }
}
