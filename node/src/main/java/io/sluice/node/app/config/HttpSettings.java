package io.sluice.node.app.config;

import io.sluice.node.api.access.AddressRange;
import java.time.Duration;
import java.util.List;

/**
 * Settings of the HTTP port: AWS protocols, metrics and health.
 *
 * @param requestTimeout time limit to receive a request, and to scrape all metrics
 * @param connectionsMax maximum number of open connections; further ones are closed at once
 * @param trustedProxies addresses and ranges of proxies whose X-Forwarded headers are trusted
 * @param metricsNeedKey false is refused wherever callers need keys, and {@code /metrics} then needs one too
 * @param console whether the port serves the console, and the gRPC API as JSON
 */
public record HttpSettings(
        Duration requestTimeout,
        int connectionsMax,
        List<String> trustedProxies,
        boolean metricsNeedKey,
        boolean console)
        implements Section {
    private static final int PROXIES_MAX = 100;

    public HttpSettings {
        RangeCheck.range("requestTimeout", requestTimeout, "100ms", "5m");
        RangeCheck.range("connectionsMax", connectionsMax, 1, 100_000);
        RangeCheck.range("trustedProxies", trustedProxies.size(), 0, PROXIES_MAX);
        trustedProxies.forEach(proxy -> RangeCheck.holds(
                AddressRange.isRange(proxy),
                "trustedProxies",
                "'" + proxy + "' must be an address or a range, as in 10.0.0.0/8"));
        trustedProxies = List.copyOf(trustedProxies);
    }

    static HttpSettings defaults() {
        return new HttpSettings(Duration.ofSeconds(10), 16_384, List.of(), true, true);
    }
}
