package io.sluice.node.machine;

import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TabletQuery;
import io.sluice.node.command.TabletReply;
import io.sluice.node.machine.part.DeliveryCursors;
import io.sluice.node.machine.part.Inbox;
import io.sluice.node.machine.part.KeySearch;
import io.sluice.node.machine.part.Outbox;
import io.sluice.node.machine.part.SizeScan;
import io.sluice.node.model.Format;
import io.sluice.node.model.TabletId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.tablet.FormatRow;
import io.sluice.node.state.tablet.TabletTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The commands and queries that every tablet supports, whatever it stores. */
final class TabletRules {
    private final List<KindRules> kinds;
    private final List<OutboxRules> addressees;
    private final RelocationRules relocation;

    TabletRules(List<KindRules> kinds, List<OutboxRules> addressees, RelocationRules relocation) {
        this.kinds = kinds;
        this.addressees = Stream.concat(addressees.stream(), Stream.of(relocation, new OutputRules(kinds)))
                .toList();
        this.relocation = relocation;
    }

    /** Delivers a message to its resource; false if this tablet does not have it. */
    boolean arrive(OutboxMessage message, TabletId from, ApplyContext context) {
        return addressees.stream().anyMatch(one -> one.arrive(message, from, context));
    }

    void hints(ReadContext context, Consumer<Effect> consumer) {
        kinds.forEach(kind -> kind.hints(context, consumer));
        Outbox.destinations(context.view()).forEach(to -> consumer.accept(new Effect.Outgoing(to)));
    }

    Reply answer(TabletQuery query, ReadContext context) {
        return switch (query) {
            case TabletQuery.KeyUses key -> KeySearch.step(key, context.view(), context.goesOn());
            case TabletQuery.DescribeRelocation describe ->
                RelocationRules.status(context.view(), describe.number(), describe.resource(), context.nowMillis());
            case TabletQuery.Unfinished _ -> unfinished(context);
            case TabletQuery.Outbox outbox -> Outbox.front(context.view(), outbox);
            case TabletQuery.Sizes sizes -> SizeScan.page(sizes, context.view());
        };
    }

    private Reply unfinished(ReadContext context) {
        List<TabletReply.PendingWork> moving = new ArrayList<>();
        List<TabletReply.PendingWork> scheduled = new ArrayList<>();
        hints(context, hint -> {
            if (hint instanceof Effect.Moving move) {
                moving.add(new TabletReply.PendingWork(move.resource(), move.nextMillis()));
            } else if (hint instanceof Effect.Scheduled schedule) {
                scheduled.add(new TabletReply.PendingWork(schedule.resource(), schedule.nextMillis()));
            }
        });
        return new TabletReply.Unfinished(Outbox.destinations(context.view()), moving, scheduled);
    }

    Reply run(TabletCommand command, ApplyContext context) {
        return switch (command) {
            case TabletCommand.DropResource drop -> dropResource(drop, context);
            case TabletCommand.Sweep sweep -> sweep(sweep, context);
            case TabletCommand.Accept accept -> accept(accept, context);
            case TabletCommand.Settle settle -> settle(settle, context);
            case TabletCommand.Deliver deliver -> deliver(deliver, context);
            case TabletCommand.Relocate relocate -> relocation.begin(relocate, context);
            case TabletCommand.StopRelocation stop -> relocation.stop(stop, context);
            case TabletCommand.NoOp _ -> Reply.Done.DONE;
            case TabletCommand.RaiseFormat raise -> raiseFormat(raise, context);
        };
    }

    private Reply dropResource(TabletCommand.DropResource command, ApplyContext context) {
        kinds.forEach(kind -> kind.drop(command.resource(), context));
        DeliveryCursors.drop(context.tx(), command.resource());
        return Reply.Done.DONE;
    }

    private Reply sweep(TabletCommand.Sweep command, ApplyContext context) {
        // A resource that is not swept stays due, so the leader asks again.
        if (!context.cleanup().isExhausted()) {
            kinds.forEach(kind -> kind.sweep(command.resource(), context));
        }
        return Reply.Done.DONE;
    }

    private Reply accept(TabletCommand.Accept command, ApplyContext context) {
        return new TabletReply.Accepted(Inbox.take(
                context.tx(),
                command.from(),
                command.first(),
                command.messages(),
                message -> arrive(message, command.from(), context)));
    }

    private Reply settle(TabletCommand.Settle command, ApplyContext context) {
        for (Outbox.Settled settled : Outbox.settle(context.tx(), command.to(), command.first() + command.count())) {
            boolean refused = command.refused().contains(settled.sequence());
            Optional<TabletCommand.Replacement> replacement = command.replacements().stream()
                    .filter(one -> refused && one.sequence() == settled.sequence())
                    .findFirst();
            addressees.forEach(one -> replacement.ifPresentOrElse(
                    to -> one.redirected(settled.message(), to, context),
                    () -> one.settled(settled.message(), refused, context)));
        }
        if (Outbox.waiting(context.tx(), command.to()) > 0) {
            context.outgoing(command.to());
        }
        return Reply.Done.DONE;
    }

    private Reply deliver(TabletCommand.Deliver command, ApplyContext context) {
        return DeliveryCursors.deliver(
                context.tx(),
                command.batch(),
                resource -> kinds.stream().anyMatch(kind -> kind.isFull(resource, context)),
                (resource, items) -> kinds.stream().anyMatch(kind -> kind.deliver(resource, items, context)));
    }

    private Reply raiseFormat(TabletCommand.RaiseFormat command, ApplyContext context) {
        Format.requireKnown(command.format());
        context.learn(command.downtimes());
        if (command.format() > context.nextFormat()) {
            context.raiseFormat(command.format());
            context.tx()
                    .put(
                            TabletTables.FORMAT,
                            new Keys.Only(),
                            new FormatRow(command.format(), context.moment().index()));
        }
        return Reply.Done.DONE;
    }
}
