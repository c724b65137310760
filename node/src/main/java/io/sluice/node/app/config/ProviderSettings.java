package io.sluice.node.app.config;

import io.sluice.node.api.access.AddressRange;
import io.sluice.node.api.resource.Urls;
import io.sluice.node.api.topic.Sms;
import io.sluice.node.edge.topic.settings.MailAddresses;
import java.time.Duration;
import java.util.List;

/**
 * Where deliveries of topics may go, and the providers of email, SMS and push. {@code deploy/config/node.yaml} explains
 * each.
 */
public record ProviderSettings(
        List<String> allowedNetworks,
        String caFile,
        Duration timeout,
        Capture capture,
        String smtpUrl,
        String smtpPasswordFile,
        String mailFrom,
        String smsUrl,
        String smsPasswordFile,
        String smsSender,
        List<String> smsOriginationNumbers,
        boolean smsInParts,
        String fcmUrl,
        String fcmTokenUrl,
        String apnsUrl,
        String apnsSandboxUrl,
        String signingCertUrl)
        implements Section {
    /** When a message without a provider is recorded instead of failing. */
    public enum Capture {
        /** Only in development mode. */
        AUTO,
        ALWAYS,
        NEVER
    }

    public ProviderSettings {
        allowedNetworks = List.copyOf(allowedNetworks);
        allowedNetworks.forEach(range ->
                RangeCheck.holds(AddressRange.isRange(range), "allowedNetworks", range + " is no address or range"));
        RangeCheck.range("timeout", timeout, "1s", "1m");
        RangeCheck.holds(MailAddresses.isValid(mailFrom), "mailFrom", "must be an email address");
        RangeCheck.text("smsSender", smsSender, Sms.SENDER, "a number, or up to 11 letters and digits");
        smsOriginationNumbers.forEach(number ->
                RangeCheck.text("smsOriginationNumbers", number, "\\+[0-9]{1,15}", "numbers such as \"+15555550100\""));
        url("smtpUrl", smtpUrl, "smtp", "smtp+starttls", "smtps");
        url("smsUrl", smsUrl, "smpp", "http", "https");
        url("fcmUrl", fcmUrl, "http", "https");
        url("fcmTokenUrl", fcmTokenUrl, "http", "https");
        url("apnsUrl", apnsUrl, "http", "https");
        url("apnsSandboxUrl", apnsSandboxUrl, "http", "https");
        url("signingCertUrl", signingCertUrl, "http", "https");
    }

    static ProviderSettings defaults() {
        return new ProviderSettings(
                List.of(),
                "",
                Duration.ofSeconds(15),
                Capture.AUTO,
                "",
                "",
                "no-reply@localhost",
                "",
                "",
                "Sluice",
                List.of(),
                false,
                "",
                "https://oauth2.googleapis.com/token",
                "",
                "",
                "");
    }

    private static void url(String key, String value, String... schemes) {
        RangeCheck.holds(
                value.isEmpty()
                        || Urls.parse(value)
                                .filter(url -> List.of(schemes).contains(url.getScheme()))
                                .isPresent(),
                key,
                "must be a URL with one of the schemes " + String.join(", ", schemes));
        RangeCheck.holds(
                value.startsWith("http")
                        || Urls.parse(value).filter(Urls::hasPassword).isEmpty(),
                key,
                "must not contain a password; put that in a file, and name it in "
                        + key.replace("Url", "PasswordFile"));
    }
}
