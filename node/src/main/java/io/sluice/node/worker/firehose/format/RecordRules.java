package io.sluice.node.worker.firehose.format;

import io.sluice.node.model.Format;
import java.util.List;

/**
 * How records are read. The rules decide which object a record goes to, so a plan is always finished under the rules
 * that it began with. Never change what one of them accepts: add another, with a new format.
 */
public enum RecordRules {
    /** Those of formats 10 to 13, which misread some values. */
    LOOSE(0),

    /** Those of formats 14 and 15, which guess at numbers in a column of times, and at {@code hh} without {@code a}. */
    EXACT(Format.EXACT_VALUES),

    /** A value is what its producer has meant, or its record is an error. */
    STRICT(Format.STRICT_VALUES);

    private final int format;

    RecordRules(int format) {
        this.format = format;
    }

    /** The newest that a format has. */
    public static RecordRules of(int format) {
        if (format >= STRICT.format) {
            return STRICT;
        }
        return format >= EXACT.format ? EXACT : LOOSE;
    }

    /** What a plan stores. */
    public int format() {
        return format;
    }

    /** For the columns of Parquet. Throws an error that names a pattern which is none. */
    public JsonTimes times(List<String> patterns) {
        return switch (this) {
            case LOOSE -> LooseTimes.of(patterns);
            case EXACT -> ExactTimes.of(patterns);
            case STRICT -> StrictTimes.of(patterns);
        };
    }

    /** A query names no unit, so its numbers count from 1970, as in jq. */
    public JsonTimes timesOfQueries() {
        return (this == LOOSE ? LOOSE : EXACT).times(List.of());
    }
}
