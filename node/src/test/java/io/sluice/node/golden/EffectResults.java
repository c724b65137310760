package io.sluice.node.golden;

import io.sluice.node.machine.Effect;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.GroupMember;
import java.util.function.Function;
import java.util.function.LongFunction;

/** Effects as scripts show them. */
record EffectResults(Function<ResourceId, String> names, LongFunction<String> time) {
    String of(Effect effect) {
        return "  effect: "
                + (effect instanceof Effect.Level level
                        ? "%s has %d%s%s, more at %s, polls wait %s"
                                .formatted(
                                        names.apply(level.resource()),
                                        level.visible(),
                                        level.limited() ? " within its limit" : "",
                                        Results.withheld(level.reason()),
                                        time.apply(level.dueMillis()),
                                        ScriptLine.seconds(level.waitMillis()))
                        : other(effect));
    }

    private String other(Effect effect) {
        if (effect instanceof Effect.Due due) {
            return "sweep " + names.apply(due.resource()) + " at " + time.apply(due.millis());
        }
        if (effect instanceof Effect.Unconfirmed change) {
            return "take over " + names.apply(change.resource()) + " at " + time.apply(change.millis());
        }
        if (effect instanceof Effect.ShardChanged changed) {
            return "wake the readers of shard " + changed.shard();
        }
        if (effect instanceof Effect.GroupChanged changed) {
            return "watch members "
                    + changed.group().members().stream().map(GroupMember::id).toList();
        }
        if (effect instanceof Effect.Undelivered undelivered) {
            return "deliver " + names.apply(undelivered.resource());
        }
        if (effect instanceof Effect.Outbound outbound) {
            return "send to subscription " + outbound.subscription();
        }
        if (effect instanceof Effect.OutputsDropped dropped) {
            return dropped.count() + " outputs ended with " + dropped.target().name();
        }
        if (effect instanceof Effect.Idle idle) {
            return "%s is idle for %s of %s, version %d"
                    .formatted(
                            names.apply(idle.resource()),
                            ScriptLine.seconds(idle.idleMillis()),
                            ScriptLine.seconds(idle.periodMillis()),
                            idle.version());
        }
        if (effect instanceof Effect.Gone gone) {
            return names.apply(gone.resource()) + " is gone";
        }
        if (effect instanceof Effect.Outgoing outgoing) {
            return "outbox messages wait for " + outgoing.to();
        }
        if (effect instanceof Effect.Scheduled scheduled) {
            return "a schedule of %s is due at %s"
                    .formatted(names.apply(scheduled.resource()), time.apply(scheduled.nextMillis()));
        }
        return effect instanceof Effect.Moving move
                ? "the move out of %s goes on at %s"
                        .formatted(names.apply(move.resource()), time.apply(move.nextMillis()))
                : "the catalog changed";
    }
}
