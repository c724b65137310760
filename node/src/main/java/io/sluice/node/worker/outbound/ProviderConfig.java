package io.sluice.node.worker.outbound;

import io.sluice.node.api.resource.Urls;
import io.sluice.node.api.secret.UrlSecrets;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.X509TrustManager;

/**
 * The operator's providers.
 *
 * @param trust empty to trust the system's authorities
 * @param captures whether a message without a provider is recorded instead of failing
 */
public record ProviderConfig(
        Duration timeout,
        Optional<X509TrustManager> trust,
        Optional<Login> smtp,
        String mailFrom,
        Optional<Login> sms,
        String smsSender,
        List<String> smsOriginationNumbers,
        boolean smsInParts,
        PushUrls push,
        boolean captures) {
    /** A server, whose URL may name a user. */
    public record Login(URI url, String password) {
        String user() {
            return Urls.userInfo(url).orElse("");
        }

        @Override
        public String toString() {
            return UrlSecrets.masked(url.toString());
        }
    }

    /** Each is empty if that service is not used. */
    public record PushUrls(String fcm, String fcmToken, String apns, String apnsSandbox) {}
}
