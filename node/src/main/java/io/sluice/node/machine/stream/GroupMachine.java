package io.sluice.node.machine.stream;

import io.sluice.node.command.Command;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.Query;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletReply;
import io.sluice.node.machine.ApplyContext;
import io.sluice.node.machine.Effect;
import io.sluice.node.machine.KindRules;
import io.sluice.node.machine.ReadContext;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.ConsumerGroup;
import io.sluice.node.model.stream.GroupMember;
import io.sluice.node.model.stream.LeaseState;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.PipeRoute;
import io.sluice.node.model.stream.ShardLease;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Tx;
import io.sluice.node.state.View;
import io.sluice.node.state.catalog.CatalogTables;
import io.sluice.node.state.catalog.ResourceRow;
import io.sluice.node.state.stream.StreamTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** The commands of consumer groups and pipes. */
public final class GroupMachine implements KindRules {
    private final GroupQueries queries = new GroupQueries();

    @Override
    public Optional<Reply> apply(Command command, ApplyContext context) {
        return command instanceof ConsumerCommand own ? Optional.of(run(own, context)) : Optional.empty();
    }

    @Override
    public Optional<Reply> query(Query query, ReadContext context) {
        return query instanceof ConsumerQuery own ? Optional.of(queries.answer(own, context.view())) : Optional.empty();
    }

    private Reply run(ConsumerCommand command, ApplyContext context) {
        return switch (command) {
            case ConsumerCommand.PutSchema put -> SchemaRules.put(put, context.tx());
            case ConsumerCommand.PlanBatch plan -> PipeResourceRules.planBatch(plan, context.tx());
            case ConsumerCommand.UpdateResource update -> PipeResourceRules.update(update, context);
            case ConsumerCommand.CreateResource create -> createResource(create, context);
            case ConsumerCommand.Create create -> create(create, context);
            case ConsumerCommand.CreatePipe create -> createPipe(create, context);
            case ConsumerCommand.UpdatePipe update -> updatePipe(update, context);
            case ConsumerCommand.PausePipe pause -> pausePipe(pause, context);
            case ConsumerCommand.ReportPipe report -> reportPipe(report, context);
            case ConsumerCommand.Delete delete -> delete(delete, context);
            case ConsumerCommand.Join join -> join(join, context);
            case ConsumerCommand.Leave leave -> leave(leave, context);
            case ConsumerCommand.Checkpoint checkpoint -> checkpoint(checkpoint, context);
            case ConsumerCommand.Release release -> release(release, context);
            case ConsumerCommand.Reset reset -> reset(reset, context);
            case ConsumerCommand.Restart restart -> restart(restart, context);
            case ConsumerCommand.Weigh weigh -> weigh(weigh, context);
            case ConsumerCommand.Heartbeat _ ->
                new Reply.Rejected(RejectionCode.NOT_READY, "only the leader of the catalog takes heartbeats");
        };
    }

    private Reply create(ConsumerCommand.Create command, ApplyContext context) {
        Tx tx = context.tx();
        return DefinitionRules.with(tx, command.stream(), definition -> {
            if (tx.get(StreamTables.GROUPS, new Keys.TextIn(command.stream(), command.group()))
                    .isPresent()) {
                return new Reply.Rejected(RejectionCode.CONSUMER_GROUP_EXISTS, command.group());
            }
            if (StoredGroups.of(tx, command.stream()).size() >= Limits.CONSUMER_GROUPS_MAX) {
                return limit("stream", Limits.CONSUMER_GROUPS_MAX, "consumer groups");
            }
            // Saving raises the version, which makes it a unique id.
            DefinitionRules.save(command.stream(), definition, context);
            GroupLeases leases = new GroupLeases(
                    tx, command.stream(), new ConsumerGroup(command.group(), definition.version(), 0, List.of()));
            leases.moveTo(command.positions());
            return leases.store(List.of(), context);
        });
    }

    private Reply createPipe(ConsumerCommand.CreatePipe command, ApplyContext context) {
        return PipeLimits.refusal(
                        GroupQueries.pipes(context.tx()), command.pipe().account(), context)
                .orElseGet(() -> addPipe(command, context));
    }

    private Reply addPipe(ConsumerCommand.CreatePipe command, ApplyContext context) {
        Pipe pipe = command.pipe();
        Reply created = pipe.route() instanceof PipeRoute.FromQueue
                ? FilterRules.refusal(command, pipe.source(), context).orElseGet(() -> createOfQueue(pipe, context))
                : create(new ConsumerCommand.Create(pipe.source(), pipe.group(), command.positions()), context);
        if (created instanceof Reply.Done) {
            context.tx().put(StreamTables.PIPES, new Keys.TextIn(pipe.source(), pipe.group()), pipe);
        }
        return created;
    }

    private static Reply createOfQueue(Pipe pipe, ApplyContext context) {
        Tx tx = context.tx();
        if (tx.get(CatalogTables.RESOURCES, new Keys.OfResource(pipe.source()))
                .filter(row -> row.state() == ResourceRow.State.ACTIVE)
                .isEmpty()) {
            return new Reply.Rejected(RejectionCode.RESOURCE_MISSING, "");
        }
        if (tx.get(StreamTables.GROUPS, new Keys.TextIn(pipe.source(), pipe.group()))
                .isPresent()) {
            return new Reply.Rejected(RejectionCode.CONSUMER_GROUP_EXISTS, pipe.group());
        }
        long lastId = StoredGroups.of(tx, pipe.source()).stream()
                .mapToLong(ConsumerGroup::id)
                .max()
                .orElse(0);
        return new GroupLeases(tx, pipe.source(), new ConsumerGroup(pipe.group(), lastId + 1, 0, List.of()))
                .store(List.of(), context);
    }

    private Reply createResource(ConsumerCommand.CreateResource command, ApplyContext context) {
        return PipeResourceRules.create(
                command,
                context,
                () -> addPipe(new ConsumerCommand.CreatePipe(command.pipe(), command.positions()), context));
    }

    private Reply updatePipe(ConsumerCommand.UpdatePipe command, ApplyContext context) {
        Pipe wanted = command.pipe();
        Keys.TextIn key = new Keys.TextIn(wanted.source(), wanted.group());
        if (context.tx()
                .get(StreamTables.PIPES, key)
                .filter(pipe -> !pipe.target().hasKindOf(wanted.target()))
                .isPresent()) {
            return new Reply.Rejected(RejectionCode.ATTRIBUTE_INVALID, wanted.group());
        }
        return FilterRules.refusal(command, wanted.source(), context)
                .orElseGet(
                        () -> changePipe(key, pipe -> pipe.withSettingsOf(wanted, command.replacesSecret()), context));
    }

    /** Whoever pauses a pipe after a restore takes that pause over, so the end of the restore leaves it. */
    private Reply pausePipe(ConsumerCommand.PausePipe command, ApplyContext context) {
        return FilterRules.refusal(command, command.source(), context)
                .orElseGet(() -> changePipe(
                        new Keys.TextIn(command.source(), command.group()),
                        pipe -> pipe.withState(
                                command.paused(),
                                command.paused() && !waitsForRestore(pipe, context) ? pipe.lastError() : ""),
                        context));
    }

    private Reply reportPipe(ConsumerCommand.ReportPipe command, ApplyContext context) {
        return changePipe(
                new Keys.TextIn(command.source(), command.group()), pipe -> reported(pipe, command, context), context);
    }

    /** A late error must not replace the reason for a pause. */
    private static Pipe reported(Pipe pipe, ConsumerCommand.ReportPipe report, ApplyContext context) {
        if (report.endedStep() != 0) {
            return pipe.afterEndAt(report.endedStep());
        }
        return pipe.isPausedAfterEnds() || waitsForRestore(pipe, context)
                ? pipe
                : pipe.withState(pipe.paused(), report.error());
    }

    private static boolean waitsForRestore(Pipe pipe, ApplyContext context) {
        return pipe.isPausedByRestore() && context.moment().format() >= Format.HARMLESS_RESTORES;
    }

    private static Reply changePipe(Keys.TextIn key, UnaryOperator<Pipe> change, ApplyContext context) {
        Optional<Pipe> pipe = context.tx().get(StreamTables.PIPES, key);
        if (pipe.isEmpty()) {
            return new Reply.Rejected(RejectionCode.CONSUMER_GROUP_MISSING, key.value());
        }
        context.tx().put(StreamTables.PIPES, key, change.apply(pipe.get()));
        return Reply.Done.DONE;
    }

    private Reply delete(ConsumerCommand.Delete command, ApplyContext context) {
        return GroupLeases.withGroup(context.tx(), command.stream(), command.group(), group -> {
            if (!group.members().isEmpty() && !group.name().startsWith(Pipe.GROUP_PREFIX)) {
                return new Reply.Rejected(RejectionCode.CONSUMER_GROUP_IN_USE, group.name());
            }
            forget(command.stream(), group, context);
            context.tx()
                    .deleteRange(
                            StreamTables.LEASES,
                            new Keys.InLine(command.stream(), group.id(), 0),
                            new Keys.InLine(command.stream(), group.id(), -1L));
            return Reply.Done.DONE;
        });
    }

    private Reply join(ConsumerCommand.Join command, ApplyContext context) {
        return GroupLeases.withGroup(context.tx(), command.stream(), command.group(), group -> {
            GroupMember joining = command.member();
            GroupLeases leases = new GroupLeases(context.tx(), command.stream(), group);
            List<GroupMember> members = new ArrayList<>();
            for (GroupMember member : group.members()) {
                if (member.name().equals(joining.name())) {
                    leases.inherit(member.id(), joining.id());
                } else {
                    members.add(member);
                }
            }
            members.add(joining);
            return members.size() > Limits.GROUP_MEMBERS_MAX
                    ? limit("consumer group", Limits.GROUP_MEMBERS_MAX, "members")
                    : leases.store(members, context);
        });
    }

    private Reply leave(ConsumerCommand.Leave command, ApplyContext context) {
        return GroupLeases.withGroup(
                context.tx(),
                command.stream(),
                command.group(),
                group -> new GroupLeases(context.tx(), command.stream(), group)
                        .store(
                                group.members().stream()
                                        .filter(member -> member.id() != command.member())
                                        .toList(),
                                context));
    }

    private Reply checkpoint(ConsumerCommand.Checkpoint command, ApplyContext context) {
        Tx tx = context.tx();
        return GroupLeases.withGroup(tx, command.stream(), command.group(), group -> {
            Optional<ShardLease> moved = moved(command, group, tx);
            if (moved.isEmpty()) {
                return new Reply.Rejected(RejectionCode.FENCED);
            }
            if (command.after() == LeaseState.OWNED) {
                tx.put(StreamTables.LEASES, leaseKey(command, group), moved.get());
            } else {
                release(new ConsumerCommand.Release(List.of(command)), context);
            }
            return Reply.Done.DONE;
        });
    }

    private Reply release(ConsumerCommand.Release command, ApplyContext context) {
        ConsumerCommand.Checkpoint first = command.checkpoints().get(0);
        return GroupLeases.withGroup(context.tx(), first.stream(), first.group(), group -> {
            GroupLeases leases = new GroupLeases(context.tx(), first.stream(), group);
            List<Long> fenced = new ArrayList<>();
            for (int i = 0; i < command.checkpoints().size(); i++) {
                ConsumerCommand.Checkpoint checkpoint = command.checkpoints().get(i);
                Optional<ShardLease> given = moved(checkpoint, group, context.tx())
                        .map(moved -> checkpoint.after() == LeaseState.DONE
                                ? moved.unowned(LeaseState.DONE)
                                : GroupLeases.released(moved));
                given.ifPresent(lease -> leases.change(lease.shard(), before -> lease));
                if (given.isEmpty()) {
                    fenced.add((long) i);
                }
            }
            leases.store(group.members(), context);
            return new TabletReply.Accepted(fenced);
        });
    }

    /** The lease at the checkpoint's position; empty if the checkpoint is fenced. */
    private static Optional<ShardLease> moved(ConsumerCommand.Checkpoint command, ConsumerGroup group, View view) {
        return view.get(StreamTables.LEASES, leaseKey(command, group))
                .filter(lease -> lease.owner() == command.member() && lease.fencingNumber() == command.fencingNumber())
                .map(lease ->
                        lease.withNext(Math.max(lease.next(), command.position().next())));
    }

    private static Keys.InLine leaseKey(ConsumerCommand.Checkpoint command, ConsumerGroup group) {
        return new Keys.InLine(command.stream(), group.id(), command.position().shard());
    }

    private Reply reset(ConsumerCommand.Reset command, ApplyContext context) {
        return GroupLeases.withGroup(context.tx(), command.stream(), command.group(), group -> {
            GroupLeases leases = new GroupLeases(context.tx(), command.stream(), group);
            leases.moveTo(command.positions());
            leases.renewCursors(command.positions(), context);
            return leases.store(group.members(), context);
        });
    }

    private Reply restart(ConsumerCommand.Restart command, ApplyContext context) {
        return GroupLeases.withGroup(context.tx(), command.stream(), command.group(), group -> {
            GroupLeases leases = new GroupLeases(context.tx(), command.stream(), group);
            leases.restartAt(command.positions());
            leases.renewCursors(command.positions(), context);
            return leases.store(group.members(), context);
        });
    }

    private Reply weigh(ConsumerCommand.Weigh command, ApplyContext context) {
        return GroupLeases.withGroup(context.tx(), command.stream(), command.group(), group -> {
            GroupLeases leases = new GroupLeases(context.tx(), command.stream(), group);
            for (int i = 0; i < command.shards().size(); i++) {
                int weight = command.weights().get(i);
                leases.change(command.shards().get(i), lease -> lease.withWeight(weight));
            }
            return leases.store(group.members(), context);
        });
    }

    @Override
    public void drop(ResourceId resource, ApplyContext context) {
        List<ConsumerGroup> groups = StoredGroups.of(context.tx(), resource);
        groups.forEach(group -> forget(resource, group, context));
        if (!groups.isEmpty()) {
            context.tx()
                    .deleteRange(
                            StreamTables.LEASES, new Keys.InLine(resource, 0, 0), new Keys.InLine(resource, -1L, 0));
        }
    }

    @Override
    public void hints(ReadContext context, Consumer<Effect> consumer) {
        context.view().scan(StreamTables.GROUPS, GroupQueries.FIRST, GroupQueries.END, (key, group) -> {
            if (!group.members().isEmpty()) {
                consumer.accept(new Effect.GroupChanged(key.resource(), group));
            }
            return true;
        });
    }

    private static void forget(ResourceId stream, ConsumerGroup group, ApplyContext context) {
        Keys.TextIn key = new Keys.TextIn(stream, group.name());
        context.tx().delete(StreamTables.GROUPS, key);
        if (group.name().startsWith(Pipe.GROUP_PREFIX)) {
            context.tx()
                    .get(StreamTables.PIPES, key)
                    .flatMap(Pipe::ownerName)
                    .ifPresent(
                            owner -> context.tx().delete(StreamTables.PIPE_RESOURCES, StreamTables.resourceKey(owner)));
            context.tx().delete(StreamTables.PIPES, key);
        }
        context.groupChanged(stream, new ConsumerGroup(group.name(), group.id(), group.version() + 1, List.of()));
    }

    private static Reply limit(String whole, int max, String parts) {
        return new Reply.Rejected(
                RejectionCode.LIMIT_REACHED, "A " + whole + " can have at most " + max + " " + parts + ".");
    }
}
