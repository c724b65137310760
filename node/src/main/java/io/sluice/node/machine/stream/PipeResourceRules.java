package io.sluice.node.machine.stream;

import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamReply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.part.NamedValues;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.stream.BatchPlan;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.PipeResource;
import io.sluice.node.model.stream.ShardLease;
import io.sluice.node.model.stream.StreamSetting;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.stream.StreamTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** The rules of delivery streams, channels and queues on streams. Each exists exactly as long as its pipe. */
final class PipeResourceRules {
    private PipeResourceRules() {}

    /** One entry creates the resource, its pipe and its own stream, so no put is accepted that nobody delivers. */
    static Reply create(ConsumerCommand.CreateResource command, ApplyContext context, Supplier<Reply> createPipe) {
        Tx tx = context.tx();
        Pipe pipe = command.pipe();
        List<Pipe> pipes = GroupQueries.pipes(tx);
        if (pipes.stream()
                .anyMatch(other -> other.ownerName().equals(pipe.ownerName())
                        || (other.account().equals(pipe.account())
                                && other.name().equals(pipe.name())))) {
            return new Reply.Rejected(RejectionCode.RESOURCE_EXISTS);
        }
        Optional<Reply> refusal = PipeLimits.refusal(pipes, pipe.account(), context);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        Reply source = command.ownShards() > 0 ? defineSource(command, context) : checkSource(pipe, tx);
        Reply created = source instanceof Reply.Rejected ? source : createPipe.get();
        if (created instanceof Reply.Rejected) {
            return created;
        }
        long sourceMillis = tx.get(StreamTables.DEFINITIONS, new Keys.OfResource(pipe.source()))
                .orElseThrow()
                .createdMillis();
        var first = new PipeResource.Version(1, context.nowMillis(), command.settings());
        return save(
                tx,
                pipe,
                new PipeResource(
                        pipe.source(),
                        pipe.group(),
                        context.nowMillis(),
                        sourceMillis,
                        List.of(first),
                        command.tags(),
                        ""));
    }

    /** Direct puts have no partition keys. */
    private static Reply defineSource(ConsumerCommand.CreateResource command, ApplyContext context) {
        SortedMap<String, String> settings = new TreeMap<>();
        settings.put(StreamSetting.AUTO_DISTRIBUTION.name(), "true");
        return DefinitionRules.define(
                new StreamCommand.Define(command.pipe().source(), command.ownShards(), settings, new TreeMap<>()),
                context);
    }

    private static Reply checkSource(Pipe pipe, View view) {
        if (view.get(CatalogTables.RETIRED, new Keys.OfResource(pipe.source())).isPresent()) {
            return new Reply.Rejected(RejectionCode.RESOURCE_MISSING);
        }
        return DefinitionRules.with(view, pipe.source(), stream -> {
            if (!pipe.isOf(ResourceKind.DELIVERY_STREAM) && !stream.has(StreamSetting.ON_DEMAND)) {
                return new Reply.Rejected(RejectionCode.NOT_ON_DEMAND);
            }
            return pipe.isOf(ResourceKind.STREAM_QUEUE) && ConsumerRules.isFull(view, pipe.source())
                    ? limit("A stream can have at most " + Limits.CONSUMERS_MAX + " queues and consumers.")
                    : Reply.Done.DONE;
        });
    }

    /** Former settings stay while an open plan has them: with others it would write other objects. */
    static Reply update(ConsumerCommand.UpdateResource command, ApplyContext context) {
        Tx tx = context.tx();
        Keys.TextIn key = new Keys.TextIn(command.source(), command.group());
        return with(tx, key, (pipe, resource) -> {
            if (resource.current().version() != command.version()) {
                return versionChanged(resource);
            }
            List<Long> needed =
                    StoredGroups.leases(
                                    tx,
                                    command.source(),
                                    tx.get(StreamTables.GROUPS, key).orElseThrow())
                            .stream()
                            .flatMap(lease -> lease.plan().stream())
                            .map(BatchPlan::version)
                            .toList();
            List<PipeResource.Version> versions = new ArrayList<>(resource.versions());
            versions.removeIf(one -> !needed.contains(one.version()));
            versions.add(new PipeResource.Version(command.version() + 1, context.nowMillis(), command.settings()));
            if (versions.size() > Limits.SETTINGS_VERSIONS_MAX) {
                return limit("Batches of " + Limits.SETTINGS_VERSIONS_MAX
                        + " versions of the settings still wait for delivery.");
            }
            tx.put(
                    StreamTables.PIPES,
                    key,
                    pipe.withVersion(command.version() + 1).takenOverBy(command.creator()));
            return save(tx, pipe, resource.withVersions(versions));
        });
    }

    /** Plans never overlap: a shard has one at a time, and each begins at or after the checkpoint. */
    static Reply planBatch(ConsumerCommand.PlanBatch command, Tx tx) {
        Keys.TextIn key = new Keys.TextIn(command.stream(), command.group());
        return with(tx, key, (pipe, resource) -> {
            Keys.InLine leaseKey = new Keys.InLine(
                    command.stream(),
                    tx.get(StreamTables.GROUPS, key).orElseThrow().id(),
                    command.shard());
            Optional<ShardLease> held = tx.get(StreamTables.LEASES, leaseKey)
                    .filter(lease ->
                            lease.owner() == command.member() && lease.fencingNumber() == command.fencingNumber())
                    .filter(lease -> lease.plan().isEmpty()
                            && lease.next() <= command.plan().first());
            if (held.isEmpty()) {
                return new Reply.Rejected(RejectionCode.FENCED);
            }
            if (resource.current().version() != command.plan().version()) {
                return versionChanged(resource);
            }
            tx.put(StreamTables.LEASES, leaseKey, held.get().withPlan(Optional.of(command.plan())));
            return Reply.Done.DONE;
        });
    }

    static Reply changeTags(StreamCommand.ChangeTags command, Tx tx) {
        return with(
                tx,
                new Keys.TextIn(command.stream(), command.consumer()),
                (pipe, resource) -> NamedValues.changeTags(resource.tags(), command.added(), command.removed())
                        .map(tags -> save(tx, pipe, resource.withTags(tags)))
                        .orElse(new Reply.Rejected(RejectionCode.TOO_MANY_TAGS)));
    }

    static Reply setPolicy(StreamCommand.Configure command, Tx tx) {
        String name = StreamSetting.POLICY.name();
        return with(tx, new Keys.TextIn(command.stream(), command.consumer()), (pipe, resource) -> {
            save(tx, pipe, resource.withPolicy(command.settings().getOrDefault(name, "")));
            return new StreamReply.Configured(NamedValues.with(new TreeMap<>(), name, resource.policy()));
        });
    }

    private static Reply with(View view, Keys.TextIn key, BiFunction<Pipe, PipeResource, Reply> rule) {
        return view.get(StreamTables.PIPES, key)
                .filter(pipe -> pipe.owner().isPresent())
                .map(pipe -> rule.apply(
                        pipe, view.get(StreamTables.PIPE_RESOURCES, keyOf(pipe)).orElseThrow()))
                .orElse(new Reply.Rejected(RejectionCode.RESOURCE_MISSING));
    }

    private static Reply save(Tx tx, Pipe pipe, PipeResource resource) {
        tx.put(StreamTables.PIPE_RESOURCES, keyOf(pipe), resource);
        return Reply.Done.DONE;
    }

    private static Keys.Text keyOf(Pipe pipe) {
        return StreamTables.resourceKey(pipe.ownerName().orElseThrow());
    }

    private static Reply versionChanged(PipeResource resource) {
        return new Reply.Rejected(
                RejectionCode.VERSION_CHANGED, Long.toString(resource.current().version()));
    }

    private static Reply limit(String text) {
        return new Reply.Rejected(RejectionCode.LIMIT_REACHED, text);
    }
}
