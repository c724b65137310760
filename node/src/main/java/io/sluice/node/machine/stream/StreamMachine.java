package io.sluice.node.machine.stream;

import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.ShardLayout;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.Effect;
import io.sluice.node.machine.KindRules;
import io.sluice.node.machine.ReadContext;
import io.sluice.node.machine.part.Journal;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.RateLimit;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.ShardBatch;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.stream.StreamTables;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Applies the commands of streams. */
public final class StreamMachine implements KindRules, StreamCommand.Rules<ApplyContext, Reply> {
    private final StreamQueries queries = new StreamQueries();

    @Override
    public Optional<Reply> apply(Command command, ApplyContext context) {
        return command instanceof StreamCommand own ? Optional.of(own.accept(this, context)) : Optional.empty();
    }

    @Override
    public Optional<Reply> query(Query query, ReadContext context) {
        return query instanceof StreamQuery own ? Optional.of(own.accept(queries, context)) : Optional.empty();
    }

    @Override
    public Reply define(StreamCommand.Define command, ApplyContext context) {
        return DefinitionRules.define(command, context);
    }

    @Override
    public Reply changeRetention(StreamCommand.ChangeRetention command, ApplyContext context) {
        return DefinitionRules.changeRetention(command, context);
    }

    @Override
    public Reply changeTags(StreamCommand.ChangeTags command, ApplyContext context) {
        if (command.consumer().startsWith(Pipe.GROUP_PREFIX)) {
            return PipeResourceRules.changeTags(command, context.tx());
        }
        return command.consumer().isEmpty()
                ? DefinitionRules.changeTags(command, context)
                : ConsumerRules.changeTags(command, context.tx());
    }

    @Override
    public Reply confirm(StreamCommand.Confirm command, ApplyContext context) {
        return DefinitionRules.confirm(command, context);
    }

    @Override
    public Reply open(StreamCommand.Open command, ApplyContext context) {
        return ShardRules.open(command, context);
    }

    @Override
    public Reply put(StreamCommand.Put command, ApplyContext context) {
        return command.upload() == 0 ? ShardRules.put(command, context) : UploadRules.complete(command, context);
    }

    @Override
    public Reply stage(StreamCommand.Stage command, ApplyContext context) {
        return UploadRules.stage(command, context);
    }

    @Override
    public Reply configure(StreamCommand.Configure command, ApplyContext context) {
        if (command.consumer().startsWith(Pipe.GROUP_PREFIX)) {
            return PipeResourceRules.setPolicy(command, context.tx());
        }
        return command.consumer().isEmpty()
                ? DefinitionRules.configure(command, context)
                : ConsumerRules.setPolicy(command, context.tx());
    }

    @Override
    public Reply split(StreamCommand.Split command, ApplyContext context) {
        return DefinitionRules.reshard(
                command.stream(), context, plan -> plan.split(command.shard(), new BigInteger(command.hashKey())));
    }

    @Override
    public Reply merge(StreamCommand.Merge command, ApplyContext context) {
        return DefinitionRules.reshard(command.stream(), context, plan -> plan.merge(command.lower(), command.upper()));
    }

    @Override
    public Reply scale(StreamCommand.Scale command, ApplyContext context) {
        return DefinitionRules.reshard(command.stream(), context, plan -> plan.scale(command.shardCount()));
    }

    @Override
    public Reply spread(StreamCommand.Spread command, ApplyContext context) {
        return DefinitionRules.spread(command, context);
    }

    @Override
    public Reply planObject(StreamCommand.PlanObject command, ApplyContext context) {
        return TierRules.addGarbage(command.plan(), context.tx());
    }

    @Override
    public Reply commitObject(StreamCommand.CommitObject command, ApplyContext context) {
        return TierRules.commit(command, context);
    }

    @Override
    public Reply updateBlocks(StreamCommand.UpdateBlocks command, ApplyContext context) {
        return BlockRules.update(command, context);
    }

    @Override
    public Reply uploadAgain(StreamCommand.UploadAgain command, ApplyContext context) {
        return BlockRules.uploadAgain(command, context);
    }

    @Override
    public Reply trimTiered(StreamCommand.TrimTiered command, ApplyContext context) {
        return TierRules.trim(command, context);
    }

    @Override
    public Reply trimDelivered(StreamCommand.TrimDelivered command, ApplyContext context) {
        return ShardRules.trimDelivered(command, context);
    }

    @Override
    public Reply seal(StreamCommand.Seal command, ApplyContext context) {
        return ShardRules.seal(command, context);
    }

    @Override
    public Reply forgetObjects(StreamCommand.ForgetObjects command, ApplyContext context) {
        return TierRules.forget(command, context.tx());
    }

    @Override
    public Reply register(StreamCommand.Register command, ApplyContext context) {
        return ConsumerRules.register(command, context);
    }

    @Override
    public Reply deregister(StreamCommand.Deregister command, ApplyContext context) {
        return ConsumerRules.deregister(command, context.tx());
    }

    @Override
    public Reply claim(StreamCommand.Claim command, ApplyContext context) {
        return ShardStates.claim(command, context);
    }

    /** Each item is one stored record, with its {@link ShardLayout.Address} in place of a group. */
    @Override
    public boolean deliver(ResourceId resource, List<DeliveryItem> items, ApplyContext context) {
        if (ShardRules.find(context.tx(), resource).isEmpty()) {
            return false;
        }
        List<ShardBatch> batches = items.stream()
                .map(item -> new ShardBatch(ShardLayout.Address.of(item).shard(), 1, item.payload()))
                .toList();
        return ShardRules.put(
                        new StreamCommand.Put(
                                resource,
                                batches,
                                ShardLayout.Address.of(items.get(0)).layout(),
                                RateLimit.NONE,
                                0),
                        context)
                instanceof StreamReply.Appended;
    }

    @Override
    public void drop(ResourceId resource, ApplyContext context) {
        Tx tx = context.tx();
        Keys.OfResource key = new Keys.OfResource(resource);
        if (tx.get(StreamTables.DEFINITIONS, key).isPresent()) {
            tx.delete(StreamTables.DEFINITIONS, key);
            ConsumerRules.drop(tx, resource);
            tx.deleteRange(StreamTables.SHARDS, new Keys.InResource(resource, 0), new Keys.InResource(resource, -1L));
            ShardArchive.drop(tx, resource);
            context.gone(resource);
        }
        if (tx.get(StreamTables.HOSTED, key).isPresent()) {
            tx.delete(StreamTables.HOSTED, key);
            Journal.drop(tx, resource);
            tx.deleteRange(StreamTables.STATES, new Keys.InResource(resource, 0), new Keys.InResource(resource, -1L));
            tx.deleteRange(StreamTables.PIECES, new Keys.InLine(resource, 0, 0), new Keys.InLine(resource, -1L, -1L));
            ShardArchive.drop(tx, resource);
            context.gone(resource);
        }
    }

    @Override
    public void sweep(ResourceId resource, ApplyContext context) {
        ShardRules.find(context.tx(), resource)
                .ifPresent(hosted -> ShardRules.trim(resource, UploadRules.expire(resource, hosted, context), context));
    }

    @Override
    public void hints(ReadContext context, Consumer<Effect> consumer) {
        context.view().scan(StreamTables.DEFINITIONS, Keys.OfResource.FIRST, Keys.OfResource.END, (key, definition) -> {
            if (!definition.revision().confirmed()) {
                consumer.accept(new Effect.Unconfirmed(key.resource(), context.nowMillis()));
            }
            return true;
        });
        context.view().scan(StreamTables.HOSTED, Keys.OfResource.FIRST, Keys.OfResource.END, (key, hosted) -> {
            consumer.accept(new Effect.Due(key.resource(), ShardRules.dueMillis(hosted, context.downtimes())));
            return true;
        });
    }
}
