package io.sluice.node.machine.relocation;

import io.sluice.node.command.Command;
import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.Query;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.model.Residence;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.Relocation;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.tablet.RelocationRow;
import io.sluice.node.state.tablet.RelocationTables;
import io.sluice.node.state.tablet.ResidenceRow;
import java.util.Optional;

/** Tells whether this tablet serves a queue now: it may have left, or be busy with its relocation. */
public final class Residences {
    private static final Optional<Reply> WAIT = Optional.of(new Reply.Rejected(RejectionCode.RELOCATING));

    private Residences() {}

    /**
     * Why a command must not run here now. This comes before the kept replies: a retried receive would otherwise be
     * answered without its messages.
     */
    public static Optional<Reply> refusal(View view, Command command, long nowMillis) {
        return RelocationTables.last(view).flatMap(last -> switch (command) {
            case TabletCommand.Accept accept ->
                accept.messages().stream().anyMatch(message -> mustWait(last, message, nowMillis))
                        ? WAIT
                        : Optional.empty();
            case TabletCommand.Deliver deliver ->
                deliver.batch().targets().stream()
                        .flatMap(target -> refusal(view, last, target.resource(), nowMillis).stream())
                        .findFirst();
            default -> command.addressee().flatMap(queue -> refusal(view, last, queue, nowMillis));
        });
    }

    /** Why a query must not be answered here. The rows are current until the queue is offered to its target. */
    public static Optional<Reply> refusal(View view, Query query) {
        return query.addressee()
                .flatMap(queue ->
                        RelocationTables.last(view).flatMap(last -> refusal(view, last, queue, Long.MAX_VALUE - 1)));
    }

    /** Whether a queue of this tablet takes a message of another queue now. */
    public static boolean takes(View view, OutboxMessage.Message message, TabletId from, long nowMillis) {
        return RelocationTables.last(view)
                .map(last -> from.equals(MessageOrigin.HERE)
                        ? !holds(last, message.to(), nowMillis)
                        : Residence.isAfter(relocationOf(view, message.to()), message.residence()))
                .orElse(true);
    }

    /** The number of the last relocation that has brought a queue here or has taken it away; 0 for none. */
    public static long relocationOf(View view, ResourceId queue) {
        return view.get(RelocationTables.RESIDENCES, new Keys.OfResource(queue))
                .map(ResidenceRow::relocation)
                .orElse(0L);
    }

    private static Optional<Reply> refusal(View view, RelocationRow last, ResourceId queue, long nowMillis) {
        return holds(last, queue, nowMillis)
                ? WAIT
                : view.get(RelocationTables.RESIDENCES, new Keys.OfResource(queue))
                        .flatMap(ResidenceRow::leftFor)
                        .map(tablet -> new Reply.Rejected(RejectionCode.RELOCATED, Integer.toString(tablet.value())));
    }

    /** The log time of a queue never goes back, so its target waits for that of the source if it is close. */
    private static boolean mustWait(RelocationRow last, OutboxMessage message, long nowMillis) {
        return switch (message) {
            case OutboxMessage.Message moved -> holds(last, moved.to(), nowMillis);
            case OutboxMessage.CopyPart part ->
                part.last()
                        && last.stage() == RelocationRow.Stage.RECEIVING
                        && part.sent().millis() > nowMillis
                        && part.sent().millis() <= nowMillis + Relocation.LOG_TIME_DIFFERENCE_MILLIS_MAX;
            default -> false;
        };
    }

    private static boolean holds(RelocationRow last, ResourceId queue, long nowMillis) {
        return last.resource().equals(queue) && nowMillis < last.heldUntilMillis();
    }
}
