package io.sluice.node.golden;

import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.model.DeliveryBatch;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.DeliveryTarget;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.queue.RateLimit;
import io.sluice.node.model.stream.ShardBatch;
import io.sluice.node.model.topic.AttemptOutcome;
import io.sluice.node.model.topic.AttemptReport;
import io.sluice.node.model.topic.DeliveryAttempt;
import io.sluice.node.model.topic.Publication;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.model.topic.TopicSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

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
                                id(),
                                new Subscriber("0", "", line.find("protocol").orElse("sqs"), line.text("to"), ""),
                                line.attributes());
                    case "subscription-set" ->
                        new TopicCommand.ConfigureSubscription(
                                id(), line.number("id", 0), line.text("name"), line.text("value"));
                    case "unsubscribe" -> new TopicCommand.Unsubscribe(id(), line.number("id", 0));
                    case "confirm-subscription" ->
                        new TopicCommand.ConfirmSubscription(
                                id(), line.number("id", 0), line.number("token", 0), false);
                    case "deactivate" -> new TopicCommand.Deactivate(id(), line.number("id", 0));
                    case "enqueue" ->
                        new TopicCommand.Enqueue(
                                id(), line.number("replay", 0), deliver(line).batch());
                    case "attempted" -> attempted(line);
                    case "redeliver" -> new TopicCommand.Redeliver(id(), line.number("id", 0), time(line, "since"), 0);
                    case "replay" ->
                        new TopicCommand.ConfigureSubscription(
                                id(),
                                line.number("id", 0),
                                SubscriptionVersion.REPLAY_POLICY,
                                time(line, "from") + " " + (line.has("until") ? time(line, "until") : Long.MAX_VALUE));
                    case "replayed" ->
                        new TopicCommand.AdvanceReplay(
                                id(), line.number("id", 0), line.number("replay", 0), line.number("next", 0));
                    case "publish" -> publish(line);
                    case "advance" -> new TopicCommand.Advance(id(), line.number("next", 0));
                    case "deliver" -> deliver(line);
                    default -> streamCommand(line);
                });
    }

    private @Nullable Command streamCommand(ScriptLine line) {
        String consumer = line.find("consumer").orElse("");
        return switch (line.verb()) {
            case "stream-define" ->
                new StreamCommand.Define(id(), line.number("shards", 1), new TreeMap<>(), line.tags());
            case "stream-retention" ->
                new StreamCommand.ChangeRetention(id(), line.number("hours", 0), line.has("increase"));
            case "stream-confirm" -> new StreamCommand.Confirm(id(), line.number("revision", 0));
            case "stream-set" ->
                new StreamCommand.Configure(
                        id(),
                        consumer,
                        new TreeMap<>(
                                Map.of(line.text("name"), line.find("value").orElse(""))));
            case "split" -> new StreamCommand.Split(id(), line.number("shard", 0), line.text("key"));
            case "merge" -> new StreamCommand.Merge(id(), line.number("lower", 0), line.number("upper", 0));
            case "spread" -> new StreamCommand.Spread(id(), line.number("dedicated", 0));
            case "scale" -> new StreamCommand.Scale(id(), line.number("shards", 0));
            case "register" -> new StreamCommand.Register(id(), consumer, line.tags());
            case "deregister" -> new StreamCommand.Deregister(id(), consumer);
            case "shard-claim" -> new StreamCommand.Claim(id(), 0, consumer, line.number("id", 0));
            case "stage" ->
                new StreamCommand.Stage(
                        id(),
                        line.number("upload", 0),
                        line.number("position", 0),
                        ScriptLine.bytes(line.text("piece")));
            case "shards-open" ->
                new StreamCommand.Open(
                        id(),
                        "t",
                        line.number("revision", 0),
                        line.millis("retention").orElseThrow(),
                        indexes(line, "shards", List.of(0, 1)),
                        indexes(line, "closed", List.of()),
                        line.number("layout", 0));
            case "put" -> put(line);
            default -> null;
        };
    }

    private static List<Integer> indexes(ScriptLine line, String name, List<Integer> otherwise) {
        return line.has(name) ? line.list(name).stream().map(Integer::valueOf).toList() : otherwise;
    }

    Optional<Query> query(ScriptLine line) {
        return Optional.ofNullable(
                switch (line.verb()) {
                    case "topic-describe" -> new TopicQuery.Describe(id());
                    case "undelivered" -> new TopicQuery.Undelivered(id(), 0);
                    case "archived" -> new TopicQuery.Archived(id(), 0);
                    case "subscription" -> new TopicQuery.GetSubscription(id(), line.number("id", 0));
                    case "due-deliveries" -> new TopicQuery.DueDeliveries(id(), line.number("id", 0), List.of(), 100);
                    case "attempts" -> new TopicQuery.ListAttempts(id(), line.number("id", 0), 0);
                    case "routes" -> new TopicQuery.Routes(id());
                    case "former-versions" -> new TopicQuery.FormerVersions(id(), 0, 0, 100);
                    case "stream-describe" -> new StreamQuery.Describe(id(), true);
                    case "consumers" -> new StreamQuery.Consumers(id());
                    case "lag" -> new StreamQuery.Lag(id(), 0, line.number("from", 0));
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
                                ScriptLine.bytes(body),
                                body.length(),
                                group,
                                body,
                                line.has("by-content"),
                                Actions.key(line, line.find("key").orElse(""), body)
                                        .map(key -> new Publication.Key(key.key(), key.windowMillis(), key.content()))))
                        .toList());
    }

    private Command attempted(ScriptLine line) {
        int number = line.number("number", 0);
        DeliveryAttempt attempt = new DeliveryAttempt(
                "d" + number, line.number("attempt", 1), 0, 0, AttemptOutcome.valueOf(line.text("outcome")), 0, "");
        return new TopicCommand.ReportAttempts(
                id(),
                List.of(new AttemptReport(
                        line.number("id", 0), number, time(line, "due"), time(line, "retry"), attempt)));
    }

    private static long time(ScriptLine line, String name) {
        return Stage.BEGIN_MILLIS + line.millis(name).orElse(0L);
    }

    private TabletCommand.Deliver deliver(ScriptLine line) {
        String group = line.find("group").orElse("");
        String padding = ".".repeat(line.number("padding", 0));
        List<DeliveryItem> items = line.list("numbers").stream()
                .map(number ->
                        new DeliveryItem(Long.parseLong(number), ScriptLine.bytes("m" + number + padding), group))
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
                                Integer.parseInt(parts[0]),
                                line.number("count", parts[1].length()),
                                ScriptLine.bytes(parts[1])))
                        .toList(),
                line.number("layout", 0),
                RateLimit.valueOf(line.find("limit").orElse("NONE")),
                line.number("upload", 0));
    }

    private ResourceId id() {
        return ids.apply("t");
    }
}
