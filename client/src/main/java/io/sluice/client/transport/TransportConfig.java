package io.sluice.client.transport;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Settings and limits of the transport.
 *
 * @param addresses initial nodes, 1 to {@link #ENDPOINTS_MAX}
 * @param attemptTimeout how long one attempt may take, in addition to the wait time of a long poll, before another node
 *     is tried
 * @param backoffMin upper bound of the first pause between attempts
 * @param backoffMax upper bound of later pauses
 * @param badFor how long a node that did not answer is avoided
 * @param inboundBytesMax largest response accepted, in bytes
 * @param keepAlive idle time after which a connection is probed
 * @param keepAliveTimeout how long a probe may remain unanswered before the connection is closed; on Linux also the TCP
 *     user timeout
 * @param tls TLS settings; empty for plaintext
 * @param headers the credentials of every call
 */
public record TransportConfig(
        List<Address> addresses,
        Duration attemptTimeout,
        Duration backoffMin,
        Duration backoffMax,
        Duration badFor,
        int inboundBytesMax,
        Duration keepAlive,
        Duration keepAliveTimeout,
        Optional<TlsFiles> tls,
        CallHeaders headers) {

    /** Maximum number of nodes with a connection, configured and discovered ones together. */
    public static final int ENDPOINTS_MAX = 64;

    /** Maximum number of resources whose leader is cached. */
    public static final int LEADERS_MAX = 10_000;

    public TransportConfig {
        addresses = List.copyOf(addresses);
        if (addresses.isEmpty() || addresses.size() > ENDPOINTS_MAX) {
            throw new IllegalArgumentException("give 1 to " + ENDPOINTS_MAX + " addresses");
        }
        if (backoffMin.isNegative() || backoffMin.isZero() || backoffMax.compareTo(backoffMin) < 0) {
            throw new IllegalArgumentException("backoff must be positive and its bounds in order");
        }
        if (attemptTimeout.isNegative() || attemptTimeout.isZero() || inboundBytesMax < 1) {
            throw new IllegalArgumentException("attemptTimeout and inboundBytesMax must be positive");
        }
    }

    /** Returns the defaults for these addresses, without TLS. */
    public static TransportConfig of(List<Address> addresses) {
        return of(addresses, Optional.empty());
    }

    /** Returns the defaults for these addresses with these TLS settings. */
    public static TransportConfig of(List<Address> addresses, Optional<TlsFiles> tls) {
        return new TransportConfig(
                addresses,
                Duration.ofSeconds(3),
                Duration.ofMillis(10),
                Duration.ofMillis(400),
                Duration.ofSeconds(2),
                16 << 20,
                Duration.ofSeconds(10),
                Duration.ofSeconds(2),
                tls,
                CallHeaders.NONE);
    }

    /** Returns a copy with these credentials. */
    public TransportConfig with(CallHeaders other) {
        return new TransportConfig(
                addresses,
                attemptTimeout,
                backoffMin,
                backoffMax,
                badFor,
                inboundBytesMax,
                keepAlive,
                keepAliveTimeout,
                tls,
                other);
    }
}
