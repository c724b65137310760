package io.sluice.node.golden;

import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.GroupChange;
import io.sluice.node.model.queue.GroupPolicy;
import io.sluice.node.model.queue.GroupState;
import io.sluice.node.model.queue.MessageIdentity;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** The lines of a script about message groups. A policy is written {@code park:2}, for two receives and then. */
final class GroupActions {
    private final Function<String, ResourceId> queues;

    GroupActions(Function<String, ResourceId> queues) {
        this.queues = queues;
    }

    Optional<Query> query(ScriptLine line) {
        return line.verb().equals("groups")
                ? Optional.of(new QueueQuery.ListGroups(
                        queues.apply(line.text("queue")),
                        line.find("state").map(text -> GroupState.valueOf(text.toUpperCase(Locale.ROOT))),
                        line.number("after", 0),
                        line.number("max", 100)))
                : Optional.empty();
    }

    Optional<Command> command(ScriptLine line) {
        return change(line).map(change -> new QueueCommand.ChangeGroups(queues.apply(line.text("queue")), change));
    }

    private Optional<GroupChange> change(ScriptLine line) {
        return switch (line.verb()) {
            case "on-poison" -> {
                String[] parts = (line.text("do") + ":0").split(":");
                yield Optional.of(new GroupChange.SetPolicy(new GroupPolicy(
                        GroupPolicy.Action.valueOf(parts[0].toUpperCase(Locale.ROOT)), Integer.parseInt(parts[1]))));
            }
            case "park" -> Optional.of(new GroupChange.Park(line.text("group")));
            case "resume" -> Optional.of(new GroupChange.Resume(line.text("group")));
            case "skip-head" ->
                Optional.of(new GroupChange.Skip(
                        line.text("group"),
                        line.has("discard"),
                        line.find("message")
                                .map(sequence -> new MessageIdentity(
                                        queues.apply(line.text("queue")), Long.parseLong(sequence))),
                        line.has("if-stuck")));
            case "release" ->
                Optional.of(new GroupChange.Release(line.receipts().get(0)));
            default -> Optional.empty();
        };
    }
}
