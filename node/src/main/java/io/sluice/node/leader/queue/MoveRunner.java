package io.sluice.node.leader.queue;

import io.sluice.node.command.Query;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.leader.Duty;
import io.sluice.node.leader.LeaderContext;
import io.sluice.node.leader.TimedDuty;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.browse.MoveState;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Advances the moves out of the resources of one led tablet by proposing each step when it is due. The state machine
 * decides how much a step moves, so a superfluous step has no effect. No step is proposed while a move is not
 * permitted.
 */
public final class MoveRunner implements TimedDuty.Step {
    private static final CompletableFuture<Boolean> UNTIL_NEXT_TICK = CompletableFuture.completedFuture(false);

    /** Short enough that the limit per step does not restrict a move's maximum rate. */
    private static final long TICK_MILLIS = 100;

    private final LeaderContext context;
    private final CompletableFuture<QueuePermissions> permissions;

    private MoveRunner(LeaderContext context, CompletableFuture<QueuePermissions> permissions) {
        this.context = context;
        this.permissions = permissions;
    }

    public static Duty duty(LeaderContext context, CompletableFuture<QueuePermissions> permissions) {
        return new TimedDuty(context, TICK_MILLIS, new MoveRunner(context, permissions));
    }

    @Override
    public void dueTime(Effect effect, BiConsumer<ResourceId, Long> due) {
        if (effect instanceof Effect.Moving next) {
            due.accept(next.resource(), next.nextMillis());
        }
    }

    @Override
    public CompletableFuture<Boolean> run(ResourceId resource) {
        return permissions
                .thenComposeAsync(ready -> isPermitted(resource, ready), context.executor())
                .thenCompose(permitted -> permitted ? step(resource) : UNTIL_NEXT_TICK);
    }

    /** Without a running move, a step only tells this leader that there is none. */
    private CompletableFuture<Boolean> isPermitted(ResourceId resource, QueuePermissions ready) {
        Optional<Reply> read = context.read(new QueueQuery.ListMoves(resource), Reply.class);
        if (read.equals(Optional.of(new Reply.Rejected(RejectionCode.RELOCATING)))) {
            return CompletableFuture.completedFuture(false);
        }
        return read.stream()
                .flatMap(reply -> reply instanceof QueueReply.Moves listed ? listed.moves().stream() : Stream.empty())
                .filter(move -> move.state() == MoveState.RUNNING)
                .findFirst()
                .map(move -> ready.mayMove(context.tablet(), resource, move))
                .orElseGet(() -> CompletableFuture.completedFuture(true));
    }

    /** Completes with whether the next step may follow at once. */
    private CompletableFuture<Boolean> step(ResourceId resource) {
        return context.propose(new QueueCommand.ContinueMove(resource))
                .thenCompose(reply -> reply instanceof QueueReply.SelectiveMoveStep pick
                        ? search(resource, pick, new SelectedMessages(pick))
                        : UNTIL_NEXT_TICK);
    }

    /** Searches for the messages that a selective move takes, without blocking the log, and proposes to move them. */
    private CompletableFuture<Boolean> search(
            ResourceId resource, QueueReply.SelectiveMoveStep pick, SelectedMessages so) {
        Query read = new QueueQuery.Browse(
                resource,
                pick.selection().filter(),
                so.next(),
                OptionalLong.empty(),
                so.wanted(),
                Limits.MOVED_BYTES_PER_ENTRY_MAX,
                Limits.BROWSE_SCANNED_MAX);
        return context.tablets().query(context.tablet(), read).thenCompose(reply -> {
            if (!(reply instanceof QueueReply.Browsed seen)) {
                return UNTIL_NEXT_TICK;
            }
            SelectedMessages more = so.with(seen);
            return more.isEnough()
                    ? propose(more.command(resource)).thenApply(done -> pick.most() == Limits.MOVED_PER_ENTRY_MAX)
                    : search(resource, pick, more);
        });
    }

    private CompletableFuture<Reply> propose(QueueCommand.MoveSelected command) {
        return context.propose(command)
                .thenComposeAsync(
                        reply -> reply instanceof QueueReply.NotReached
                                ? propose(command)
                                : CompletableFuture.completedFuture(reply),
                        context.executor());
    }
}
