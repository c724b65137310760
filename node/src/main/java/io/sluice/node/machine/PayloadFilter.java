package io.sluice.node.machine;

import io.sluice.node.model.queue.browse.BrowseEntry;
import io.sluice.node.model.queue.browse.BrowseFilter;
import java.util.Optional;

/**
 * Filters messages by their sealed payload, which the rules never open. Only queries use filters, so they need not be
 * deterministic.
 */
@FunctionalInterface
public interface PayloadFilter {
    /** Whether a message matches at a log time. */
    Verdict evaluate(BrowseEntry message, long nowMillis);

    /** Result of filtering one message. */
    enum Verdict {
        /** The message matches. */
        MATCHED,
        /** The message does not match. */
        NOT_MATCHED,
        /** The filter could not be evaluated for this message. */
        FAILED
    }

    /** Creates filters. */
    @FunctionalInterface
    interface Maker {
        /** Supports only filters that read nothing from the payload. */
        Maker UNSEALED =
                filter -> filter.group().isEmpty() && filter.expression().isEmpty()
                        ? Optional.of((message, nowMillis) -> Verdict.MATCHED)
                        : Optional.empty();

        /** Creates a filter; empty when its expression is invalid. */
        Optional<PayloadFilter> make(BrowseFilter filter);
    }
}
