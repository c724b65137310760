package io.sluice.node.app;

import io.sluice.node.api.access.Caller;
import io.sluice.node.api.secret.SecretSeal;
import io.sluice.node.app.config.AccessSettings;
import io.sluice.node.app.config.IssuerSettings;
import io.sluice.node.app.config.NodeConfig;
import io.sluice.node.app.tasks.PeriodicTasks;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.edge.AccessMode;
import io.sluice.node.edge.EdgeConfig;
import io.sluice.node.edge.call.Authenticator;
import io.sluice.node.edge.keys.AccessKeyAuthenticator;
import io.sluice.node.edge.keys.KeyRing;
import io.sluice.node.edge.keys.RoleLogin;
import io.sluice.node.edge.keys.RootKey;
import io.sluice.node.edge.keys.SealingCheck;
import io.sluice.node.edge.keys.TokenAuthenticator;
import io.sluice.node.edge.oidc.Issuer;
import io.sluice.node.edge.oidc.IssuerKeys;
import io.sluice.node.edge.oidc.TokenVerifier;
import io.sluice.node.edge.wire.sign.Verifier;
import io.sluice.node.model.TabletId;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * How this node authenticates callers, built from its configuration.
 *
 * @param callers identifies the caller of a gRPC call
 * @param verifier verifies the signature of an AWS request; empty in development mode
 * @param login empty in development mode
 * @param developmentCaller the caller of every AWS request in development mode
 */
record AccessSetup(
        AccessMode mode,
        SecretSeal seal,
        Authenticator callers,
        Optional<Verifier> verifier,
        Optional<RoleLogin> login,
        Caller developmentCaller) {
    private static final long USES_NOTED_MILLIS = 60_000;
    static final long SEALING_CHECK_MILLIS = 5_000;
    private static final int KEYS_CHECKED_MAX = 1_000;

    static AccessSetup of(
            NodeConfig config,
            EdgeConfig edge,
            Path dataDir,
            ReplicationServices.Running running,
            SecureRandom random,
            PeriodicTasks tasks)
            throws StartException {
        AccessSettings settings = config.access();
        Caller anybody = Caller.development(edge.account());
        SecretSeal seal = seal(config, random).with(running.cipher());
        if (mode(settings.mode(), config.bindAddress()) == AccessMode.DEVELOPMENT) {
            return new AccessSetup(
                    AccessMode.DEVELOPMENT,
                    seal,
                    Authenticator.always(anybody),
                    Optional.empty(),
                    Optional.empty(),
                    anybody);
        }
        Path rootKey = settings.rootKeyFile().isEmpty() ? dataDir.resolve("root.key") : Path.of(settings.rootKeyFile());
        try {
            KeyRing keys = new KeyRing(
                    running.catalog(),
                    running.router(),
                    seal,
                    Optional.of(RootKey.of(rootKey, edge.account(), random)),
                    settings.issuers().stream()
                            .collect(Collectors.toMap(
                                    IssuerSettings::name, one -> one.issuer() + " " + one.audience())));
            tasks.every(USES_NOTED_MILLIS, "key-uses", keys::noteUses);
            Verifier verifier = new Verifier(
                    keys, new Verifier.Settings(edge.region(), settings.clockSkewMax(), Clock.systemUTC()));
            RoleLogin login = new RoleLogin(tokens(settings, tasks), keys, Clock.systemUTC(), random);
            Authenticator callers = new TokenAuthenticator(login, new AccessKeyAuthenticator(keys));
            return new AccessSetup(AccessMode.KEYS, seal, callers, Optional.of(verifier), Optional.of(login), anybody);
        } catch (IOException e) {
            throw new StartException(ExitCode.UNAVAILABLE, "root key: " + e.getMessage(), e);
        }
    }

    private static TokenVerifier tokens(AccessSettings settings, PeriodicTasks tasks) throws StartException {
        List<Issuer> issuers = IssuerSetup.of(settings.issuers(), read -> tasks.once("issuer-keys", read));
        for (Issuer issuer : issuers) {
            issuer.keys().refreshIfDue();
            tasks.every(IssuerKeys.CHECK_MILLIS, "issuer-keys", issuer.keys()::refreshIfDue);
        }
        return new TokenVerifier(issuers, Clock.systemUTC());
    }

    /** Resolves {@code auto} by the bind address. {@code Node} has already refused development mode off loopback. */
    static AccessMode mode(AccessSettings.Mode configured, String bindAddress) {
        return switch (configured) {
            case DEVELOPMENT -> AccessMode.DEVELOPMENT;
            case KEYS -> AccessMode.KEYS;
            case AUTO -> onLoopback(bindAddress) ? AccessMode.DEVELOPMENT : AccessMode.KEYS;
        };
    }

    private static boolean onLoopback(String bindAddress) {
        try {
            return InetAddress.getByName(bindAddress).isLoopbackAddress();
        } catch (UnknownHostException unknown) {
            return false;
        }
    }

    static boolean needsKeys(NodeConfig config) {
        return mode(config.access().mode(), config.bindAddress()) == AccessMode.KEYS;
    }

    /** The configured file. With access keys there always is one, by default in the data directory. */
    static Optional<Path> sealingFile(NodeConfig config) {
        String configured = config.access().sealingFile();
        return configured.isEmpty()
                ? Optional.of(config.dataDir().resolve("sealing.key")).filter(file -> needsKeys(config))
                : Optional.of(Path.of(configured));
    }

    /** Looks at the first page of keys, which is enough to notice another file. */
    SealingCheck sealingCheck(NodeConfig config, ReplicationServices.Running running) {
        return new SealingCheck(
                seal,
                sealingFile(config)
                        .map(file -> file.toAbsolutePath().toString())
                        .orElse(""),
                () -> running.tablets()
                        .queryStale(TabletId.CATALOG, new CatalogQuery.ListKeys("", KEYS_CHECKED_MAX))
                        .filter(CatalogReply.Keys.class::isInstance)
                        .map(reply -> ((CatalogReply.Keys) reply).keys())
                        .orElse(List.of()));
    }

    /** Refuses metrics that anybody could read on a node that demands keys. */
    static void requireClosedMetrics(NodeConfig config) throws StartException {
        if (needsKeys(config) && !config.http().metricsNeedKey()) {
            throw new StartException(
                    ExitCode.CONFIG,
                    "http.metricsNeedKey cannot be false where callers need keys, because metrics name the resources of"
                            + " all accounts: delete the setting, and give the scraper a key with sluice:GetMetrics",
                    null);
        }
    }

    private static SecretSeal seal(NodeConfig config, SecureRandom random) throws StartException {
        Optional<Path> file = sealingFile(config);
        if (file.isEmpty()) {
            return SecretSeal.none();
        }
        try {
            return SecretSeal.underFile(file.get(), random);
        } catch (IOException e) {
            throw new StartException(ExitCode.UNAVAILABLE, "access.sealingFile: " + e.getMessage(), e);
        }
    }
}
