package io.sluice.node.app;

import io.sluice.node.api.resource.Urls;
import io.sluice.node.app.config.ProviderSettings;
import io.sluice.node.app.tasks.PeriodicTasks;
import io.sluice.node.app.tls.TrustedAuthorities;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.edge.AccessMode;
import io.sluice.node.worker.outbound.AddressGuard;
import io.sluice.node.worker.outbound.ProviderClients;
import io.sluice.node.worker.outbound.ProviderConfig;
import io.sluice.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Creates the clients through which topics reach the outside. */
final class ProviderSetup {
    private static final int PASSWORD_BYTES_MAX = 8192;
    private static final int SMPP_PASSWORD_CHARS_MAX = 8;
    private static final long MEMBERS_MILLIS = 5_000;

    private ProviderSetup() {}

    static ProviderClients open(ProviderSettings settings, AccessMode access, Members members, PeriodicTasks tasks)
            throws StartException {
        AddressGuard guard = new AddressGuard(settings.allowedNetworks());
        Runnable follow =
                () -> guard.protect(members.all().stream().map(members::address).toList());
        follow.run();
        tasks.every(MEMBERS_MILLIS, "member-addresses", follow);
        return new ProviderClients(read(settings, access), guard);
    }

    /** Reads the files that the settings name. */
    static ProviderConfig read(ProviderSettings settings, AccessMode access) throws StartException {
        try {
            return new ProviderConfig(
                    settings.timeout(),
                    settings.caFile().isEmpty()
                            ? Optional.empty()
                            : Optional.of(TrustedAuthorities.systemAnd(Path.of(settings.caFile()))),
                    login(settings.smtpUrl(), settings.smtpPasswordFile()),
                    settings.mailFrom(),
                    smsLogin(settings),
                    settings.smsSender(),
                    settings.smsOriginationNumbers(),
                    settings.smsInParts(),
                    new ProviderConfig.PushUrls(
                            settings.fcmUrl(), settings.fcmTokenUrl(), settings.apnsUrl(), settings.apnsSandboxUrl()),
                    captures(settings.capture(), access));
        } catch (IOException e) {
            throw new StartException(ExitCode.CONFIG, "topics: " + e.getMessage(), e);
        }
    }

    static boolean captures(ProviderSettings.Capture capture, AccessMode access) {
        return switch (capture) {
            case AUTO -> access == AccessMode.DEVELOPMENT;
            case ALWAYS -> true;
            case NEVER -> false;
        };
    }

    private static Optional<ProviderConfig.Login> smsLogin(ProviderSettings settings) throws IOException {
        Optional<ProviderConfig.Login> login = login(settings.smsUrl(), settings.smsPasswordFile());
        if (login.filter(sms ->
                        sms.url().getScheme().equals("smpp") && sms.password().length() > SMPP_PASSWORD_CHARS_MAX)
                .isPresent()) {
            throw new IOException("the password in smsPasswordFile is too long: SMPP allows " + SMPP_PASSWORD_CHARS_MAX
                    + " characters");
        }
        return login;
    }

    private static Optional<ProviderConfig.Login> login(String url, String passwordFile) throws IOException {
        String password = passwordFile.isEmpty()
                ? ""
                : SavedText.read(Path.of(passwordFile), PASSWORD_BYTES_MAX).strip();
        return Urls.parse(url).map(parsed -> new ProviderConfig.Login(parsed, password));
    }
}
