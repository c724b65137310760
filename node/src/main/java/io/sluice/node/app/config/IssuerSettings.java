package io.sluice.node.app.config;

import io.sluice.node.api.resource.Urls;
import java.net.URI;
import java.time.Duration;

/** An issuer of OIDC tokens; {@code deploy/config/node.yaml} explains each key. */
public record IssuerSettings(
        String name,
        @Default("") String issuer,
        String audience,
        @Default("") String keysUrl,
        @Default("") String keysFile,
        @Default("") String caFile,
        @Default("") String tokenFile,
        @Default("12h") Duration sessionMax)
        implements Section {
    public IssuerSettings {
        RangeCheck.text("name", name, "[\\w-]{1,64}", "1 to 64 letters, digits, hyphens and underscores");
        RangeCheck.holds(!issuer.isEmpty() || !tokenFile.isEmpty(), "issuer", "is required without tokenFile");
        RangeCheck.holds(!audience.isBlank(), "audience", "must not be empty");
        RangeCheck.holds(keysUrl.isEmpty() != keysFile.isEmpty(), "keysUrl", "give either keysUrl or keysFile");
        RangeCheck.holds(
                keysUrl.isEmpty()
                        || Urls.parse(keysUrl)
                                .filter(IssuerSettings::isProtected)
                                .isPresent(),
                "keysUrl",
                "must be a URL with https, because whoever changes these keys can log in");
        RangeCheck.range("sessionMax", sessionMax, "1m", "12h");
    }

    private static boolean isProtected(URI url) {
        return "https".equals(url.getScheme()) || ("http".equals(url.getScheme()) && "127.0.0.1".equals(url.getHost()));
    }
}
