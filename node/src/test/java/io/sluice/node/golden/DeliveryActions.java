package io.sluice.node.golden;

import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.DeliveryLimits;
import io.sluice.node.model.queue.Rate;
import java.util.Optional;
import java.util.function.Function;

/** The lines of a script about how queues give their messages. A rate is written {@code 5/2}: 5 in 2 seconds. */
final class DeliveryActions {
    private final Function<String, ResourceId> queues;

    DeliveryActions(Function<String, ResourceId> queues) {
        this.queues = queues;
    }

    Optional<Query> query(ScriptLine line) {
        return line.verb().equals("delivery")
                ? Optional.of(new QueueQuery.DescribeDelivery(queues.apply(line.text("queue"))))
                : Optional.empty();
    }

    Optional<Command> command(ScriptLine line) {
        return switch (line.verb()) {
            case "pause" -> Optional.of(set(line, Optional.of(true), Optional.empty()));
            case "go-on" -> Optional.of(set(line, Optional.of(false), Optional.empty()));
            case "limit" -> Optional.of(set(line, Optional.empty(), Optional.of(limits(line))));
            default -> Optional.empty();
        };
    }

    private QueueCommand set(ScriptLine line, Optional<Boolean> paused, Optional<DeliveryLimits> limits) {
        return new QueueCommand.SetDelivery(queues.apply(line.text("queue")), paused, limits);
    }

    private static DeliveryLimits limits(ScriptLine line) {
        return new DeliveryLimits(
                line.find("rate").map(DeliveryActions::rate),
                line.number("in-flight", 0),
                line.find("group-rate").map(DeliveryActions::rate),
                line.number("group-in-flight", 0));
    }

    private static Rate rate(String text) {
        String[] parts = text.split("/");
        return new Rate(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]));
    }
}
