package io.sluice.node.api.encryption;

import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletQuery;
import io.sluice.node.command.TabletReply;
import io.sluice.node.machine.part.KeySearch;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.KeyUse;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * One search of all tablets for what needs each key. It can take longer than a call, so it goes on over several. The
 * tablets are not read at one moment, and a message may move to one that is done; so the outboxes come first, and a
 * last pass reads the tables that messages move to. Not thread-safe.
 */
public final class KeySurvey {
    private static final long QUERY_NANOS = TimeUnit.SECONDS.toNanos(8);
    private static final int NAMED_MAX = 20;

    private final Router router;
    private final Deque<Step> steps = new ArrayDeque<>();
    private final Map<String, Set<KeyUse>> uses = new HashMap<>();
    private long bytes;

    private record Step(TabletId tablet, TabletQuery.KeyUses query) {}

    public KeySurvey(Router router, List<TabletId> tablets) {
        this.router = router;
        for (int table : List.of(KeySearch.OUTBOX, 0, KeySearch.FIRST_OF_COPIES)) {
            tablets.forEach(tablet -> steps.add(new Step(tablet, new TabletQuery.KeyUses(table, Bytes.EMPTY))));
        }
    }

    /** Searches until about this time, and returns whether it has ended. Blocks. */
    public boolean advance(long untilNanos) {
        while (!steps.isEmpty() && System.nanoTime() - untilNanos < 0) {
            Step step = steps.getFirst();
            Reply reply = query(step.tablet, step.query);
            if (!(reply instanceof TabletReply.KeyUses found)) {
                throw ProposeFailure.unknown(
                        step.tablet + " cannot be searched now: " + ((Reply.Rejected) reply).code());
            }
            bytes += found.bytes();
            found.uses().forEach(this::add);
            steps.removeFirst();
            if (found.table() >= 0) {
                steps.addFirst(new Step(step.tablet, new TabletQuery.KeyUses(found.table(), found.from())));
            }
        }
        return steps.isEmpty();
    }

    public long bytes() {
        return bytes;
    }

    /** The keys that rows have been found to need. */
    public SortedSet<String> keys() {
        SortedSet<String> keys = new TreeSet<>(uses.keySet());
        keys.remove(KeyUse.ANY);
        return keys;
    }

    /** Some of what has been found to need a key, such as "queue orders: messages". Blocks. */
    public List<String> neededBy(String key) {
        return Stream.of(key, KeyUse.ANY)
                .flatMap(one -> uses.getOrDefault(one, Set.of()).stream())
                .limit(NAMED_MAX)
                .map(this::describe)
                .sorted()
                .toList();
    }

    private void add(KeyUse use) {
        Set<KeyUse> known = uses.computeIfAbsent(use.key(), any -> new LinkedHashSet<>());
        if (known.size() < NAMED_MAX) {
            known.add(use);
        }
    }

    private String describe(KeyUse use) {
        return ((CatalogReply.Names) query(TabletId.CATALOG, new CatalogQuery.GetName(use.resource())))
                .names().stream()
                        .map(name ->
                                name.kind().name().toLowerCase(Locale.ROOT) + " " + name.name() + ": " + use.rows())
                        .findFirst()
                        .orElse(use.rows());
    }

    private Reply query(TabletId tablet, Query query) {
        return router.query(tablet, query, System.nanoTime() + QUERY_NANOS).join();
    }
}
