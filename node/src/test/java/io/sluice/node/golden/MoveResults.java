package io.sluice.node.golden;

import io.sluice.node.command.OutboxMessage;
import io.sluice.node.model.Residence;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.DeadLetterInfo;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.queue.browse.BrowseFilter;
import io.sluice.node.model.queue.browse.MoveEntry;
import io.sluice.node.model.queue.browse.SelectiveMove;
import io.sluice.node.model.queue.browse.SelectivePass;
import java.util.function.Function;
import java.util.function.LongFunction;

/** Moves and parcels in the words of a script. */
final class MoveResults {
    private final Function<ResourceId, String> names;
    private final LongFunction<String> times;
    private final Function<DeadLetterInfo, String> deadLetters;

    MoveResults(
            Function<ResourceId, String> names,
            LongFunction<String> times,
            Function<DeadLetterInfo, String> deadLetters) {
        this.names = names;
        this.times = times;
        this.deadLetters = deadLetters;
    }

    String move(MoveEntry move) {
        return "move %d %s to '%s' at %d/s since %s: %d of %d%s%s%s%n"
                .formatted(
                        move.number(),
                        move.state(),
                        move.destination(),
                        move.perSecond(),
                        times.apply(move.startedMillis()),
                        move.moved(),
                        move.toMove(),
                        move.failure().isEmpty() ? "" : ", " + move.failure(),
                        move.selection()
                                .map(selection -> picking(selection) + judged(selection.filter()))
                                .orElse(""),
                        move.sources().isEmpty() ? "" : ", returns to " + move.sources());
    }

    private String judged(BrowseFilter filter) {
        return filter.expression().isEmpty() || filter.asOfMillis() == 0
                ? ""
                : ", judged as of " + times.apply(filter.asOfMillis());
    }

    String picking(SelectiveMove selection) {
        return ", picks from %d/%d/%d, looked at %d%s, went to %s%s"
                .formatted(
                        selection.cursor().immediate(),
                        selection.cursor().transferred(),
                        selection.cursor().individual(),
                        selection.scanned(),
                        selection.done() ? ", done" : "",
                        selection.targets(),
                        pass(selection.pass()));
    }

    private String pass(SelectivePass pass) {
        return (pass.passedOver() == 0 ? "" : ", passed over " + pass.passedOver())
                + (pass.groups().isEmpty() ? "" : " of groups " + pass.groups())
                + (pass.notBeforeMillis() == 0 ? "" : ", not before " + times.apply(pass.notBeforeMillis()));
    }

    String message(OutboxMessage outboxMessage) {
        if (outboxMessage instanceof OutboxMessage.Link link) {
            return link.target().equals(MessageOrigin.NO_QUEUE)
                    ? names.apply(link.source()) + " has no dead letters"
                    : "dead letters of %s go to %s".formatted(names.apply(link.source()), names.apply(link.target()));
        }
        if (outboxMessage instanceof OutboxMessage.Moving moving) {
            return "a move out of %s has %s"
                    .formatted(names.apply(moving.queue()), moving.active() ? "begun" : "ended");
        }
        if (outboxMessage instanceof OutboxMessage.OfRelocation of) {
            return of instanceof OutboxMessage.CopyPart part ? RelocationActions.shown(part) : "discard the copy";
        }
        if (outboxMessage instanceof OutboxMessage.OfOutput sent) {
            return "output '%s' from %s to %s%s"
                    .formatted(
                            ScriptLine.text(sent.output().payload()),
                            sent.fromName(),
                            names.apply(sent.to()),
                            sent.residence() == Residence.UNKNOWN ? "" : " at residence " + sent.residence());
        }
        OutboxMessage.Message message = (OutboxMessage.Message) outboxMessage;
        return "'%s' received %d times, from %s to %s%s"
                .formatted(
                        ScriptLine.text(message.snapshot().payload()),
                        message.snapshot().receiveCount(),
                        message.fromName(),
                        names.apply(message.to()),
                        (message.isDeadLetter() ? "" : " by move " + message.move())
                                + (message.residence() == Residence.UNKNOWN
                                        ? ""
                                        : " at residence " + message.residence())
                                + (message.picked() ? ", picked" : "")
                                + message.snapshot()
                                        .deadLetter()
                                        .map(deadLetters)
                                        .orElse(""));
    }
}
