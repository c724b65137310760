package io.sluice.client;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;

/**
 * Settings of a client.
 *
 * @param addresses gRPC addresses of nodes, {@code host:port}, 1 to 64; the client discovers further nodes
 * @param callTimeout deadline of a call, including retries; a receive gets its wait time in addition
 * @param attemptTimeout how long one node may take to answer, in addition to the wait time of a long poll, before
 *     another node is tried
 * @param backoffMin upper bound of the first pause between attempts
 * @param backoffMax upper bound of later pauses
 * @param badFor how long a node that did not answer is avoided
 * @param inboundBytesMax largest response accepted, in bytes
 * @param tls TLS settings; empty for plaintext
 * @param credentials access key to authenticate with; empty for none
 * @param callbacks executor on which the futures of {@link AsyncQueueClient} complete; callbacks may block there
 * @param token OIDC token to authenticate with if there are no {@code credentials}; empty for none
 */
public record ClientConfig(
        List<String> addresses,
        Duration callTimeout,
        Duration attemptTimeout,
        Duration backoffMin,
        Duration backoffMax,
        Duration badFor,
        int inboundBytesMax,
        Optional<ClientTls> tls,
        Optional<AccessCredentials> credentials,
        Executor callbacks,
        Optional<TokenFile> token) {

    public ClientConfig {
        addresses = List.copyOf(addresses);
        if (callTimeout.isNegative() || callTimeout.isZero()) {
            throw new IllegalArgumentException("callTimeout must be positive");
        }
    }

    /** Returns the defaults for these addresses, with the credentials and TLS of this process's environment. */
    public static ClientConfig of(List<String> addresses) {
        return of(addresses, System.getenv());
    }

    /**
     * Returns the defaults for these addresses, with the credentials and TLS of these environment variables. A call is
     * retried for a minute, and a silent node is left after 5 s.
     */
    public static ClientConfig of(List<String> addresses, Map<String, String> environment) {
        return new ClientConfig(
                addresses,
                /* callTimeout= */ Duration.ofMinutes(1),
                /* attemptTimeout= */ Duration.ofSeconds(5),
                /* backoffMin= */ Duration.ofMillis(10),
                /* backoffMax= */ Duration.ofMillis(400),
                /* badFor= */ Duration.ofSeconds(2),
                /* inboundBytesMax= */ 32 << 20,
                tlsOf(environment),
                AccessCredentials.of(environment),
                ForkJoinPool.commonPool(),
                TokenFile.of(environment));
    }

    /** Returns the defaults, with addresses, credentials and TLS from the variables that the command line reads. */
    public static ClientConfig fromEnvironment(Map<String, String> environment) {
        String endpoints =
                variable(environment, "SLUICE_ENDPOINTS").orElse("127.0.0.1:4565,127.0.0.1:4575,127.0.0.1:4585");
        return of(List.of(endpoints.strip().split("[\\s,]+")), environment);
    }

    private static Optional<ClientTls> tlsOf(Map<String, String> environment) {
        Optional<String> authorities = variable(environment, "SLUICE_TLS_CA");
        ClientTls tls = new ClientTls(
                authorities.filter(name -> !name.equals("system")).map(Path::of),
                variable(environment, "SLUICE_TLS_CERT").map(Path::of),
                variable(environment, "SLUICE_TLS_KEY").map(Path::of));
        return authorities.isPresent() || tls.certificate().isPresent() ? Optional.of(tls) : Optional.empty();
    }

    private static Optional<String> variable(Map<String, String> environment, String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
    }

    /** Returns a copy with these TLS settings; empty for plaintext. */
    public ClientConfig with(Optional<ClientTls> other) {
        return new ClientConfig(
                addresses,
                callTimeout,
                attemptTimeout,
                backoffMin,
                backoffMax,
                badFor,
                inboundBytesMax,
                other,
                credentials,
                callbacks,
                token);
    }

    /** Returns a copy with these credentials. */
    public ClientConfig with(AccessCredentials other) {
        return new ClientConfig(
                addresses,
                callTimeout,
                attemptTimeout,
                backoffMin,
                backoffMax,
                badFor,
                inboundBytesMax,
                tls,
                Optional.of(other),
                callbacks,
                token);
    }

    /** Returns a copy with this token, and without an access key. */
    public ClientConfig withToken(TokenFile other) {
        return new ClientConfig(
                addresses,
                callTimeout,
                attemptTimeout,
                backoffMin,
                backoffMax,
                badFor,
                inboundBytesMax,
                tls,
                Optional.empty(),
                callbacks,
                Optional.of(other));
    }

    /** Returns a copy with this deadline for calls, including retries. */
    public ClientConfig withCallTimeout(Duration timeout) {
        return withTimeouts(timeout, attemptTimeout);
    }

    /** Returns a copy with this deadline for calls, and this time for one node to answer. */
    public ClientConfig withTimeouts(Duration call, Duration attempt) {
        return new ClientConfig(
                addresses,
                call,
                attempt,
                backoffMin,
                backoffMax,
                badFor,
                inboundBytesMax,
                tls,
                credentials,
                callbacks,
                token);
    }
}
