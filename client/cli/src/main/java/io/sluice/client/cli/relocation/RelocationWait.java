package io.sluice.client.cli.relocation;

import io.sluice.client.SluiceClient;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Seconds;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The option of the verbs that wait for relocations. */
final class RelocationWait {
    /** A call may measure for a while, or wait for a new tablet. */
    static final Duration CALL = Duration.ofSeconds(60);

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "" + Relocations.TIMEOUT_SECONDS,
            description = "Maximum time to wait for a relocation; it goes on regardless (default: ${DEFAULT-VALUE}).",
            converter = Seconds.class)
    private int timeoutSeconds;

    Relocations relocations(SluiceClient client, Cluster cluster) {
        return new Relocations(client, cluster.err(), Duration.ofSeconds(timeoutSeconds));
    }
}
