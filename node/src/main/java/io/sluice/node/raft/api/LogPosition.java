package io.sluice.node.raft.api;

import io.sluice.node.machine.Machine;
import io.sluice.node.state.View;
import org.apache.ratis.server.protocol.TermIndex;

/**
 * A position in a tablet's log.
 *
 * @param term term of the leader that proposed the entry
 * @param index index of the entry, from 0
 */
public record LogPosition(long term, long index) implements Comparable<LogPosition> {
    /** Position before the first entry; terms of entries begin at 1. */
    public static final LogPosition START = new LogPosition(0, -1);

    public static LogPosition of(TermIndex termIndex) {
        return new LogPosition(termIndex.getTerm(), termIndex.getIndex());
    }

    public TermIndex termIndex() {
        return TermIndex.valueOf(term, index);
    }

    /** Whether no log can have both entries. An index has one entry, and terms never fall within a log. */
    public boolean contradicts(LogPosition other) {
        return (term < other.term && index >= other.index) || (term > other.term && index <= other.index);
    }

    @Override
    public int compareTo(LogPosition other) {
        int byTerm = Long.compare(term, other.term);
        return byTerm != 0 ? byTerm : Long.compare(index, other.index);
    }

    @Override
    public String toString() {
        return term + ":" + index;
    }

    /** Position in the log that the rows reflect. */
    public static LogPosition applied(Machine machine, View view) {
        Machine.Applied applied = machine.applied(view);
        return applied.term() == 0 ? LogPosition.START : new LogPosition(applied.term(), applied.index());
    }
}
