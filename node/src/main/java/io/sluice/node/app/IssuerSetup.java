package io.sluice.node.app;

import io.sluice.node.app.config.IssuerSettings;
import io.sluice.node.app.tls.TrustedAuthorities;
import io.sluice.node.edge.oidc.Issuer;
import io.sluice.node.edge.oidc.IssuerKeys;
import io.sluice.node.edge.oidc.KeySource;
import io.sluice.node.edge.oidc.TokenVerifier;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/** Makes the issuers of OIDC tokens from their settings. */
final class IssuerSetup {
    private IssuerSetup() {}

    /**
     * Reads the files that the settings name, except those of keys.
     *
     * @param readers fetch the keys
     */
    static List<Issuer> of(List<IssuerSettings> all, Executor readers) throws StartException {
        List<Issuer> issuers = new ArrayList<>();
        for (IssuerSettings settings : all) {
            try {
                IssuerKeys keys = new IssuerKeys(settings.name(), source(settings), readers, System::nanoTime);
                issuers.add(
                        new Issuer(settings.name(), url(settings), settings.audience(), settings.sessionMax(), keys));
            } catch (IOException | GeneralSecurityException e) {
                throw new StartException(
                        ExitCode.CONFIG, "access.issuers: " + settings.name() + ": " + e.getMessage(), e);
            }
        }
        return issuers;
    }

    private static String url(IssuerSettings settings) throws IOException {
        return settings.issuer().isEmpty()
                ? TokenVerifier.claimedIssuer(KeySource.readToken(Path.of(settings.tokenFile())))
                        .orElseThrow(() -> new IOException("tokenFile holds no JWT with an issuer; set issuer"))
                : settings.issuer();
    }

    private static KeySource source(IssuerSettings settings) throws GeneralSecurityException, IOException {
        if (!settings.keysFile().isEmpty()) {
            return KeySource.ofFile(Path.of(settings.keysFile()));
        }
        Optional<SSLContext> tls = Optional.empty();
        if (!settings.caFile().isEmpty()) {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {TrustedAuthorities.systemAnd(Path.of(settings.caFile()))}, null);
            tls = Optional.of(context);
        }
        Optional<Path> tokenFile = Optional.of(settings.tokenFile())
                .filter(file -> !file.isEmpty())
                .map(Path::of);
        return KeySource.ofUrl(URI.create(settings.keysUrl()), tls, tokenFile);
    }
}
