package io.sluice.node.model.queue.browse;

import java.util.List;
import java.util.Optional;

/**
 * Selects the messages of a queue to browse.
 *
 * @param states wanted states; empty for all
 * @param group only messages of this group; empty for all messages
 * @param ageMillisMin minimum time since the send
 * @param ageMillisMax maximum time since the send
 * @param expression CEL expression that must be true, evaluated by the {@code edge} layer's filter; empty for none
 * @param selection restricts the result to these dead letters; absent for no restriction
 * @param asOfMillis log time as of which ages, receives and reasons are judged; 0 for the present
 */
public record BrowseFilter(
        List<BrowsedState> states,
        String group,
        long ageMillisMin,
        long ageMillisMax,
        String expression,
        Optional<Selection> selection,
        long asOfMillis) {
    public static final BrowseFilter ALL = new BrowseFilter(List.of(), "", 0, Long.MAX_VALUE, "");

    /** Filter without a restriction to dead letters. */
    public BrowseFilter(
            List<BrowsedState> states, String group, long ageMillisMin, long ageMillisMax, String expression) {
        this(states, group, ageMillisMin, ageMillisMax, expression, Optional.empty());
    }

    public BrowseFilter(
            List<BrowsedState> states,
            String group,
            long ageMillisMin,
            long ageMillisMax,
            String expression,
            Optional<Selection> selection) {
        this(states, group, ageMillisMin, ageMillisMax, expression, selection, 0);
    }

    public BrowseFilter {
        states = List.copyOf(states);
    }

    public boolean wants(BrowsedState state) {
        return states.isEmpty() || states.contains(state);
    }

    public boolean wants(long ageMillis) {
        return ageMillisMin <= ageMillis && ageMillis <= ageMillisMax;
    }

    /** The time as of which a scan at this time judges messages. */
    public long judgedMillis(long nowMillis) {
        return asOfMillis == 0 ? nowMillis : Math.min(asOfMillis, nowMillis);
    }

    /** A filter that selects later what this one selects now, however messages age or fail meanwhile. */
    public BrowseFilter pinnedAt(long nowMillis) {
        return new BrowseFilter(
                states, group, ageMillisMin, ageMillisMax, expression, selection, judgedMillis(nowMillis));
    }
}
