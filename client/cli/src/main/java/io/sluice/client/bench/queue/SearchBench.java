package io.sluice.client.bench.queue;

import io.sluice.client.BrowseOptions;
import io.sluice.client.BrowsePage;
import io.sluice.client.ClientConfig;
import io.sluice.client.OutgoingMessage;
import io.sluice.client.SluiceClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Measures how long a search through a long queue takes and how much it slows down other work. It fills a queue, then
 * runs a producer and a consumer on another queue with the same leader, first alone and then during searches that read
 * every message. Each search must find the few matching messages, or the run fails.
 */
public final class SearchBench {
    private static final int NEEDLES = 7;
    private static final int RESULTS_MAX = 100;

    /** Upper bound of the queues created to find one with the same leader. */
    private static final int QUEUES_MAX = 12;

    private final ClientConfig connection;
    private final SearchOptions options;
    private final Consumer<String> progress;
    private final String name =
            String.format(Locale.ROOT, "%08x", ThreadLocalRandom.current().nextInt());

    /** Creates a benchmark; {@code progress} receives a line each second. */
    public SearchBench(ClientConfig connection, SearchOptions options, Consumer<String> progress) {
        this.connection = connection;
        this.options = options;
        this.progress = progress;
    }

    /**
     * Runs the benchmark.
     *
     * @throws io.sluice.client.SluiceException when the cluster does not answer
     * @throws InterruptedException when interrupted; the queues are then not deleted
     */
    public SearchResult run() throws InterruptedException {
        try (SluiceClient client = SluiceClient.open(connection)) {
            String searched = "bench-search-" + name;
            client.queues().createQueue(searched);
            new Bench(connection, options.fill(searched), progress).run();
            for (int i = 0; i < NEEDLES; i++) {
                client.queues().send(searched, OutgoingMessage.of("needle " + name + " " + i));
            }
            List<String> others = new ArrayList<>();
            String loaded = sameLeader(client, searched, others);
            BenchResult alone = new Bench(connection, options.load(loaded), progress).run();
            List<Long> searchMillis = new ArrayList<>();
            long[] scanned = {0};
            AtomicBoolean over = new AtomicBoolean();
            Thread searches = new Thread(
                    () -> {
                        while (!over.get()) {
                            searchMillis.add(search(client, searched, scanned, over));
                        }
                    },
                    "sluice-bench-search");
            searches.start();
            BenchResult beside = new Bench(connection, options.load(loaded), progress).run();
            over.set(true);
            searches.join();
            others.forEach(client.queues()::deleteQueue);
            client.queues().deleteQueue(searched);
            // The end of the load interrupted the last search, unless it is the only one.
            if (searchMillis.size() > 1) {
                searchMillis.remove(searchMillis.size() - 1);
            }
            return new SearchResult(searchMillis, scanned[0], alone, beside);
        }
    }

    /** Creates queues until one has the same leader as the searched queue; returns the first one if none has. */
    private String sameLeader(SluiceClient client, String searched, List<String> made) {
        client.queues().browse(searched, BrowseOptions.upTo(1));
        String leader = client.queues().leaderAddress(searched);
        for (int i = 0; i < QUEUES_MAX; i++) {
            String queue = "bench-load-" + name + "-" + i;
            client.queues().createQueue(queue);
            made.add(queue);
            client.queues().browse(queue, BrowseOptions.upTo(1));
            if (client.queues().leaderAddress(queue).equals(leader)) {
                return queue;
            }
        }
        progress.accept("no queue has the same leader: the load is on another node");
        return made.get(0);
    }

    /** Searches the whole queue, or until {@code over}; returns the time taken in milliseconds. */
    private long search(SluiceClient client, String queue, long[] scanned, AtomicBoolean over) {
        long beganNanos = System.nanoTime();
        String expression = "body.contains(\"needle " + name + "\")";
        long passed = 0;
        long found = 0;
        BrowsePage page;
        String cursor = "";
        do {
            page = client.queues()
                    .search(queue, expression, BrowseOptions.upTo(RESULTS_MAX).withCursor(cursor));
            passed += page.scanned();
            found += page.messages().size();
            cursor = page.cursor();
        } while (page.more() && !over.get());
        long millis = (System.nanoTime() - beganNanos) / 1_000_000;
        if (!page.more()) {
            scanned[0] = passed;
            progress.accept(
                    String.format(Locale.ROOT, "search of %,d messages: %,d found in %,d ms", passed, found, millis));
            if (found != NEEDLES) {
                throw new IllegalStateException("a search found " + found + " messages and not " + NEEDLES);
            }
        }
        return millis;
    }
}
