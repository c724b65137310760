package io.sluice.node.leader;

import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.Effect;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Creates the duties of one kind whenever this node becomes the leader of a tablet. */
public interface KindDuties {
    List<Duty> create(LeaderContext context, OutboxDispatcher outbox);

    /** Hears the effects of every replica, whether it leads or not. Must not block. */
    default void applied(Effect effect) {}

    /** Takes a query of this kind that waits for a change. {@code ask} gives its answer as of now. */
    default Optional<CompletableFuture<Reply>> hold(Query query, Supplier<CompletableFuture<Reply>> ask) {
        return Optional.empty();
    }
}
