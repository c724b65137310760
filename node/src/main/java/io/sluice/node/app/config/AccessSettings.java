package io.sluice.node.app.config;

import java.time.Duration;
import java.util.List;

/**
 * Access control settings.
 *
 * @param mode who may call; {@code auto} allows anybody on loopback and requires access keys elsewhere
 * @param rootKeyFile file with the root key, which creates the first access keys; empty for {@code root.key} in the
 *     data directory
 * @param sealingFile file with the secret that the nodes share; empty for {@code sealing.key} in the data directory,
 *     and in development mode for none
 * @param clockSkewMax maximum difference between the time of a signature and this node's clock
 * @param issuers whose tokens can assume roles
 */
public record AccessSettings(
        Mode mode, String rootKeyFile, String sealingFile, Duration clockSkewMax, List<IssuerSettings> issuers)
        implements Section {
    /** Which credentials callers need. */
    public enum Mode {
        AUTO,
        DEVELOPMENT,
        KEYS
    }

    public AccessSettings {
        RangeCheck.range("clockSkewMax", clockSkewMax, "1s", "1h");
        issuers = List.copyOf(issuers);
        RangeCheck.range("issuers", issuers.size(), 0, 20);
        RangeCheck.holds(
                issuers.stream().map(IssuerSettings::name).distinct().count() == issuers.size(),
                "issuers",
                "a name is used twice");
    }

    public List<String> issuerNames() {
        return issuers.stream().map(IssuerSettings::name).toList();
    }

    static AccessSettings defaults() {
        return new AccessSettings(Mode.AUTO, "", "", Duration.ofMinutes(15), List.of());
    }
}
