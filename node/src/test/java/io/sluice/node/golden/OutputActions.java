package io.sluice.node.golden;

import io.sluice.node.command.Command;
import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.model.Limits;
import io.sluice.node.model.Output;
import io.sluice.node.model.Residence;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.Deletion;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The verbs of scripts about outputs. A target is written {@code name@tablet}; the one named t is a topic. Each deleted
 * message has one output for each target, whose body is the next of the line's.
 */
record OutputActions(Function<String, ResourceId> ids) {
    Optional<Command> command(ScriptLine line) {
        Iterator<String> bodies = (line.has("body") ? line.list("body") : List.<String>of()).iterator();
        return Optional.ofNullable(
                switch (line.verb()) {
                    case "delete-and-send" ->
                        new QueueCommand.DeleteAndSend(
                                ids.apply(line.text("queue")),
                                line.receipts().stream()
                                        .map(receipt -> line.has("refused")
                                                ? Deletion.refused("why")
                                                : Deletion.of(receipt, outputs(line, bodies)))
                                        .toList(),
                                line.has("strict"));
                    case "accept-outputs" ->
                        new TabletCommand.Accept(
                                new TabletId(7),
                                line.number("first", 1),
                                outputs(line, bodies).stream()
                                        .<OutboxMessage>map(output -> new OutboxMessage.OfOutput(
                                                ids.apply("far"), "far", output, Residence.UNKNOWN))
                                        .toList());
                    default -> null;
                });
    }

    private List<Output> outputs(ScriptLine line, Iterator<String> bodies) {
        return line.list("to").stream()
                .map(to -> output(line, to, bodies.next()))
                .toList();
    }

    /** A body is also its deduplication id. */
    private Output output(ScriptLine line, String to, String body) {
        String[] parts = (to + "@7").split("@", -1);
        ResourceKind kind = parts[0].equals("t") ? ResourceKind.TOPIC : ResourceKind.QUEUE;
        var target =
                new Output.Target(ids.apply(parts[0]), new TabletId(Integer.parseInt(parts[1])), kind, "0", parts[0]);
        return new Output(
                target,
                ScriptLine.bytes(body),
                line.find("group").orElse(""),
                body,
                line.millis("delay").stream().mapToLong(Long::longValue).findAny(),
                Actions.ttl(line),
                line.number("priority", Limits.PRIORITY_DEFAULT));
    }
}
