package io.sluice.node.app.config;

import java.time.Duration;

/**
 * Settings of the public gRPC API, and of queue URLs and ARNs.
 *
 * @param publicUrl scheme, host and port in returned queue URLs; empty for the node's own HTTP address
 * @param accountId account in ARNs and queue URLs
 * @param region region in ARNs
 * @param defaultDeadline deadline of a call if the client set none
 * @param pollGrace deadline of a long poll if the client set none, in addition to its wait time
 * @param deadlineMax upper limit of any call's deadline
 * @param messageBytesMax maximum size of a request
 * @param connectionsMax maximum number of open connections; further ones are closed at once
 * @param callsPerConnectionMax maximum number of concurrent calls and streams per connection
 * @param pauseAfterPurge whether a queue can be purged again only after 60 seconds, as on AWS
 * @param pauseAfterDeletion whether the name of a deleted queue can be reused only after 60 seconds, as on AWS
 * @param stopTime how long running calls may take to finish when the node stops
 * @param showAddedAttributes whether AWS's protocols show the attributes that Sluice adds to a subscription
 */
public record EdgeSettings(
        String publicUrl,
        String accountId,
        String region,
        Duration defaultDeadline,
        Duration pollGrace,
        Duration deadlineMax,
        DataSize messageBytesMax,
        int connectionsMax,
        int callsPerConnectionMax,
        Pause pauseAfterPurge,
        Pause pauseAfterDeletion,
        Duration stopTime,
        boolean showAddedAttributes)
        implements Section {
    /** When one of AWS's 60-second waits is enforced. */
    public enum Pause {
        /** Only when access keys are required, so not in development mode. */
        AUTO,
        ALWAYS,
        NEVER
    }

    public EdgeSettings {
        RangeCheck.text(
                "publicUrl",
                publicUrl,
                "|https?://[A-Za-z0-9._:\\[\\]-]{1,253}",
                "empty, or a scheme, a host and a port, as in http://queues.example.com:4566");
        RangeCheck.text("accountId", accountId, "[0-9]{12}", "12 digits");
        RangeCheck.text("region", region, "[a-z0-9-]{1,32}", "1 to 32 lower-case letters, digits and hyphens");
        RangeCheck.range("defaultDeadline", defaultDeadline, "100ms", "5m");
        RangeCheck.range("pollGrace", pollGrace, "100ms", "5m");
        RangeCheck.range("deadlineMax", deadlineMax, "30s", "1h");
        RangeCheck.range("messageBytesMax", messageBytesMax, "2MB", "64MB");
        RangeCheck.range("connectionsMax", connectionsMax, 1, 100_000);
        RangeCheck.range("callsPerConnectionMax", callsPerConnectionMax, 1, 1_000_000);
        RangeCheck.range("stopTime", stopTime, "0ms", "60s");
    }

    static EdgeSettings defaults() {
        return new EdgeSettings(
                "",
                "000000000000",
                "us-east-1",
                Duration.ofSeconds(20),
                Duration.ofSeconds(10),
                Duration.ofSeconds(60),
                DataSize.ofMegabytes(16),
                10_000,
                10_000,
                Pause.AUTO,
                Pause.AUTO,
                Duration.ofSeconds(5),
                true);
    }
}
