package io.sluice.node.edge;

import io.sluice.node.edge.call.CallDeadlines;
import io.sluice.node.edge.queue.routing.QueueAddresses;
import java.time.Duration;
import java.util.List;

/**
 * Settings of the gRPC API.
 *
 * @param hosts listen addresses; loopback unless configured otherwise
 * @param port listen port; 0 for any free one
 * @param publicUrl scheme, host and port in returned queue URLs, without a trailing slash
 * @param account account of callers and of queue names without an account, 12 digits
 * @param region region in ARNs
 * @param callTime deadline of a call if the client set none
 * @param pollGrace deadline of a long poll if the client set none, in addition to its wait time
 * @param callTimeMax upper limit of any call's deadline
 * @param messageBytesMax maximum size of a request
 * @param connectionsMax maximum number of open connections; further ones are closed at once
 * @param callsPerConnectionMax maximum number of concurrent calls and streams per connection
 * @param stopTime how long running calls may take to finish when the server stops
 */
public record EdgeConfig(
        List<String> hosts,
        int port,
        String publicUrl,
        String account,
        String region,
        Duration callTime,
        Duration pollGrace,
        Duration callTimeMax,
        int messageBytesMax,
        int connectionsMax,
        int callsPerConnectionMax,
        Duration stopTime) {
    private static final String ACCOUNT_DEFAULT = "000000000000";
    private static final String REGION_DEFAULT = "us-east-1";
    private static final int MESSAGE_BYTES_MAX = 16 << 20;
    private static final int CONNECTIONS_MAX = 10_000;
    private static final int CALLS_PER_CONNECTION_MAX = 10_000;

    /** The default settings with this address. */
    public static EdgeConfig listening(String host, int port, String publicUrl) {
        return new EdgeConfig(
                List.of(host),
                port,
                publicUrl,
                ACCOUNT_DEFAULT,
                REGION_DEFAULT,
                Duration.ofSeconds(20),
                Duration.ofSeconds(10),
                Duration.ofSeconds(60),
                MESSAGE_BYTES_MAX,
                CONNECTIONS_MAX,
                CALLS_PER_CONNECTION_MAX,
                Duration.ofSeconds(5));
    }

    public CallDeadlines times() {
        return new CallDeadlines(callTime, pollGrace, callTimeMax);
    }

    public QueueAddresses addresses() {
        return new QueueAddresses(publicUrl, region);
    }
}
