package io.sluice.node.golden;

import io.sluice.node.command.StreamReply;
import io.sluice.node.command.TopicReply;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.stream.RegisteredConsumer;
import io.sluice.node.model.stream.StreamDefinition;
import io.sluice.node.model.topic.SubscriptionVersion;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;

/** Replies of topics and streams as scripts show them. */
record JournalResults(LongFunction<String> time) {
    public String described(TopicReply.Described reply) {
        return reply.subscriptions() + " subscribed, " + reply.undelivered() + " undelivered";
    }

    public String described(StreamReply.Described reply) {
        StreamDefinition stream = reply.definition();
        return "revision " + stream.revision().number() + (stream.revision().confirmed() ? "" : " unconfirmed") + ", "
                + stream.retentionHours() + " hours"
                + lines(
                        reply.shards(),
                        shard -> shard.tablet() + " " + shard.firstHashKey() + " to " + shard.lastHashKey()
                                + (shard.parents().isEmpty() ? "" : ", " + shard.index() + " from " + shard.parents())
                                + (shard.isOpenIn(stream.revision().layout()) ? "" : ", not open"));
    }

    public String subscribed(TopicReply.Subscribed reply) {
        return "subscription " + reply.subscription().id();
    }

    public String subscriptions(TopicReply.Subscriptions reply) {
        return "subscriptions" + lines(reply.subscriptions(), JournalResults::version);
    }

    public String queueSubscriptions(TopicReply.QueueSubscriptions reply) {
        return "subscriptions "
                + reply.found().stream()
                        .map(TopicReply.QueueSubscription::subscription)
                        .toList();
    }

    public String published(TopicReply.Published reply) {
        return "published " + reply.numbers() + (reply.replayed().isEmpty() ? "" : ", again at " + reply.replayed());
    }

    public String undelivered(TopicReply.Undelivered reply) {
        return "revision " + reply.revision() + lines(reply.messages(), this::batch)
                + lines(
                        reply.replays(),
                        replay -> "replay " + replay.id() + " from " + replay.next()
                                + (replay.end() == Long.MAX_VALUE ? "" : " until " + replay.end()));
    }

    public String routes(TopicReply.Routes reply) {
        return "revision " + reply.revision() + lines(reply.subscriptions(), JournalResults::version);
    }

    public String statistics(TopicReply.Statistics reply) {
        return reply.toString();
    }

    public String statistics(StreamReply.Statistics reply) {
        return reply.toString();
    }

    public String appended(StreamReply.Appended reply) {
        return "appended at " + reply.numbers();
    }

    public String position(StreamReply.Position reply) {
        return "record " + reply.number();
    }

    public String batches(StreamReply.Batches reply) {
        return "next is " + reply.next() + (reply.closed() ? ", closed" : "") + lines(reply.batches(), this::batch);
    }

    public String subscriptionStatus(TopicReply.SubscriptionStatus reply) {
        return (reply.subscription().from() == Long.MAX_VALUE
                        ? "not live"
                        : "live from " + reply.subscription().from()) + (reply.replaying() ? ", replaying, " : ", ")
                + reply.waiting() + " waiting, " + reply.failed() + " failed";
    }

    public String dueDeliveries(TopicReply.DueDeliveries reply) {
        return "next at " + time.apply(reply.nextMillis())
                + lines(
                        reply.deliveries(),
                        one -> one.number() + " " + one.kind() + " after " + one.attempts() + " attempts");
    }

    public String attempts(TopicReply.Attempts reply) {
        return "attempts"
                + lines(reply.attempts(), one -> one.messageId() + " #" + one.attempt() + " " + one.outcome());
    }

    public String redelivered(TopicReply.Redelivered reply) {
        return reply.count() + " wait again";
    }

    public String entries(TopicReply.Entries reply) {
        return reply.toString();
    }

    public String consumers(StreamReply.Consumers reply) {
        return "consumers "
                + reply.consumers().stream().map(RegisteredConsumer::name).toList();
    }

    public String inventory(StreamReply.Inventory reply) {
        return reply.toString();
    }

    public String inspected(StreamReply.Inspected reply) {
        return "subscriptions " + reply.subscriptions();
    }

    public String delivered(StreamReply.Delivered reply) {
        return reply.toString();
    }

    public String resharding(StreamReply.Resharding reply) {
        return "resharding " + reply.shardsBefore();
    }

    public String configured(StreamReply.Configured reply) {
        return "before: " + reply.before();
    }

    private String batch(JournalBatch batch) {
        return batch.first() + " '" + ScriptLine.text(batch.records()) + "' at " + time.apply(batch.millis());
    }

    private static String version(SubscriptionVersion version) {
        return version.id() + " to " + version.subscriber().endpoint() + " " + version.attributes()
                + (version.from() == Long.MAX_VALUE ? " not live" : " from " + version.from())
                + (version.until() == Long.MAX_VALUE ? "" : " until " + version.until());
    }

    private static <T> String lines(List<T> items, Function<T, String> show) {
        return items.stream().map(item -> "\n  " + show.apply(item)).collect(Collectors.joining());
    }

    public String lag(StreamReply.Lag reply) {
        return "%d records from %d, %s old"
                .formatted(reply.records(), reply.first(), ScriptLine.seconds(reply.ageMillis()));
    }
}
