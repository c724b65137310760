package io.sluice.client.cli.queue;

import io.sluice.client.BrowseOptions;
import io.sluice.client.MessageState;
import io.sluice.client.cli.support.Seconds;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** Options that select the messages to browse. */
final class BrowseSelection {
    @Option(
            names = "--state",
            paramLabel = "visible|in-flight|delayed",
            split = ",",
            converter = State.class,
            description = "Only messages in these states, separated by commas.")
    private List<MessageState> states = List.of();

    @Option(
            names = "--group",
            paramLabel = "ID",
            defaultValue = "",
            description = "Only messages of this message group.")
    private String group;

    @Option(
            names = "--older-than",
            paramLabel = "SECONDS",
            description = "Only messages sent at least this long ago.",
            converter = Seconds.class)
    private @Nullable Integer olderSeconds;

    @Option(
            names = "--newer-than",
            paramLabel = "SECONDS",
            description = "Only messages sent at most this long ago.",
            converter = Seconds.class)
    private @Nullable Integer newerSeconds;

    @Option(
            names = "--body-bytes",
            paramLabel = "N",
            defaultValue = "1048576",
            description = "Truncates bodies to this many bytes, 0 to 1048576 (default: ${DEFAULT-VALUE}).")
    private int bodyBytes;

    /** Parses message states as written on the command line. */
    static final class State implements picocli.CommandLine.ITypeConverter<MessageState> {
        @Override
        public MessageState convert(String text) {
            try {
                return MessageState.valueOf(text.toUpperCase(Locale.ROOT).replace('-', '_'));
            } catch (IllegalArgumentException e) {
                throw new TypeConversionException(
                        "'" + text + "' is not a message state: use visible, in-flight or delayed");
            }
        }
    }

    BrowseOptions options(int messagesMax) {
        BrowseOptions options = BrowseOptions.upTo(messagesMax).withGroup(group).withBodyBytesMax(bodyBytes);
        if (!states.isEmpty()) {
            options = options.withStates(states.get(0), states.toArray(new MessageState[0]));
        }
        return options.withAge(age(olderSeconds), age(newerSeconds));
    }

    private static @Nullable Duration age(@Nullable Integer seconds) {
        return seconds == null ? null : Duration.ofSeconds(seconds);
    }
}
