package io.sluice.client.cli.support;

import io.sluice.api.v1.ResourceSummary;
import io.sluice.client.SluiceClient;
import io.sluice.client.SluiceException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Picocli mixin for the lists of queues, topics and streams: people get a table, and scripts a name on each line. */
public final class ResourceList {
    private static final List<String> HEAD = List.of("NAME", "BACKLOG", "BYTES", "AGE", "RATE");
    private static final String UNKNOWN = "?";

    /** The launcher sets the property if standard output is a terminal. */
    @Option(
            names = {"-l", "--long"},
            negatable = true,
            defaultValue = "${sys:sluice.terminal:-false}",
            fallbackValue = "true",
            description = "Shows backlog, bytes, the backlog's age and arrivals a second (default: on a terminal)."
                    + " A stream's backlog is that of its slowest consumer group.")
    private boolean detailed;

    /** Returns the table for these names, or only the names if it is not wanted or the figures cannot be had. */
    public String text(SluiceClient client, String kind, List<String> names) {
        if (!detailed) {
            return String.join("\n", names);
        }
        Map<String, ResourceSummary> summaries = new HashMap<>();
        try {
            client.overview().summaries(kind).forEach(summary -> summaries.put(summary.getName(), summary));
        } catch (SluiceException unavailable) {
            return String.join("\n", names);
        }
        return Output.table(
                HEAD, names.stream().map(name -> row(name, summaries.get(name))).toList());
    }

    private static List<String> row(String name, @Nullable ResourceSummary summary) {
        if (summary == null) {
            return List.of(name, UNKNOWN, UNKNOWN, UNKNOWN, UNKNOWN);
        }
        double rate = summary.getInPerSecond();
        return List.of(
                name,
                Long.toString(summary.getBacklog()),
                Sizes.rounded(summary.getBytes()) + (summary.getMessagesWithoutSize() > 0 ? "+" : ""),
                Spans.rounded(Duration.ofMillis(summary.getAgeMillis())),
                String.format(Locale.ROOT, rate > 0 && rate < 10 ? "%.1f/s" : "%.0f/s", rate));
    }
}
