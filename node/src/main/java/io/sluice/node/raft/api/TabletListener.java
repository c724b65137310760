package io.sluice.node.raft.api;

import io.sluice.node.command.Entry;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.TabletId;
import java.util.List;

/**
 * Is told what happens to the tablets of this node. Calls for one tablet come one at a time and in order, on the
 * callback threads of the Raft layer, and must not block.
 */
public interface TabletListener {
    /** This node now leads the tablet, and its rows reflect everything committed in earlier terms. */
    void leaderReady(TabletId tablet, long term);

    /** This node no longer leads the tablet. */
    void leaderLost(TabletId tablet);

    /** Entries were applied on this replica; {@code leading} tells whether it leads the tablet. */
    void applied(TabletId tablet, List<Effect> effects, boolean leading);

    /**
     * Returns receives that may join an entry with these commands, which is about to be proposed. Unlike the other
     * calls this may come at any time and on any thread that proposes.
     */
    List<PiggybackedReceive> piggybackedReceives(TabletId tablet, List<Entry.Item> entry);

    /** The tablet's rows were replaced by a checkpoint. */
    void installed(TabletId tablet);
}
