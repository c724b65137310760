package io.sluice.client;

import io.grpc.MethodDescriptor;
import io.sluice.client.transport.CallSpec;
import io.sluice.client.transport.Transport;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * Starts calls that do not long-poll. Each goes to the leader of the queue that it concerns, and
 * {@link ClientConfig#callTimeout} bounds all its attempts together. Thread-safe.
 */
final class PromptCalls {
    private final Transport transport;
    private final ClientConfig config;
    private final UnfinishedSends unfinishedSends = new UnfinishedSends();

    PromptCalls(Transport transport, ClientConfig config) {
        this.transport = transport;
        this.config = config;
    }

    /** Starts a call; {@code queue} is empty when the call concerns no queue. */
    <Q, R, T> Pending<R, T> call(MethodDescriptor<Q, R> method, Q request, String queue, Function<R, T> read) {
        return new Pending<>(transport.call(method, request, CallSpec.prompt(key(queue), config.callTimeout())), read);
    }

    /** Makes a call and blocks until it is answered. */
    <Q, R, T> T await(MethodDescriptor<Q, R> method, Q request, String queue, Function<R, T> read) {
        return call(method, request, queue, read).await();
    }

    UnfinishedSends unfinishedSends() {
        return unfinishedSends;
    }

    Duration callTimeout() {
        return config.callTimeout();
    }

    /** Returns an id for a call that changes something, so that the cluster recognizes its retries. */
    String requestId() {
        return transport.nextRequestId();
    }

    /** Returns the queue name of a name or URL; leaders are cached by queue name. */
    static String key(String queue) {
        return queue.substring(queue.lastIndexOf('/') + 1);
    }

    /** Calls any node, which may take this much longer than usual. */
    <Q, R> R work(MethodDescriptor<Q, R> method, Q request, Duration work) {
        return work(method, request, "", work);
    }

    <Q, R> R work(MethodDescriptor<Q, R> method, Q request, String leaderKey, Duration work) {
        return begin(method, request, leaderKey, work).await();
    }

    <Q, R> Pending<R, R> begin(MethodDescriptor<Q, R> method, Q request, String leaderKey, Duration work) {
        return new Pending<>(
                transport.call(method, request, new CallSpec(leaderKey, config.callTimeout(), work)),
                Function.identity());
    }

    Optional<String> leaderOf(String leaderKey) {
        return transport.leaderOf(leaderKey);
    }
}
