package io.sluice.node.machine.stream;

import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.ShardPlacement;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamDefinition;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.part.NamedValues;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.catalog.ResourceRow;
import io.sluice.node.state.stream.StreamTables;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Changes the definitions of streams in the catalog. A revision must reach all shards before the next begins. */
final class DefinitionRules {
    /** How long the node that began a change has to complete it before the catalog's leader helps. */
    private static final long TAKEOVER_MILLIS = 2_000;

    private static final BigInteger HASH_KEYS = BigInteger.ONE.shiftLeft(128);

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
        placeShards(command, reserved.get().tablet(), tx);
        return revise(
                command.stream(),
                new StreamDefinition(
                        reserved.get().name().name(),
                        context.nowMillis(),
                        command.onDemand(),
                        command.shardCount(),
                        Limits.RETENTION_HOURS_MIN,
                        1,
                        false,
                        command.tags()),
                context);
    }

    /** Splits the hash keys evenly, and places the shards round-robin so that every node leads some. */
    private static void placeShards(StreamCommand.Define command, TabletId home, Tx tx) {
        List<TabletId> tablets = CatalogTables.readyTablets(tx).stream()
                .filter(tablet -> !tablet.equals(TabletId.CATALOG))
                .toList();
        BigInteger width = HASH_KEYS.divide(BigInteger.valueOf(command.shardCount()));
        for (int index = 0; index < command.shardCount(); index++) {
            BigInteger first = width.multiply(BigInteger.valueOf(index));
            BigInteger end = index == command.shardCount() - 1 ? HASH_KEYS : first.add(width);
            TabletId tablet = tablets.get((tablets.indexOf(home) + index) % tablets.size());
            tx.insert(
                    StreamTables.SHARDS,
                    new Keys.InResource(command.stream(), index),
                    new ShardPlacement(
                            index,
                            tablet,
                            first.toString(),
                            end.subtract(BigInteger.ONE).toString()));
        }
    }

    static Reply changeRetention(StreamCommand.ChangeRetention command, ApplyContext context) {
        return with(context.tx(), command.stream(), definition -> {
            int hours = definition.retentionHours();
            if (command.retentionHours() == hours) {
                return Reply.Done.DONE;
            }
            if (!definition.confirmed()) {
                return new Reply.Rejected(RejectionCode.RESOURCE_BUSY);
            }
            if (command.increase() != (command.retentionHours() > hours)) {
                return new Reply.Rejected(RejectionCode.ATTRIBUTE_INVALID, Integer.toString(hours));
            }
            return revise(command.stream(), definition.withRetention(command.retentionHours()), context);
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

    static Reply confirm(StreamCommand.Confirm command, ApplyContext context) {
        return with(context.tx(), command.stream(), definition -> {
            if (definition.revision() != command.revision()) {
                return Reply.Done.DONE;
            }
            context.unconfirmed(command.stream(), Long.MAX_VALUE);
            return save(command.stream(), definition.asConfirmed(), context);
        });
    }

    private static Reply revise(ResourceId stream, StreamDefinition definition, ApplyContext context) {
        context.unconfirmed(stream, context.nowMillis() + TAKEOVER_MILLIS);
        return save(stream, definition, context);
    }

    private static Reply save(ResourceId stream, StreamDefinition definition, ApplyContext context) {
        context.tx().put(StreamTables.DEFINITIONS, new Keys.OfResource(stream), definition);
        return Reply.Done.DONE;
    }
}
