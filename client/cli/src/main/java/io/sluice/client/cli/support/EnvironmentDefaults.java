package io.sluice.client.cli.support;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.IDefaultValueProvider;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** Takes the defaults of options from environment variables. Picocli by itself reads only those of the process. */
public record EnvironmentDefaults(Map<String, String> environment) implements IDefaultValueProvider {
    private static final Map<String, String> VARIABLES = Map.of(
            "--endpoints", "SLUICE_ENDPOINTS",
            "--tls-ca", "SLUICE_TLS_CA",
            "--tls-cert", "SLUICE_TLS_CERT",
            "--tls-key", "SLUICE_TLS_KEY",
            "--s3-endpoint", "AWS_ENDPOINT_URL_S3");

    static EnvironmentDefaults of(CommandSpec command) {
        return (EnvironmentDefaults) command.root().defaultValueProvider();
    }

    @Override
    public @Nullable String defaultValue(ArgSpec argument) {
        String variable = argument instanceof OptionSpec option ? VARIABLES.get(option.longestName()) : null;
        return variable == null ? null : environment.get(variable);
    }
}
