package io.sluice.node.worker.outbound;

import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The configuration of a node without mail, SMS or push services. */
public final class NoProviders {
    public static final ProviderConfig CONFIG = new ProviderConfig(
            Duration.ofSeconds(30),
            Optional.empty(),
            Optional.empty(),
            "",
            Optional.empty(),
            "",
            List.of(),
            false,
            new ProviderConfig.PushUrls("", "", "", ""),
            false);

    private NoProviders() {}
}
