package io.sluice.node.machine.relocation;

import io.sluice.node.command.Command;
import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.Query;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.model.DeliveryTarget;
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
import java.util.stream.Stream;

/** Tells whether this tablet serves a queue now: it may have left, or be busy with its relocation. */
public final class Residences {
    private static final Optional<Reply> WAIT = Optional.of(new Reply.Rejected(RejectionCode.RELOCATING));

    private Residences() {}

    /**
     * Why a command must not run here now. This comes before the kept replies: a retried receive would otherwise be
     * answered without its messages.
     */
    public static Optional<Reply> refusal(View view, Command command, long nowMillis) {
        return RelocationTables.last(view)
                .flatMap(last -> mustWait(last, command, nowMillis)
                        ? WAIT
                        : addressees(command)
                                .flatMap(queue -> left(view, queue).stream())
                                .findFirst());
    }

    /** Whether a command is for a queue that is busy with its relocation. */
    public static boolean mustWait(RelocationRow last, Command command, long nowMillis) {
        return command instanceof TabletCommand.Accept accept
                ? accept.messages().stream().anyMatch(message -> mustWait(last, message, nowMillis))
                : nowMillis < last.heldUntilMillis() && addressees(command).anyMatch(last.resource()::equals);
    }

    /** Why a query must not be answered here. The rows are current until the queue is offered to its target. */
    public static Optional<Reply> refusal(View view, Query query) {
        return query.addressee()
                .flatMap(queue -> RelocationTables.last(view)
                        .flatMap(last -> last.stage() == RelocationRow.Stage.OFFERED
                                        && last.resource().equals(queue)
                                ? WAIT
                                : left(view, queue)));
    }

    /** Whether a queue of this tablet takes a message of another queue now. */
    public static boolean takes(View view, OutboxMessage.Routed message, TabletId from, long nowMillis) {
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

    private static Stream<ResourceId> addressees(Command command) {
        return command instanceof TabletCommand.Deliver deliver
                ? deliver.batch().targets().stream().map(DeliveryTarget::resource)
                : command.addressee().stream();
    }

    private static Optional<Reply> left(View view, ResourceId queue) {
        return view.get(RelocationTables.RESIDENCES, new Keys.OfResource(queue))
                .flatMap(ResidenceRow::leftFor)
                .map(tablet -> new Reply.Rejected(RejectionCode.RELOCATED, Integer.toString(tablet.value())));
    }

    /** The log time of a queue never goes back, so its target waits for that of the source if it is close. */
    private static boolean mustWait(RelocationRow last, OutboxMessage message, long nowMillis) {
        return switch (message) {
            case OutboxMessage.Routed routed -> holds(last, routed.to(), nowMillis);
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
