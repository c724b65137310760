package io.sluice.node.machine.topic;

import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletReply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.Effect;
import io.sluice.node.machine.KindRules;
import io.sluice.node.machine.ReadContext;
import io.sluice.node.machine.part.Journal;
import io.sluice.node.machine.part.NamedValues;
import io.sluice.node.model.Output;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.topic.TopicSettings;
import io.sluice.node.model.topic.WrittenPolicies;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.topic.TopicRow;
import io.sluice.node.state.topic.TopicStateRow;
import io.sluice.node.state.topic.TopicTables;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Applies the commands of topics. */
public final class TopicMachine implements KindRules {
    private final TopicQueries queries = new TopicQueries();

    @Override
    public Optional<Reply> apply(Command command, ApplyContext context) {
        return command instanceof TopicCommand own ? Optional.of(run(own, context)) : Optional.empty();
    }

    @Override
    public Optional<Reply> query(Query query, ReadContext context) {
        return query instanceof TopicQuery own ? Optional.of(queries.answer(own, context)) : Optional.empty();
    }

    private Reply run(TopicCommand command, ApplyContext context) {
        return switch (command) {
            case TopicCommand.FailReplay fail -> failReplay(fail, context);
            case TopicCommand.Create create -> create(create, context);
            case TopicCommand.Configure configure -> configure(configure, context);
            case TopicCommand.ChangeTags change -> changeTags(change, context);
            case TopicCommand.Subscribe subscribe -> subscribe(subscribe, context);
            case TopicCommand.ConfigureSubscription configure -> configureSubscription(configure, context);
            case TopicCommand.Unsubscribe unsubscribe -> unsubscribe(unsubscribe, context);
            case TopicCommand.Publish publish -> publish(publish, context);
            case TopicCommand.Advance advance -> advance(advance, context);
            case TopicCommand.ReplacePolicy replace -> replacePolicy(replace, context);
            case TopicCommand.ConfirmSubscription confirm -> confirmSubscription(confirm, context);
            case TopicCommand.Deactivate deactivate -> deactivate(deactivate, context);
            case TopicCommand.Enqueue enqueue -> enqueue(enqueue, context);
            case TopicCommand.SendDirect send -> sendDirect(send, context);
            case TopicCommand.ReportAttempts report -> reportAttempts(report, context);
            case TopicCommand.Redeliver redeliver -> redeliver(redeliver, context);
            case TopicCommand.AdvanceReplay advance -> advanceReplay(advance, context);
            case TopicCommand.ChangeEntries change -> changeEntries(change, context);
        };
    }

    private Reply create(TopicCommand.Create command, ApplyContext context) {
        Tx tx = context.tx();
        Keys.OfResource key = new Keys.OfResource(command.topic());
        TopicSettings given = command.settings();
        if (tx.get(TopicTables.STATES, key).isEmpty()) {
            tx.put(
                    TopicTables.TOPICS,
                    key,
                    new TopicRow(given.with(NamedValues.withoutEmpty(given.attributes())), command.tags()));
            tx.put(TopicTables.STATES, key, TopicStateRow.NEW.withArchiveMillis(context.nowMillis()));
            return Reply.Done.DONE;
        }
        return StoredTopic.with(tx, command.topic(), topic -> {
            if (!NamedValues.agree(
                    WrittenPolicies.withoutTexts(given.attributes()),
                    WrittenPolicies.withoutTexts(topic.settings().attributes()))) {
                return new Reply.Rejected(RejectionCode.ATTRIBUTES_DIFFER, "Topic");
            }
            return topic.row().tags().entrySet().containsAll(command.tags().entrySet())
                    ? Reply.Done.DONE
                    : new Reply.Rejected(RejectionCode.TAGS_DIFFER);
        });
    }

    private Reply configure(TopicCommand.Configure command, ApplyContext context) {
        return StoredTopic.with(context.tx(), command.topic(), topic -> {
            TopicSettings before = topic.settings();
            TopicSettings after = before.with(NamedValues.with(before.attributes(), command.name(), command.value()));
            if (before.deduplicatesByGroup() && !after.deduplicatesByGroup()) {
                return new Reply.Rejected(RejectionCode.ATTRIBUTE_INVALID, command.name());
            }
            if (after.archiveMillis() == 0 && topic.replayedFromMillis(context) != Long.MAX_VALUE) {
                return new Reply.Rejected(RejectionCode.RESOURCE_BUSY);
            }
            topic.save(context.tx(), new TopicRow(after, topic.row().tags()));
            topic.update(context.tx(), state -> state.revised(0, 0, 0));
            if ((before.archiveMillis() == 0) != (after.archiveMillis() == 0)) {
                topic.archive(context.tx()).reset(context.tx(), topic.journal().next());
                topic.update(context.tx(), state -> state.withArchiveMillis(context.nowMillis()));
            }
            if (before.archiveMillis() != after.archiveMillis()) {
                topic.scheduleSweep(context);
            }
            return Reply.Done.DONE;
        });
    }

    private Reply changeTags(TopicCommand.ChangeTags command, ApplyContext context) {
        return StoredTopic.with(context.tx(), command.topic(), topic -> {
            var tags = NamedValues.changeTags(topic.row().tags(), command.added(), command.removed());
            tags.ifPresent(changed -> topic.save(context.tx(), new TopicRow(topic.settings(), changed)));
            return tags.isPresent() ? Reply.Done.DONE : new Reply.Rejected(RejectionCode.TOO_MANY_TAGS);
        });
    }

    private Reply subscribe(TopicCommand.Subscribe command, ApplyContext context) {
        return StoredTopic.with(
                context.tx(), command.topic(), topic -> new SubscriptionRules(topic, context).subscribe(command));
    }

    private Reply configureSubscription(TopicCommand.ConfigureSubscription command, ApplyContext context) {
        return StoredTopic.with(
                context.tx(), command.topic(), topic -> new SubscriptionRules(topic, context).configure(command));
    }

    private Reply unsubscribe(TopicCommand.Unsubscribe command, ApplyContext context) {
        return StoredTopic.with(
                context.tx(),
                command.topic(),
                topic -> new SubscriptionRules(topic, context).unsubscribe(command.subscription()));
    }

    private Reply replacePolicy(TopicCommand.ReplacePolicy command, ApplyContext context) {
        return StoredTopic.with(context.tx(), command.topic(), topic -> {
            if (!topic.settings().attribute(TopicSettings.POLICY).equals(command.expected())) {
                return new Reply.Rejected(RejectionCode.POLICY_CHANGED);
            }
            return command.replacement().equals(command.expected())
                    ? new Reply.Rejected(RejectionCode.POLICY_UNCHANGED)
                    : configure(
                            new TopicCommand.Configure(topic.id(), TopicSettings.POLICY, command.replacement()),
                            context);
        });
    }

    private Reply confirmSubscription(TopicCommand.ConfirmSubscription command, ApplyContext context) {
        return StoredTopic.with(
                context.tx(), command.topic(), topic -> new SubscriptionRules(topic, context).confirm(command));
    }

    private Reply deactivate(TopicCommand.Deactivate command, ApplyContext context) {
        return StoredTopic.with(
                context.tx(),
                command.topic(),
                topic -> new SubscriptionRules(topic, context).deactivate(command.subscription()));
    }

    private Reply advanceReplay(TopicCommand.AdvanceReplay command, ApplyContext context) {
        return StoredTopic.with(
                context.tx(), command.topic(), topic -> new SubscriptionRules(topic, context).advanceReplay(command));
    }

    private Reply failReplay(TopicCommand.FailReplay command, ApplyContext context) {
        return StoredTopic.with(
                context.tx(), command.topic(), topic -> new SubscriptionRules(topic, context).failReplay(command));
    }

    private Reply sendDirect(TopicCommand.SendDirect command, ApplyContext context) {
        return StoredTopic.with(
                context.tx(), command.topic(), topic -> new OutboundRules(topic, context).sendDirect(command));
    }

    private Reply redeliver(TopicCommand.Redeliver command, ApplyContext context) {
        return StoredTopic.with(
                context.tx(),
                command.topic(),
                topic -> topic.subscription(context.tx(), command.subscription())
                        .map(found -> new Backlog(topic, found.id(), context)
                                .redeliver(command.sinceMillis(), command.after()))
                        .orElse(StoredTopic.NO_SUBSCRIPTION));
    }

    private Reply changeEntries(TopicCommand.ChangeEntries command, ApplyContext context) {
        return StoredTopic.with(
                context.tx(), command.topic(), topic -> AccountEntries.change(topic, command, context.tx()));
    }

    private Reply enqueue(TopicCommand.Enqueue command, ApplyContext context) {
        return new TabletReply.Accepted(StoredTopic.find(context.tx(), command.topic())
                .map(topic -> new OutboundRules(topic, context).enqueue(command))
                .orElse(List.of()));
    }

    private Reply reportAttempts(TopicCommand.ReportAttempts command, ApplyContext context) {
        StoredTopic.find(context.tx(), command.topic()).ifPresent(topic -> {
            command.reports().forEach(new OutboundRules(topic, context)::report);
            if (topic.state().deleted()) {
                drop(topic.id(), context);
            }
        });
        return Reply.Done.DONE;
    }

    private Reply publish(TopicCommand.Publish command, ApplyContext context) {
        return StoredTopic.with(
                context.tx(), command.topic(), topic -> new PublishRules(topic, context).publish(command));
    }

    private Reply advance(TopicCommand.Advance command, ApplyContext context) {
        Tx tx = context.tx();
        StoredTopic.find(tx, command.topic()).ifPresent(topic -> {
            command.progress()
                    .ifPresent(progress -> tx.put(TopicTables.PROGRESS, new Keys.OfResource(topic.id()), progress));
            Journal journal = topic.journal();
            long before = journal.first();
            journal.trim(tx, message -> message.next() <= command.next());
            tx.deleteRange(
                    TopicTables.FORMER_SUBSCRIPTIONS,
                    topic.formerKey(before + 1),
                    topic.formerKey(journal.first() + 1));
            if (topic.state().deleted()) {
                drop(topic.id(), context);
            }
        });
        return Reply.Done.DONE;
    }

    @Override
    public boolean accept(Output output, String from, ApplyContext context) {
        Optional<StoredTopic> target = StoredTopic.find(
                        context.tx(), output.target().resource())
                .filter(topic -> !topic.state().deleted());
        target.ifPresent(topic -> new PublishRules(topic, context).accept(output));
        return target.isPresent();
    }

    /** A topic disappears for its users at once, but its rows stay until its acknowledged messages are delivered. */
    @Override
    public void drop(ResourceId resource, ApplyContext context) {
        StoredTopic.find(context.tx(), resource).ifPresent(topic -> {
            if (topic.journal().isEmpty() && topic.state().outbound() == 0) {
                topic.remove(context.tx());
                context.gone(resource);
            } else {
                topic.update(context.tx(), state -> state.withDeleted(true));
            }
        });
    }

    @Override
    public void sweep(ResourceId resource, ApplyContext context) {
        StoredTopic.find(context.tx(), resource).ifPresent(topic -> {
            new Deduplication(topic, context).forgetExpired();
            new PublishKeys(topic, context).forgetExpired();
            new SubscriptionRules(topic, context).expireUnconfirmed();
            new OutboundRules(topic, context).cleanUp();
            long horizonMillis = Math.min(
                    context.downtimes()
                            .before(context.nowMillis(), topic.settings().archiveMillis()),
                    topic.replayedFromMillis(context));
            topic.archive(context.tx()).expire(context.tx(), horizonMillis, context.cleanup());
            topic.scheduleSweep(context);
            if (topic.state().deleted()) {
                drop(resource, context);
            }
        });
    }

    @Override
    public void hints(ReadContext context, Consumer<Effect> consumer) {
        StoredTopic.scan(context.view(), topic -> {
            if (!topic.journal().isEmpty() || !topic.replays(context.view()).isEmpty()) {
                consumer.accept(new Effect.Undelivered(topic.id()));
            }
            long dueMillis = topic.dueMillis(context.view());
            if (dueMillis != Long.MAX_VALUE) {
                consumer.accept(new Effect.Due(topic.id(), dueMillis));
            }
            context.view().scan(TopicTables.BACKLOGS, topic.key(0), topic.key(-1L), (key, backlog) -> {
                if (backlog.waiting() > 0) {
                    consumer.accept(new Effect.Outbound(topic.id(), key.number()));
                }
                return true;
            });
            return true;
        });
    }
}
