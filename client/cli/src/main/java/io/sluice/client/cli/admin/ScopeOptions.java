package io.sluice.client.cli.admin;

import java.util.List;
import picocli.CommandLine.Option;

/** What a new access key or role may do. */
final class ScopeOptions {
    @Option(
            names = "--account",
            paramLabel = "12-DIGITS",
            defaultValue = "",
            description = "Its account (default: your own).")
    String account;

    @Option(
            names = "--allow",
            split = ",",
            paramLabel = "ACTION",
            defaultValue = "sqs:*",
            description =
                    "Allowed actions, such as sqs:SendMessage (default: ${DEFAULT-VALUE}); sluice:* to administer.")
    List<String> actions;

    @Option(
            names = "--on",
            split = ",",
            paramLabel = "ARN",
            defaultValue = "*",
            description = "ARNs of the allowed resources, with wildcards * and ? (default: ${DEFAULT-VALUE}).")
    List<String> resources;
}
