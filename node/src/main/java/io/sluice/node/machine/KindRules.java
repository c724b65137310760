package io.sluice.node.machine;

import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.Output;
import io.sluice.node.model.ResourceId;
import io.sluice.node.state.View;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** What one kind adds to the machine of a tablet. Each method ignores what belongs to other kinds. */
public interface KindRules {
    /** Applies a command; empty if it belongs to another kind. */
    Optional<Reply> apply(Command command, ApplyContext context);

    /** Answers a query; empty if it belongs to another kind. */
    Optional<Reply> query(Query query, ReadContext context);

    /** Adds records of a journal to a resource; false if this kind has no such resource. */
    default boolean deliver(ResourceId resource, List<DeliveryItem> items, ApplyContext context) {
        return false;
    }

    /** Adds an output from a queue of this name to its target; false if this kind has no such resource. */
    default boolean accept(Output output, String from, ApplyContext context) {
        return false;
    }

    /** Whether a resource has reached a limit that its owner has set. */
    default boolean isFull(ResourceId resource, ApplyContext context) {
        return false;
    }

    /** Removes every row of a resource. */
    default void drop(ResourceId resource, ApplyContext context) {}

    /** Reports the effects that describe a resource, because this tablet begins to serve it, or does so again. */
    default void resume(ResourceId resource, ApplyContext context) {}

    /** Runs bounded clean-up that is due in a resource. */
    default void sweep(ResourceId resource, ApplyContext context) {}

    /** Whether the reply that was kept for a command no longer holds, so that its retry must run anew. */
    default boolean isOutdated(Command command, Reply kept, ApplyContext context) {
        return false;
    }

    /** Adds to a reply what the rows hold and the log does not carry. */
    default Reply fill(View view, Command command, Reply reply) {
        return reply;
    }

    /** Reports the effects that describe the rows as they are; a new leader starts from these. */
    default void hints(ReadContext context, Consumer<Effect> consumer) {}
}
