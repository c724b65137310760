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
public final class StreamMachine implements KindRules {
    private final StreamQueries queries = new StreamQueries();

    @Override
    public Optional<Reply> apply(Command command, ApplyContext context) {
        return command instanceof StreamCommand own ? Optional.of(run(own, context)) : Optional.empty();
    }

    @Override
    public Optional<Reply> query(Query query, ReadContext context) {
        return query instanceof StreamQuery own ? Optional.of(queries.answer(own, context)) : Optional.empty();
    }

    private Reply run(StreamCommand command, ApplyContext context) {
        return switch (command) {
            case StreamCommand.TrimDelivered trim -> ShardRules.trimDelivered(trim, context);
            case StreamCommand.Seal seal -> ShardRules.seal(seal, context);
            case StreamCommand.UploadAgain upload -> BlockRules.uploadAgain(upload, context);
            case StreamCommand.UpdateBlocks update -> BlockRules.update(update, context);
            case StreamCommand.Define define -> DefinitionRules.define(define, context);
            case StreamCommand.ChangeRetention change -> DefinitionRules.changeRetention(change, context);
            case StreamCommand.ChangeTags change -> changeTags(change, context);
            case StreamCommand.Confirm confirm -> DefinitionRules.confirm(confirm, context);
            case StreamCommand.Open open -> ShardRules.open(open, context);
            case StreamCommand.Put put ->
                put.upload() == 0 ? ShardRules.put(put, context) : UploadRules.complete(put, context);
            case StreamCommand.Stage stage -> UploadRules.stage(stage, context);
            case StreamCommand.Configure configure -> configure(configure, context);
            case StreamCommand.Split split -> split(split, context);
            case StreamCommand.Merge merge ->
                DefinitionRules.reshard(merge.stream(), context, plan -> plan.merge(merge.lower(), merge.upper()));
            case StreamCommand.Scale scale ->
                DefinitionRules.reshard(scale.stream(), context, plan -> plan.scale(scale.shardCount()));
            case StreamCommand.Spread spread -> DefinitionRules.spread(spread, context);
            case StreamCommand.PlanObject plan -> TierRules.addGarbage(plan.plan(), context.tx());
            case StreamCommand.CommitObject commit -> TierRules.commit(commit, context);
            case StreamCommand.TrimTiered trim -> TierRules.trim(trim, context);
            case StreamCommand.ForgetObjects forget -> TierRules.forget(forget, context.tx());
            case StreamCommand.Register register -> ConsumerRules.register(register, context);
            case StreamCommand.Deregister deregister -> ConsumerRules.deregister(deregister, context.tx());
            case StreamCommand.Claim claim -> ShardStates.claim(claim, context);
        };
    }

    private Reply changeTags(StreamCommand.ChangeTags command, ApplyContext context) {
        if (command.consumer().startsWith(Pipe.GROUP_PREFIX)) {
            return PipeResourceRules.changeTags(command, context.tx());
        }
        return command.consumer().isEmpty()
                ? DefinitionRules.changeTags(command, context)
                : ConsumerRules.changeTags(command, context.tx());
    }

    private Reply configure(StreamCommand.Configure command, ApplyContext context) {
        if (command.consumer().startsWith(Pipe.GROUP_PREFIX)) {
            return PipeResourceRules.setPolicy(command, context.tx());
        }
        return command.consumer().isEmpty()
                ? DefinitionRules.configure(command, context)
                : ConsumerRules.setPolicy(command, context.tx());
    }

    private Reply split(StreamCommand.Split command, ApplyContext context) {
        return DefinitionRules.reshard(
                command.stream(), context, plan -> plan.split(command.shard(), new BigInteger(command.hashKey())));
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
