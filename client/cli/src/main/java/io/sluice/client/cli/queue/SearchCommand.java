package io.sluice.client.cli.queue;

import io.sluice.client.BrowseOptions;
import io.sluice.client.BrowsePage;
import io.sluice.client.BrowsedMessage;
import io.sluice.client.cli.support.Cluster;
import io.sluice.client.cli.support.Output;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Searches page by page until there are enough results or the queue ends. */
@Command(
        name = "search",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = {
            "Shows the messages that match a CEL expression, for example:",
            "  body.contains(\"refund\") && age > 3600",
            "  json.customer.id == 17 || attributes[\"color\"] == \"red\"",
            ChosenMessages.VARIABLES_WITH_STATE
        })
final class SearchCommand implements Callable<Integer> {
    private static final int PAGE_MAX = 1000;

    @Mixin
    private Cluster cluster;

    @Mixin
    private NamedQueue queue;

    @Parameters(index = "1", paramLabel = "EXPRESSION", description = "The CEL expression.")
    private String expression;

    @Option(
            names = "--max",
            paramLabel = "N",
            defaultValue = "20",
            description = "Stops when this many messages are found (default: 20).")
    private int messagesMax;

    @Option(
            names = "--max-scanned",
            paramLabel = "N",
            description = "Stops when this many messages are scanned (default: never).")
    private long scannedMax = Long.MAX_VALUE;

    @Option(
            names = "--cursor",
            paramLabel = "TEXT",
            defaultValue = "",
            description = "Continues from the cursor of a previous search.")
    private String cursor;

    @Mixin
    private BrowseSelection selection;

    @Override
    public Integer call() {
        return cluster.run((client, out) -> {
            long beganNanos = System.nanoTime();
            List<BrowsedMessage> found = new ArrayList<>();
            long scanned = 0;
            long failed = 0;
            BrowsePage page;
            String from = cursor;
            do {
                BrowseOptions options = selection.options(Math.max(1, Math.min(PAGE_MAX, messagesMax - found.size())));
                page = client.queues().search(queue.nameOrUrl(), expression, options.withCursor(from));
                found.addAll(page.messages());
                scanned += page.scanned();
                failed += page.failed();
                from = page.cursor();
            } while (page.more() && found.size() < messagesMax && scanned < scannedMax);
            print(found, page, scanned, failed, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - beganNanos), out);
        });
    }

    private void print(
            List<BrowsedMessage> found, BrowsePage last, long scanned, long failed, long millis, Output out) {
        Map<String, Object> object = new LinkedHashMap<>();
        object.put("messages", found.stream().map(BrowsedView::object).toList());
        object.put("cursor", last.cursor());
        object.put("more", last.more());
        object.put("scanned", scanned);
        object.put("failed", failed);
        object.put("millis", millis);
        String rest = last.more() ? "\nmore: --cursor " + last.cursor() : "";
        String sum = String.format(
                Locale.ROOT,
                "found %,d of %,d in %.1f s%s%s",
                found.size(),
                scanned,
                millis / 1000.0,
                failed == 0 ? "" : String.format(Locale.ROOT, "; %,d could not be evaluated", failed),
                rest);
        out.print(() -> object, () -> found.isEmpty() ? sum : BrowsedView.table(found, last) + "\n" + sum);
    }
}
