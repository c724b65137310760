package io.sluice.node.machine.queue.browse;

import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.DeadLetterInfo;
import io.sluice.node.model.queue.MessageIdentity;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.queue.browse.DeadLetterCount;
import io.sluice.node.model.queue.browse.ReasonMask;
import io.sluice.node.model.queue.browse.Selection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** Counts dead letters by masked reason and source queue, up to a limited number of such pairs. */
final class DeadLetterTally {
    private static final int IDS_MAX = 3;

    private final SortedMap<String, Tally> tallies = new TreeMap<>();

    private static final class Tally {
        private final String reason;
        private final String source;
        private final List<MessageIdentity> ids = new ArrayList<>();
        private long count;
        private long firstMillis;
        private long lastMillis;

        Tally(String reason, String source) {
            this.reason = reason;
            this.source = source;
        }

        void add(MessageOrigin identity) {
            count++;
            long millis = identity.deadLetter().map(DeadLetterInfo::millis).orElse(0L);
            firstMillis = firstMillis == 0 ? millis : Math.min(firstMillis, millis);
            lastMillis = Math.max(lastMillis, millis);
            if (ids.size() < IDS_MAX) {
                ids.add(new MessageIdentity(identity.queue(), identity.sequence()));
            }
        }

        DeadLetterCount count() {
            return new DeadLetterCount(reason, source, count, firstMillis, lastMillis, ids);
        }
    }

    /** Counts a dead letter; false when it needs another pair and there is no room for one. */
    boolean add(MessageOrigin identity) {
        String reason = ReasonMask.of(Selection.reason(identity));
        // Queue names contain no spaces.
        String key = identity.sourceName() + " " + reason;
        if (!tallies.containsKey(key) && tallies.size() == Limits.DEAD_LETTER_COUNTS_MAX) {
            return false;
        }
        tallies.computeIfAbsent(key, any -> new Tally(reason, identity.sourceName()))
                .add(identity);
        return true;
    }

    /** All counts, the largest first. */
    List<DeadLetterCount> all() {
        return tallies.values().stream()
                .map(Tally::count)
                .sorted(Comparator.comparingLong(DeadLetterCount::count).reversed())
                .toList();
    }
}
