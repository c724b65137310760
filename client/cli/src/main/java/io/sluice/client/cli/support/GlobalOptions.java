package io.sluice.client.cli.support;

import com.google.common.collect.Maps;
import io.sluice.client.ClientConfig;
import io.sluice.client.ClientTls;
import io.sluice.client.SluiceClient;
import io.sluice.client.transport.Address;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** The options that every command accepts: where the cluster is, and how to print. */
public final class GlobalOptions {
    public static final String MIXIN = "global";

    private static final String DEFAULT_ENDPOINTS = "127.0.0.1:4565,127.0.0.1:4575,127.0.0.1:4585";
    private static final int CALL_SECONDS_DEFAULT = 10;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--endpoints",
            scope = ScopeType.INHERIT,
            paramLabel = "HOST:PORT,...",
            defaultValue = DEFAULT_ENDPOINTS,
            description = "gRPC addresses of nodes (default: $SLUICE_ENDPOINTS, or the cluster on this machine).")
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

    @Option(
            names = "--data",
            scope = ScopeType.INHERIT,
            paramLabel = "DIR",
            description = "Use the cluster on this machine that has this directory, whatever the environment names.")
    private @Nullable Path data;

    private Optional<Map<String, String>> environment = Optional.empty();
    private Optional<String> refusal = Optional.empty();

    public Optional<Path> data() {
        if (data != null && data.toString().isEmpty()) {
            throw new IllegalArgumentException("--data needs a directory");
        }
        return Optional.ofNullable(data);
    }

    /** The long names of all options on the command line. */
    public Set<String> given() {
        return spec.commandLine().getParseResult().asCommandLineList().stream()
                .flatMap(command -> command.getParseResult().matchedOptions().stream())
                .map(OptionSpec::longestName)
                .collect(Collectors.toSet());
    }

    public Map<String, String> environment() {
        return environment.orElseGet(EnvironmentDefaults.of(spec)::environment);
    }

    public Optional<String> variable(String name) {
        return Optional.ofNullable(environment().get(name)).filter(value -> !value.isEmpty());
    }

    /** Connects by these variables instead of the real ones. Options on the command line still win. */
    public void useEnvironment(Map<String, String> variables) {
        environment = Optional.of(variables);
        refusal = Optional.empty();
        for (String name : List.of("--endpoints", "--tls-ca", "--tls-cert", "--tls-key")) {
            OptionSpec option = spec.findOption(name);
            String value = new EnvironmentDefaults(variables).defaultValue(option);
            if (!given().contains(name)) {
                option.setValue(value != null && option.type() == Path.class ? Path.of(value) : value);
            }
        }
    }

    /** Makes the command fail if it needs a cluster. */
    public void refuseConnections(String reason) {
        refusal = Optional.of(reason);
    }

    public List<String> endpoints() {
        if (refusal.isPresent()) {
            throw new CommandFailure(ExitCode.NOT_FOUND, refusal.get());
        }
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

    public SluiceClient open(Duration callTimeout) {
        return SluiceClient.open(connection().withCallTimeout(callTimeout));
    }

    /** Fails immediately when no endpoint accepts connections. */
    public void requireListener() {
        Listeners.require(endpoints().stream().map(Address::parse).toList());
    }

    /** Returns the client settings from the global options. A person waits less than a program does. */
    public ClientConfig connection() {
        return ClientConfig.of(endpoints(), Maps.filterKeys(environment(), name -> !name.startsWith("SLUICE_TLS_")))
                .withTimeouts(Duration.ofSeconds(30), Duration.ofSeconds(3))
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

    public Output output() {
        return new Output(format, spec.commandLine().getOut());
    }

    public PrintWriter err() {
        return spec.commandLine().getErr();
    }

    public static GlobalOptions of(CommandSpec command) {
        return (GlobalOptions)
                Objects.requireNonNull(command.root().mixins().get(MIXIN)).userObject();
    }
}
