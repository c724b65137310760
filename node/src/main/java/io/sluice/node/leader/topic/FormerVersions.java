package io.sluice.node.leader.topic;

import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.state.topic.TopicTables;
import java.lang.ref.SoftReference;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the replaced subscription versions that apply at a position which moves through a topic's journal. Any number
 * of them can pile up, each with a large filter, so only those of one message are loaded.
 *
 * <p>Their rows are ordered by where they end, so the last row may be one that applies to the first message. This
 * class therefore reads all later rows once, a page at a time, and keeps only their ranges. For one round at a time.
 */
final class FormerVersions {

    /** Ranges that are kept for later messages. When the position has passed them, the rows are read again. */
    static final int AHEAD_MAX = 4_000;

    private static final int PAGE_MAX = 1_000;

    private final Function<Query, Reply> replica;
    private final ResourceId topic;

    /**
     * Of the rows before {@link #nextUntil} and {@link #nextId}, all that apply to a message from {@link #floor} up to
     * {@link #horizon}.
     */
    private final NavigableSet<Range> ranges =
            new TreeSet<>(Comparator.comparingLong(Range::from).thenComparingLong(Range::id));

    private long floor;
    private long horizon = Long.MAX_VALUE;
    /** How many of the ranges begin after the floor. */
    private int ahead;

    private long nextUntil;
    private long nextId;
    /** Whether no row is unread that existed when the current versions were read. */
    private boolean complete;

    /** The last result of {@link #addTo}, so that a version is compiled once for all its messages. */
    private SoftReference<Fanout> last = new SoftReference<>(null);

    private record Range(long id, long from, long until, long heapBytes) {
        Key key() {
            return new Key(id, from);
        }
    }

    /** Stays the same when a current version is replaced. */
    private record Key(long id, long from) {
        static Key of(SubscriptionVersion version) {
            return new Key(version.id(), version.from());
        }
    }

    FormerVersions(Function<Query, Reply> replica, ResourceId topic) {
        this.replica = replica;
        this.topic = topic;
    }

    /** About what a version takes as text and compiled. */
    static long heapBytes(SubscriptionVersion version) {
        return 2L * TopicTables.SUBSCRIPTIONS.rows().weight(version);
    }

    /** Call it after reading the current versions. Those that are no longer among them have new rows. */
    void revised() {
        complete = false;
        nextId = 0; // a new row may end where the last one does
        last.clear();
    }

    /** Reads at most one page. Returns whether a message's versions are known, as the methods below need. */
    boolean find(long number) {
        if (number < floor || number >= horizon || number >= nextUntil) {
            restartAt(number);
        }
        if (!complete) {
            TopicReply.Subscriptions page = read(nextUntil, nextId, PAGE_MAX);
            page.subscriptions().forEach(this::note);
            complete = !page.more();
        }
        return complete && number < horizon;
    }

    private void restartAt(long number) {
        complete &= number >= nextUntil; // no row ends later
        ranges.clear();
        floor = number;
        horizon = Long.MAX_VALUE;
        ahead = 0;
        nextUntil = number + 1;
        nextId = 0;
    }

    private void note(SubscriptionVersion version) {
        nextUntil = version.until();
        nextId = version.id() + 1;
        Range range = new Range(version.id(), version.from(), version.until(), heapBytes(version));
        if (range.from < horizon && ranges.add(range) && range.from > floor) {
            ahead++;
        }
        if (ahead > AHEAD_MAX) {
            horizon = Objects.requireNonNull(ranges.pollLast()).from;
            ahead--;
        }
    }

    /** The number of the first later message to which other versions may apply. */
    long end(long number) {
        Range later = ranges.ceiling(new Range(0, number + 1, 0, 0));
        return later == null ? horizon : Math.min(horizon, later.from);
    }

    /** About what {@link #addTo} adds to the heap. */
    long heapBytes(long number) {
        return applyingTo(number).mapToLong(Range::heapBytes).sum();
    }

    /** The current versions, and the former ones that apply to a message. */
    Fanout addTo(Fanout current, long number) {
        List<Range> wanted = applyingTo(number).toList();
        if (wanted.isEmpty()) {
            last.clear();
            return current;
        }
        Fanout before = Objects.requireNonNullElse(last.get(), current);
        Set<Key> missing = wanted.stream().map(Range::key).collect(Collectors.toCollection(HashSet::new));
        Set<Key> kept = Set.copyOf(missing);
        // A version that was replaced after the current ones were read is among both, and must get one route.
        before.routes().forEach(route -> missing.remove(Key.of(route.subscription())));
        Fanout after = before.with(
                version -> version.until() == Long.MAX_VALUE || kept.contains(Key.of(version)),
                wanted.stream()
                        .filter(range -> missing.contains(range.key()))
                        .flatMap(this::load)
                        .toList());
        last = new SoftReference<>(after);
        return after;
    }

    private Stream<Range> applyingTo(long number) {
        return ranges.stream().takeWhile(range -> range.from <= number).filter(range -> range.until > number);
    }

    /** Empty if another leader has trimmed its messages, which all subscribers then have. */
    private Stream<SubscriptionVersion> load(Range range) {
        return read(range.until, range.id, 1).subscriptions().stream()
                .filter(version -> Key.of(version).equals(range.key()));
    }

    private TopicReply.Subscriptions read(long until, long id, int countMax) {
        return replica.apply(new TopicQuery.FormerVersions(topic, until, id, countMax))
                        instanceof TopicReply.Subscriptions page
                ? page
                : new TopicReply.Subscriptions(List.of(), false);
    }
}
