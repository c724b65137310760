package io.sluice.node.golden;

import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.Command;
import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.expiry.EndpointPosition;
import io.sluice.node.model.expiry.ExpiredQueue;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The verbs of scripts about queues that expire. */
record ExpiryActions(Function<String, ResourceId> queues) {
    private static final String ACCOUNT = "000000000000";

    Optional<Command> command(ScriptLine line) {
        return Optional.ofNullable(
                switch (line.verb()) {
                    case "use" -> new QueueCommand.Use(queue(line));
                    case "idle" ->
                        new QueueCommand.NoteIdle(
                                queue(line),
                                line.number("version", 0),
                                line.millis("for").orElseThrow());
                    case "expire" -> new QueueCommand.Expire(queue(line), line.number("version", 0));
                    case "create-existing" ->
                        new QueueCommand.Create(
                                queue(line),
                                line.text("queue"),
                                line.attributes(),
                                line.tags(),
                                Optional.empty(),
                                true);
                    case "tell-expired" ->
                        new TabletCommand.Accept(
                                new TabletId(1),
                                line.number("first", 1),
                                List.of(new OutboxMessage.Expired(resource(line))));
                    case "hold-name" -> new CatalogCommand.HoldExpiredName(expired(line));
                    case "end-expiry" -> new CatalogCommand.EndExpiry(expired(line));
                    default -> null;
                });
    }

    Optional<Query> query(ScriptLine line) {
        return Optional.ofNullable(
                switch (line.verb()) {
                    case "expired" ->
                        new CatalogQuery.ListExpired(
                                line.has("name") ? Optional.of(expired(line)) : Optional.empty(),
                                line.number("max", 10));
                    case "subscriptions-of" ->
                        new TopicQuery.SubscriptionsOf(List.of(expired(line)), EndpointPosition.FIRST);
                    default -> null;
                });
    }

    private ResourceId queue(ScriptLine line) {
        return queues.apply(line.text("queue"));
    }

    private static ResourceId resource(ScriptLine line) {
        return new ResourceId(line.number("resource", 0));
    }

    private static ExpiredQueue expired(ScriptLine line) {
        return new ExpiredQueue(resource(line), ACCOUNT, line.text("name"));
    }
}
