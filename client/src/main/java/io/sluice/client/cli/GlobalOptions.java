package io.sluice.client.cli;

import io.sluice.client.ClientConfig;
import io.sluice.client.ClientTls;
import io.sluice.client.SluiceClient;
import io.sluice.client.transport.Address;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The options that every command accepts: where the cluster is, and how to print. */
final class GlobalOptions {
    static final String MIXIN = "global";

    private static final String DEFAULT_ENDPOINTS = "127.0.0.1:4565,127.0.0.1:4575,127.0.0.1:4585";
    private static final int CALL_SECONDS_DEFAULT = 10;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--endpoints",
            scope = ScopeType.INHERIT,
            paramLabel = "HOST:PORT,...",
            defaultValue = DEFAULT_ENDPOINTS,
            description = "gRPC addresses of nodes (default: $SLUICE_ENDPOINTS or ${DEFAULT-VALUE}).")
    private String endpoints;

    @Option(
            names = {"-o", "--output"},
            scope = ScopeType.INHERIT,
            paramLabel = "table|json",
            defaultValue = "table",
            description = "Output format: table for people, json for scripts (default: ${DEFAULT-VALUE}).")
    private Output.Format format;

    @Option(
            names = "--call-timeout",
            scope = ScopeType.INHERIT,
            paramLabel = "SECONDS",
            defaultValue = "" + CALL_SECONDS_DEFAULT,
            description = "Timeout of a call that no node answers (default: ${DEFAULT-VALUE}; more for slow commands).",
            converter = Seconds.class)
    private int callTimeoutSeconds;

    @Option(
            names = "--tls-ca",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE|system",
            description = "Use TLS, and trust the certificate authorities in FILE or those of the system"
                    + " (default: $SLUICE_TLS_CA).")
    private @Nullable String tlsAuthorities;

    @Option(
            names = "--tls-cert",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            description = "Client certificate (default: $SLUICE_TLS_CERT).")
    private @Nullable Path tlsCertificate;

    @Option(
            names = "--tls-key",
            scope = ScopeType.INHERIT,
            paramLabel = "FILE",
            description = "Private key of the client certificate, PKCS #8 (default: $SLUICE_TLS_KEY).")
    private @Nullable Path tlsKey;

    List<String> endpoints() {
        return Arrays.stream(endpoints.split(","))
                .map(String::trim)
                .filter(text -> !text.isEmpty())
                .toList();
    }

    SluiceClient open() {
        return open(Duration.ofSeconds(callTimeoutSeconds));
    }

    /** The timeout of a command that has its own, which the option can only raise. */
    Duration callTimeout(Duration own) {
        Duration chosen = Duration.ofSeconds(callTimeoutSeconds);
        return callTimeoutSeconds > CALL_SECONDS_DEFAULT && chosen.compareTo(own) > 0 ? chosen : own;
    }

    SluiceClient open(Duration callTimeout) {
        return SluiceClient.open(connection().withCallTimeout(callTimeout));
    }

    /** Fails immediately when no endpoint accepts connections. */
    void requireListener() {
        Listeners.require(endpoints().stream().map(Address::parse).toList());
    }

    /** Returns the client settings from the global options; other settings have their defaults. */
    ClientConfig connection() {
        return ClientConfig.of(endpoints(), EnvironmentDefaults.of(spec).environment())
                .with(tls());
    }

    private Optional<ClientTls> tls() {
        String authorities = tlsAuthorities == null ? "" : tlsAuthorities;
        boolean shows = tlsCertificate != null || tlsKey != null;
        if (authorities.isEmpty() && !shows) {
            return Optional.empty();
        }
        Optional<Path> trusted = Optional.of(authorities)
                .filter(name -> !name.isEmpty() && !name.equals("system"))
                .map(Path::of);
        return Optional.of(new ClientTls(trusted, Optional.ofNullable(tlsCertificate), Optional.ofNullable(tlsKey)));
    }

    Output output() {
        return new Output(format, spec.commandLine().getOut());
    }

    PrintWriter err() {
        return spec.commandLine().getErr();
    }

    static GlobalOptions of(CommandSpec command) {
        return (GlobalOptions)
                Objects.requireNonNull(command.root().mixins().get(MIXIN)).userObject();
    }
}
