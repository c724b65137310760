package io.sluice.node.machine;

import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.machine.relocation.Residences;
import io.sluice.node.machine.relocation.Routes;
import io.sluice.node.model.TabletId;
import java.util.List;

/** Brings the outputs of deleted messages to their targets, of whatever kind (ADR 0042). */
final class OutputRules implements OutboxRules {
    private final List<KindRules> kinds;

    OutputRules(List<KindRules> kinds) {
        this.kinds = kinds;
    }

    @Override
    public boolean arrive(OutboxMessage message, TabletId from, ApplyContext context) {
        return message instanceof OutboxMessage.OfOutput sent
                && Residences.takes(context.tx(), sent, from, context.nowMillis())
                && kinds.stream().anyMatch(kind -> kind.accept(sent.output(), sent.fromName(), context));
    }

    @Override
    public void redirected(OutboxMessage message, TabletCommand.Replacement replacement, ApplyContext context) {
        if (message instanceof OutboxMessage.OfOutput sent) {
            context.redirect(sent, replacement);
        }
    }

    @Override
    public void settled(OutboxMessage message, boolean refused, ApplyContext context) {
        if (message instanceof OutboxMessage.OfOutput sent) {
            new Routes(context.tx(), sent).left(sent.residence(), refused);
            if (refused) {
                context.outputDropped(sent.output().target().resourceName());
            }
        }
    }
}
