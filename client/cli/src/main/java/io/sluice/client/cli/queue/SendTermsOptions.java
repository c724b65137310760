package io.sluice.client.cli.queue;

import io.sluice.client.OutgoingMessage;
import io.sluice.client.SendKey;
import io.sluice.client.cli.support.Spans;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Options for the message settings that AWS does not have. */
final class SendTermsOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Option(
            names = "--key",
            paramLabel = "KEY",
            description =
                    "Idempotency key of a single message: a repeated send gets the first answer and stores nothing;"
                            + " the same key with other content is rejected.")
    private @Nullable String key;

    @Option(
            names = "--key-window",
            paramLabel = "SPAN",
            description = "How long the key is remembered, such as 1d, at most 7d (default: the queue's"
                    + " IdempotencyWindow, which is one day unless set).")
    private @Nullable String keyWindow;

    @Option(
            names = "--ttl",
            paramLabel = "SPAN",
            description =
                    "Time to live: the message expires this long after it is sent, such as 15m; at most the queue's"
                            + " retention period.")
    private @Nullable String ttl;

    boolean hasKey() {
        return key != null;
    }

    OutgoingMessage apply(OutgoingMessage message) {
        if (keyWindow != null && key == null) {
            throw new ParameterException(command.commandLine(), "--key-window requires --key");
        }
        try {
            OutgoingMessage living = ttl == null ? message : message.withTimeToLive(Spans.parse(ttl));
            return key == null
                    ? living
                    : living.withKey(new SendKey(key, keyWindow == null ? null : Spans.parse(keyWindow)));
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command.commandLine(), e.getMessage(), e);
        }
    }
}
