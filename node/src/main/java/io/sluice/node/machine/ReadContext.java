package io.sluice.node.machine;

import io.sluice.node.model.Downtimes;
import io.sluice.node.state.View;
import io.sluice.node.state.tablet.TabletTables;
import java.util.function.BooleanSupplier;

/**
 * One query being answered: the rows it reads, and its log time in epoch milliseconds.
 *
 * @param goesOn polled during long scans; once it returns false, the answer is what was found so far
 */
public record ReadContext(View view, long nowMillis, BooleanSupplier goesOn) {
    /** A read that never ends early. */
    public ReadContext(View view, long nowMillis) {
        this(view, nowMillis, () -> true);
    }

    public Downtimes downtimes() {
        return TabletTables.downtimes(view);
    }

    /** The time by which things expire, see {@link Downtimes}. */
    public long runningMillis() {
        return downtimes().runningMillis(nowMillis);
    }
}
