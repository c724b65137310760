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

    /** A value is what its producer has meant, or its record is an error. */
    EXACT(Format.EXACT_VALUES);

    private final int format;

    RecordRules(int format) {
        this.format = format;
    }

    /** The newest that a format has. */
    public static RecordRules of(int format) {
        return format >= EXACT.format ? EXACT : LOOSE;
    }

    /** What a plan stores. */
    public int format() {
        return format;
    }

    /** Throws an error that names a pattern which is none. */
    public JsonTimes times(List<String> patterns) {
        return this == EXACT ? ExactTimes.of(patterns) : LooseTimes.of(patterns);
    }
}
