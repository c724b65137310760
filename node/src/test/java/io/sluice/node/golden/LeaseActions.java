package io.sluice.node.golden;

import io.sluice.node.command.Command;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.command.ItemCommand;
import io.sluice.node.command.ItemQuery;
import io.sluice.node.command.Query;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemAction;
import io.sluice.node.model.item.ItemCondition;
import io.sluice.node.model.item.ItemTable;
import io.sluice.node.model.item.ItemWrite;
import io.sluice.node.model.stream.BatchPlan;
import io.sluice.node.model.stream.GroupMember;
import io.sluice.node.model.stream.LeaseState;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.PipeOwner;
import io.sluice.node.model.stream.PipeResource;
import io.sluice.node.model.stream.ShardLease;
import io.sluice.node.model.stream.ShardPosition;
import io.sluice.node.state.stream.StreamTables;
import io.sluice.record.v1.PipeHandlerRecord;
import io.sluice.record.v1.PipeRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The verbs of scripts about consumer groups of the stream "t", and about item tables. */
record LeaseActions(Function<String, ResourceId> ids) {
    private static final String GROUP = "g";
    private static final String TABLE = "0/t";

    Optional<Command> command(ScriptLine line) {
        return Optional.ofNullable(
                switch (line.verb()) {
                    case "consumers-create" -> new ConsumerCommand.Create(id(), group(line), List.of());
                    case "consumers-delete" -> new ConsumerCommand.Delete(id(), group(line));
                    case "consumers-reset" -> new ConsumerCommand.Reset(id(), group(line), List.of(position(line)));
                    case "join" ->
                        new ConsumerCommand.Join(
                                id(), group(line), new GroupMember(line.number("member", 0), line.text("name"), 3_000));
                    case "leave" -> new ConsumerCommand.Leave(id(), group(line), line.number("member", 0));
                    case "weigh" ->
                        new ConsumerCommand.Weigh(
                                id(), group(line), List.of(line.number("shard", 0)), List.of(line.number("weight", 1)));
                    case "checkpoint" ->
                        new ConsumerCommand.Checkpoint(
                                id(),
                                group(line),
                                line.number("member", 0),
                                Stage.BEGIN_MILLIS + line.number("fence", 0),
                                position(line),
                                LeaseState.valueOf(line.find("then").orElse("OWNED")));
                    case "resource-create" ->
                        new ConsumerCommand.CreateResource(
                                Pipe.of(resource(line), "r", id(), "t"),
                                List.of(),
                                Bytes.EMPTY,
                                new TreeMap<>(),
                                line.number("shards", 0));
                    case "resource-update" ->
                        new ConsumerCommand.UpdateResource(
                                id(), group(line), line.number("version", 1), Bytes.EMPTY, Optional.empty());
                    case "queue-pipe" -> new ConsumerCommand.CreatePipe(queuePipe(line), List.of());
                    case "pipe-pause" -> new ConsumerCommand.PausePipe(id(), group(line), true);
                    case "pipe-report" -> new ConsumerCommand.ReportPipe(id(), group(line), line.text("error"));
                    case "plan" ->
                        new ConsumerCommand.PlanBatch(
                                id(),
                                group(line),
                                line.number("member", 0),
                                Stage.BEGIN_MILLIS + line.number("fence", 0),
                                0,
                                plan(line));
                    case "trim-delivered" -> new StreamCommand.TrimDelivered(id(), 0, line.number("before", 0));
                    case "seal" -> new StreamCommand.Seal(id(), line.number("millis", 0));
                    case "table-create" ->
                        new ItemCommand.CreateTable(
                                TABLE, new ItemTable("id", List.of(), false, 0, line.number("counted", 0), 0));
                    case "write" ->
                        new ItemCommand.Write(
                                line.list("keys").stream()
                                        .map(key -> write(line, key))
                                        .toList(),
                                true);
                    default -> null;
                });
    }

    private static BatchPlan plan(ScriptLine line) {
        return new BatchPlan(line.number("first", 1), line.number("end", 0), 0, 0, line.number("version", 1), "", 0);
    }

    Optional<Query> query(ScriptLine line) {
        return Optional.ofNullable(
                switch (line.verb()) {
                    case "leases" -> new ConsumerQuery.Describe(id(), group(line));
                    case "resource" ->
                        new ConsumerQuery.FindResources(resource(line).kind(), "0", "r");
                    case "items" ->
                        new ItemQuery.Scan(TABLE, item(line, "after"), List.of(), 0, 1, line.number("max", 100));
                    default -> null;
                });
    }

    /** From the queue "t" to a handler. */
    private Pipe queuePipe(ScriptLine line) {
        PipeRecord pipe = PipeRecord.newBuilder()
                .setFromQueue(true)
                .setStream(id().value())
                .setName(line.text("name"))
                .setFilterPolicy(line.find("filter").orElse(""))
                .setHandler(PipeHandlerRecord.getDefaultInstance())
                .build();
        return StreamTables.PIPES.rows().decode(pipe.toByteArray());
    }

    private static ResourceName resource(ScriptLine line) {
        return new ResourceName(ResourceKind.valueOf(line.text("of")), "0", "r");
    }

    /** With {@code of=KIND}, that of the pipe of the resource "r". */
    private static String group(ScriptLine line) {
        return line.find("of")
                .map(kind -> Pipe.GROUP_PREFIX + PipeOwner.prefix(ResourceKind.valueOf(kind)) + "r")
                .orElse(GROUP);
    }

    static String shown(ConsumerReply reply) {
        if (reply instanceof ConsumerReply.Resources resources) {
            return "versions "
                    + resources.found().stream()
                            .flatMap(one -> one.resource().versions().stream())
                            .map(PipeResource.Version::version)
                            .toList();
        }
        return ((ConsumerReply.Described) reply)
                .leases().stream().map(LeaseActions::shown).collect(Collectors.joining("\n"));
    }

    private static String shown(ShardLease lease) {
        return "shard %d at %d %s".formatted(lease.shard(), lease.next(), lease.state())
                + lease.plan().map(plan -> ", planned to " + plan.end()).orElse("")
                + (lease.owner() == 0
                        ? ""
                        : " by %d, fence %d".formatted(lease.owner(), lease.fencingNumber() - Stage.BEGIN_MILLIS));
    }

    private static ItemWrite write(ScriptLine line, String key) {
        return new ItemWrite(
                TABLE,
                ItemAction.valueOf(line.find("action").orElse("UPDATE")),
                new Item(new TreeMap<>(Map.of("id", Item.STRING + key))),
                item(line, "if").attributes().entrySet().stream()
                        .map(one -> new ItemCondition(one.getKey(), true, one.getValue()))
                        .toList(),
                item(line, "set"),
                item(line, "add"));
    }

    private static Item item(ScriptLine line, String name) {
        return line.find(name)
                .map(pair -> pair.split(":", 2))
                .map(pair -> new Item(new TreeMap<>(Map.of(pair[0], pair[1]))))
                .orElse(Item.NONE);
    }

    private static ShardPosition position(ScriptLine line) {
        return new ShardPosition(line.number("shard", 0), line.number("next", 0));
    }

    private ResourceId id() {
        return ids.apply("t");
    }
}
