package io.sluice.node.machine.stream;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamReply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.part.NamedValues;
import io.sluice.node.machine.part.StoredPlacement;
import io.sluice.node.machine.quota.ShardQuota;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.PipeOwner;
import io.sluice.node.model.stream.StreamDefinition;
import io.sluice.node.model.stream.StreamRevision;
import io.sluice.node.model.stream.StreamSetting;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.catalog.ResourceRow;
import io.sluice.node.state.stream.StreamTables;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Changes the definitions of streams in the catalog. A revision must reach all shards before the next begins. */
final class DefinitionRules {
    /** How long the node that began a change has to complete it before the catalog's leader helps. */
    private static final long TAKEOVER_MILLIS = 2_000;

    /** A closed shard outlives its records by this much, because tablets have their own log times. */
    private static final long FORGET_DELAY_MILLIS = 3_600_000;

    private DefinitionRules() {}

    static Reply with(View view, ResourceId stream, Function<StreamDefinition, Reply> rule) {
        return view.get(StreamTables.DEFINITIONS, new Keys.OfResource(stream))
                .map(rule)
                .orElse(new Reply.Rejected(RejectionCode.RESOURCE_MISSING));
    }

    static Reply define(StreamCommand.Define command, ApplyContext context) {
        Tx tx = context.tx();
        Keys.OfResource key = new Keys.OfResource(command.stream());
        if (tx.get(StreamTables.DEFINITIONS, key).isPresent()) {
            return new Reply.Rejected(RejectionCode.RESOURCE_EXISTS);
        }
        Optional<ResourceRow> reserved =
                tx.get(CatalogTables.RESOURCES, key).filter(row -> row.state() == ResourceRow.State.RESERVED);
        if (reserved.isEmpty()) {
            return new Reply.Rejected(RejectionCode.RESOURCE_MISSING);
        }
        Optional<Reply> refusal = ShardQuota.refusal(command.stream(), 0, command.shardCount(), context);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        ShardPlan plan = new ShardPlan(tx, command.stream(), 0);
        plan.create(command.shardCount());
        StreamRevision none = new StreamRevision(0, true, 0, 0, plan.store(List.of()));
        Reply defined = revise(
                command.stream(),
                new StreamDefinition(
                        PipeOwner.prefix(reserved.get().name().kind())
                                + reserved.get().name().name(),
                        context.nowMillis(),
                        0,
                        command.shardCount(),
                        Limits.RETENTION_HOURS_MIN,
                        none,
                        command.settings(),
                        command.tags()),
                context);
        ShardQuota.set(command.stream(), command.shardCount(), context);
        ShardQuota.countStreams(context);
        return defined;
    }

    static Reply changeRetention(StreamCommand.ChangeRetention command, ApplyContext context) {
        return with(context.tx(), command.stream(), definition -> {
            int hours = definition.retentionHours();
            if (command.retentionHours() == hours) {
                return Reply.Done.DONE;
            }
            if (!definition.revision().confirmed()) {
                return new Reply.Rejected(RejectionCode.RESOURCE_BUSY);
            }
            if (command.increase() != (command.retentionHours() > hours)) {
                return new Reply.Rejected(RejectionCode.ATTRIBUTE_INVALID, Integer.toString(hours));
            }
            return revise(command.stream(), definition.withRetentionHours(command.retentionHours()), context);
        });
    }

    static Reply changeTags(StreamCommand.ChangeTags command, ApplyContext context) {
        return with(
                context.tx(),
                command.stream(),
                definition -> NamedValues.changeTags(definition.tags(), command.added(), command.removed())
                        .map(tags -> save(command.stream(), definition.withTags(tags), context))
                        .orElse(new Reply.Rejected(RejectionCode.TOO_MANY_TAGS)));
    }

    static Reply configure(StreamCommand.Configure command, ApplyContext context) {
        return with(context.tx(), command.stream(), definition -> {
            SortedMap<String, String> settings = new TreeMap<>(definition.settings());
            settings.putAll(command.settings());
            if (context.moment().format() >= Format.STREAM_KEY_TIMES
                    && !definition.has(StreamSetting.KEY_ID)
                    && !settings.getOrDefault(StreamSetting.KEY_ID.name(), "").isEmpty()) {
                settings.put(StreamSetting.KEY_SINCE.name(), Long.toString(context.nowMillis()));
            }
            settings.values().removeIf(String::isEmpty);
            StreamDefinition changed = definition.withSettings(settings);
            if (changed.has(StreamSetting.AUTO_DISTRIBUTION) && !changed.has(StreamSetting.ON_DEMAND)) {
                return new Reply.Rejected(RejectionCode.ATTRIBUTE_INVALID);
            }
            if (!changed.has(StreamSetting.ON_DEMAND)
                    && StreamTables.hasQueuesOrChannels(context.tx(), command.stream())) {
                return new Reply.Rejected(RejectionCode.STREAM_IN_USE);
            }
            save(command.stream(), changed, context);
            return new StreamReply.Configured(definition.settings());
        });
    }

    static Reply confirm(StreamCommand.Confirm command, ApplyContext context) {
        return with(context.tx(), command.stream(), definition -> {
            StreamRevision revision = definition.revision();
            if (revision.number() != command.revision() || revision.confirmed()) {
                return Reply.Done.DONE;
            }
            int open = revision.layout() == revision.nextLayout()
                    ? definition.shardCount()
                    : new ShardPlan(context.tx(), command.stream(), revision.nextLayout())
                            .activate(context.nowMillis());
            context.unconfirmed(command.stream(), Long.MAX_VALUE);
            // The reshard may have begun in an earlier format.
            ShardQuota.set(command.stream(), open, context);
            return save(
                    command.stream(), definition.withShardCount(open).withRevision(revision.asConfirmed()), context);
        });
    }

    static Reply spread(StreamCommand.Spread command, ApplyContext context) {
        Tx tx = context.tx();
        int missing = Math.max(
                0,
                command.dedicatedTablets()
                        - StoredPlacement.get(tx).ownedBy(command.stream()).size());
        List<TabletId> spares = StoredPlacement.spares(tx, missing);
        Reply reply = reshard(command.stream(), context, plan -> {
            if (command.dedicatedTablets() > plan.openShards()) {
                return new Reply.Rejected(RejectionCode.RESHARD_INVALID, Integer.toString(plan.openShards()));
            }
            return spares.size() < missing ? StoredPlacement.needsSpares(missing) : plan.spread(spares);
        });
        if (reply instanceof StreamReply.Resharding) {
            StoredPlacement.dedicate(tx, spares, command.stream(), context.nowMillis());
        }
        return reply;
    }

    /** Begins the next layout, unless planning it gives a rejection. */
    static Reply reshard(ResourceId stream, ApplyContext context, Function<ShardPlan, Reply> change) {
        return with(context.tx(), stream, definition -> {
            StreamRevision revision = definition.revision();
            if (!revision.confirmed()) {
                return new Reply.Rejected(RejectionCode.RESOURCE_BUSY);
            }
            int next = revision.layout() + 1;
            ShardPlan plan = new ShardPlan(context.tx(), stream, next);
            long expiredMillis =
                    context.downtimes().before(context.nowMillis(), definition.retentionMillis() + FORGET_DELAY_MILLIS);
            plan.forgetClosedBefore(
                    context.moment().format() >= Format.SHARDS_WAIT_FOR_PIPES
                            ? Math.min(expiredMillis, plan.firstClosedAheadOfPipes())
                            : expiredMillis);
            if (change.apply(plan) instanceof Reply.Rejected rejected) {
                return rejected;
            }
            SortedMap<String, String> settings = new TreeMap<>(definition.settings());
            if (plan.isTooLarge()
                    && definition.retentionHours() == Limits.RETENTION_HOURS_UNLIMITED
                    && context.moment().format() >= Format.ARCHIVED_SHARDS) {
                plan.archiveClosedBefore(context.nowMillis() - FORGET_DELAY_MILLIS)
                        .ifPresent(millis -> settings.put(StreamSetting.ARCHIVED_UNTIL.name(), Long.toString(millis)));
            }
            if (plan.isTooLarge()) {
                return new Reply.Rejected(RejectionCode.TOO_MANY_SHARDS);
            }
            Optional<Reply> refusal = ShardQuota.refusal(stream, definition.shardCount(), plan.openShards(), context);
            if (refusal.isPresent()) {
                return refusal.get();
            }
            ShardQuota.set(stream, plan.openShards(), context);
            // The closed shards tell when a layout ended, so there is no layout without any.
            if (!plan.changed().isEmpty()) {
                revise(
                        stream,
                        definition
                                .withSettings(settings)
                                .withRevision(new StreamRevision(
                                        revision.number(),
                                        false,
                                        revision.layout(),
                                        next,
                                        plan.store(revision.tablets()))),
                        context);
            }
            return new StreamReply.Resharding(definition.shardCount());
        });
    }

    private static Reply revise(ResourceId stream, StreamDefinition definition, ApplyContext context) {
        StreamRevision revision = definition.revision();
        context.unconfirmed(stream, context.nowMillis() + TAKEOVER_MILLIS);
        return save(stream, definition.withRevision(revision.after(revision.number())), context);
    }

    static Reply save(ResourceId stream, StreamDefinition definition, ApplyContext context) {
        context.tx()
                .put(
                        StreamTables.DEFINITIONS,
                        new Keys.OfResource(stream),
                        definition.withVersion(definition.version() + 1));
        return Reply.Done.DONE;
    }
}
