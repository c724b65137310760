package io.sluice.node.golden;

import io.sluice.node.command.Command;
import io.sluice.node.command.DeliveryBatch;
import io.sluice.node.command.DeliveryItem;
import io.sluice.node.command.DeliveryTarget;
import io.sluice.node.command.Publication;
import io.sluice.node.command.Query;
import io.sluice.node.command.ShardBatch;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.Subscriber;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicSettings;
import io.sluice.node.model.ResourceId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The verbs of scripts for a topic or stream named {@code t}. Each letter of a put is one record. */
record JournalActions(Function<String, ResourceId> ids) {
    Optional<Command> command(ScriptLine line) {
        return Optional.ofNullable(
                switch (line.verb()) {
                    case "topic-create" ->
                        new TopicCommand.Create(id(), new TopicSettings("0", "t", line.attributes()), line.tags());
                    case "topic-set" -> new TopicCommand.Configure(id(), line.text("name"), line.text("value"));
                    case "subscribe" ->
                        new TopicCommand.Subscribe(
                                id(), new Subscriber("0", "", "sqs", line.text("to")), line.attributes());
                    case "subscription-set" ->
                        new TopicCommand.ConfigureSubscription(
                                id(), line.number("id", 0), line.text("name"), line.text("value"));
                    case "unsubscribe" -> new TopicCommand.Unsubscribe(id(), line.number("id", 0));
                    case "publish" -> publish(line);
                    case "advance" -> new TopicCommand.Advance(id(), line.number("next", 0));
                    case "deliver" -> deliver(line);
                    case "stream-define" ->
                        new StreamCommand.Define(id(), line.number("shards", 1), false, line.tags());
                    case "stream-retention" ->
                        new StreamCommand.ChangeRetention(id(), line.number("hours", 0), line.has("increase"));
                    case "stream-confirm" -> new StreamCommand.Confirm(id(), line.number("revision", 0));
                    case "shards-open" ->
                        new StreamCommand.Open(
                                id(),
                                "t",
                                line.number("revision", 0),
                                line.millis("retention").orElseThrow(),
                                List.of(0, 1));
                    case "put" -> put(line);
                    default -> null;
                });
    }

    Optional<Query> query(ScriptLine line) {
        return Optional.ofNullable(
                switch (line.verb()) {
                    case "topic-describe" -> new TopicQuery.Describe(id());
                    case "undelivered" -> new TopicQuery.Undelivered(id(), 0);
                    case "routes" -> new TopicQuery.Routes(id());
                    case "stream-describe" -> new StreamQuery.Describe(id(), true);
                    case "seek" ->
                        new StreamQuery.Seek(
                                id(),
                                0,
                                Stage.BEGIN_MILLIS + line.millis("time").orElseThrow());
                    case "shard-read" ->
                        new StreamQuery.Read(
                                id(), line.number("shard", 0), line.number("from", 0), line.number("max", 100));
                    default -> null;
                });
    }

    /** A body is also its deduplication id. */
    private Command publish(ScriptLine line) {
        String group = line.find("group").orElse("");
        return new TopicCommand.Publish(
                id(),
                line.list("bodies").stream()
                        .map(body -> new Publication(
                                ScriptLine.bytes(body), body.length(), group, body, line.has("by-content")))
                        .toList());
    }

    private Command deliver(ScriptLine line) {
        String group = line.find("group").orElse("");
        List<DeliveryItem> items = line.list("numbers").stream()
                .map(number -> new DeliveryItem(Long.parseLong(number), ScriptLine.bytes("m" + number), group))
                .toList();
        List<Integer> all = IntStream.range(0, items.size()).boxed().toList();
        List<DeliveryTarget> targets = line.list("to").stream()
                .map(queue -> new DeliveryTarget(
                        ids.apply(queue), line.number("cursor", 0), ScriptLine.bytes("+" + queue), true, all))
                .toList();
        return new TabletCommand.Deliver(new DeliveryBatch(id(), items, targets));
    }

    private Command put(ScriptLine line) {
        return new StreamCommand.Put(
                id(),
                line.list("records").stream()
                        .map(batch -> batch.split(":"))
                        .map(parts -> new ShardBatch(
                                Integer.parseInt(parts[0]), parts[1].length(), ScriptLine.bytes(parts[1])))
                        .toList());
    }

    private ResourceId id() {
        return ids.apply("t");
    }
}
