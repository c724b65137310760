package io.sluice.node.machine;

import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.model.Format;
import io.sluice.node.model.RequestId;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * The rules of one tablet, as replication sees them. Deterministic: the same entries in the same order give the same
 * rows and replies on every replica. Not thread-safe: one thread applies entries; queries run under the store's lock.
 */
public interface Machine {
    /** Loads what the machine keeps in memory; called once before the first entry and after a snapshot is installed. */
    void open(View view);

    /**
     * Term and index of the last entry that the rows reflect; zeros when there is none.
     *
     * @throws io.sluice.node.model.LaterFormatException when this release does not know the format of the rows
     */
    Applied applied(View view);

    /** Applies one entry. Never throws for a user's mistake; any exception stops the replica. */
    ApplyResult apply(Tx tx, long term, long index, Entry entry);

    /** Records a log entry that carries no commands, such as a membership change. */
    void skip(Tx tx, long term, long index);

    /** Adds to a reply what the rows hold and the log does not carry; only the leader does this. */
    Reply fill(View view, Command command, Reply reply);

    /** Answers a query at the leader's clock, or at the last log time if that is later. */
    Reply query(View view, Query query, long clockMillis);

    /** Answers a query on a snapshot. A long scan ends early once {@code goesOn} returns false. */
    default Reply scan(View view, Query query, long clockMillis, BooleanSupplier goesOn) {
        return query(view, query, clockMillis);
    }

    /** Whether the reply to a request is still kept, so that a retry gets it. */
    default boolean answered(RequestId requestId) {
        return false;
    }

    /** Whether a command would be told to wait for a relocation, as of the last entry; callable from any thread. */
    default boolean mustWait(Command command, long clockMillis) {
        return false;
    }

    /** Format in force, see {@link Format}; callable from any thread. */
    default int format() {
        return Format.NEWEST;
    }

    /** Reports the effects that describe the rows at a log time; a new leader starts from these. */
    void hints(View view, long clockMillis, Consumer<Effect> consumer);

    /** Position of the last entry that the rows reflect, and its log time. */
    record Applied(long term, long index, long millis) {}
}
