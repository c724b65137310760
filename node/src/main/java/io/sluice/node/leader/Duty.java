package io.sluice.node.leader;

import io.sluice.node.cluster.peer.ForwardedCommand;
import io.sluice.node.command.Entry;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.Effect;
import io.sluice.node.raft.api.PiggybackedReceive;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Work that the leader of a tablet does during one term. A duty keeps no state that the rows do not have, so the next
 * leader continues where it stopped. No method may block.
 */
public interface Duty {
    /** Handles an effect of an entry that was just applied. */
    void notice(Effect effect);

    /** Handles an effect that was read from the rows when the term began. Noticed effects may be newer. */
    default void recover(Effect effect) {
        notice(effect);
    }

    /** All effects that the rows had when the term began have been handed to {@link #recover}. */
    default void recovered() {}

    /** Starts the work that is due; called every {@link #tickMillis}. */
    default void tick() {}

    default long tickMillis() {
        return 500;
    }

    /** Whether ticks would do nothing until the next effect. They then stop, so that an idle tablet wakes no thread. */
    default boolean isIdle() {
        return false;
    }

    /**
     * Takes over a call instead of having it proposed at once; empty to leave it to others. An answer that does not
     * come from the log must wait for {@link LeaderConfirmations}.
     */
    default Optional<CompletableFuture<Reply>> serve(ForwardedCommand call) {
        return Optional.empty();
    }

    /** Waiting calls that join an entry because its commands will satisfy them. */
    default List<PiggybackedReceive> piggybackedReceives(List<Entry.Item> entry) {
        return List.of();
    }

    /** Stops at the end of the term. Commands in flight may still be applied, as after a crash. */
    void end();
}
