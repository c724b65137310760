package io.sluice.node.state.topic;

import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.topic.AccountEntry;
import io.sluice.node.model.topic.DeliveryAttempt;
import io.sluice.node.model.topic.DeliveryProgress;
import io.sluice.node.model.topic.OutboundDelivery;
import io.sluice.node.model.topic.Replay;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.state.EmptyRow;
import io.sluice.node.state.Keys;
import io.sluice.node.state.ProtobufRowCodec;
import io.sluice.node.state.RowCodec;
import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import io.sluice.node.state.journal.JournalTables;
import java.util.List;

/** The tables of topics. */
public final class TopicTables {
    private static final TopicRowsCodec CODEC = new GeneratedTopicRowsCodec();

    /** By topic. */
    public static final Table<Keys.OfResource, TopicRow> TOPICS = new Table<>(
            TableId.TOPICS,
            Keys.OF_RESOURCE,
            ProtobufRowCodec.of(
                    CODEC.topic(),
                    row -> 256
                            + ProtobufRowCodec.weight(row.tags())
                            + ProtobufRowCodec.weight(row.settings().attributes())));

    /** By topic. */
    public static final Table<Keys.OfResource, TopicStateRow> STATES =
            new Table<>(TableId.TOPIC_STATES, Keys.OF_RESOURCE, ProtobufRowCodec.of(CODEC.topicState()));

    /** Current versions by topic and id. */
    public static final Table<Keys.InResource, SubscriptionVersion> SUBSCRIPTIONS = new Table<>(
            TableId.SUBSCRIPTIONS,
            Keys.IN_RESOURCE,
            ProtobufRowCodec.of(CODEC.subscriptionVersion(), row -> 512 + ProtobufRowCodec.weight(row.attributes())));

    /** Replaced versions that undelivered messages need, by topic, end of their range and id. */
    public static final Table<Keys.InLine, SubscriptionVersion> FORMER_SUBSCRIPTIONS = new Table<>(
            TableId.FORMER_SUBSCRIPTIONS,
            Keys.IN_LINE,
            ProtobufRowCodec.of(CODEC.subscriptionVersion(), row -> 512 + ProtobufRowCodec.weight(row.attributes())));

    /** Subscription ids by topic, protocol and endpoint. */
    public static final Table<Keys.TextIn, TopicIndexRow> ENDPOINTS =
            new Table<>(TableId.SUBSCRIBED_ENDPOINTS, Keys.TEXT_IN, ProtobufRowCodec.of(CODEC.topicIndex()));

    /** Message numbers by topic and deduplication key. */
    public static final Table<Keys.TextIn, TopicIndexRow> DEDUPLICATION =
            new Table<>(TableId.TOPIC_DEDUPLICATION, Keys.TEXT_IN, ProtobufRowCodec.of(CODEC.topicIndex()));

    /** Deduplication keys by topic and message number. */
    public static final Table<Keys.InResource, DeduplicationRow> DEDUPLICATION_LOG = new Table<>(
            TableId.TOPIC_DEDUPLICATION_LOG,
            Keys.IN_RESOURCE,
            ProtobufRowCodec.of(CODEC.deduplication(), row -> 64 + row.key().length()));

    /** Unconfirmed subscriptions by the time at which they expire. */
    public static final Table<Keys.Due, EmptyRow> UNCONFIRMED =
            new Table<>(TableId.UNCONFIRMED_SUBSCRIPTIONS, Keys.DUE, EmptyRow.CODEC);

    /** By subscription. */
    public static final Table<Keys.InResource, Replay> REPLAYS =
            new Table<>(TableId.REPLAYS, Keys.IN_RESOURCE, ProtobufRowCodec.of(CODEC.replay()));

    /** By subscription. */
    public static final Table<Keys.InResource, BacklogRow> BACKLOGS =
            new Table<>(TableId.BACKLOGS, Keys.IN_RESOURCE, ProtobufRowCodec.of(CODEC.backlog()));

    /** The payloads of waiting and failed deliveries, by subscription and delivery. */
    public static final Table<Keys.InLine, JournalBatch> OUTBOUND_MESSAGES =
            new Table<>(TableId.OUTBOUND_MESSAGES, Keys.IN_LINE, JournalTables.BATCHES.rows());

    /** Payloads that the deliveries to several endpoints begin with, by variant and message number. */
    public static final Table<Keys.InLine, JournalBatch> SHARED_PAYLOADS =
            new Table<>(TableId.SHARED_PAYLOADS, Keys.IN_LINE, JournalTables.BATCHES.rows());

    /** How many deliveries refer to a shared payload, under its key. */
    public static final Table<Keys.InLine, Long> PAYLOAD_USES =
            new Table<>(TableId.PAYLOAD_USES, Keys.IN_LINE, RowCodec.NUMBER);

    /** Which shared payload a delivery has, by subscription and delivery. */
    public static final Table<Keys.InLine, Long> PAYLOAD_REFERENCES =
            new Table<>(TableId.PAYLOAD_REFERENCES, Keys.IN_LINE, RowCodec.NUMBER);

    /** Work for sweeps, by time and subscription: the last dropped delivery, or 0 if failed deliveries expire. */
    public static final Table<Keys.Due, Long> CLEANUPS =
            new Table<>(TableId.BACKLOG_CLEANUPS, Keys.DUE, RowCodec.NUMBER);

    /** By subscription, due time and delivery. */
    public static final Table<Keys.DueInLine, OutboundDelivery> WAITING =
            new Table<>(TableId.WAITING_DELIVERIES, Keys.DUE_IN_LINE, ProtobufRowCodec.of(CODEC.outboundDelivery()));

    /** By subscription and delivery. */
    public static final Table<Keys.InLine, OutboundDelivery> FAILED =
            new Table<>(TableId.FAILED_DELIVERIES, Keys.IN_LINE, ProtobufRowCodec.of(CODEC.outboundDelivery()));

    /** The newest attempts, by subscription and position. */
    public static final Table<Keys.InLine, DeliveryAttempt> ATTEMPTS = new Table<>(
            TableId.DELIVERY_ATTEMPTS,
            Keys.IN_LINE,
            ProtobufRowCodec.of(
                    CODEC.deliveryAttempt(), row -> 160 + row.answer().length()));

    /** The entries of an account's hidden topic. */
    public static final Table<Keys.TextIn, AccountEntry> ENTRIES = new Table<>(
            TableId.ACCOUNT_ENTRIES,
            Keys.TEXT_IN,
            ProtobufRowCodec.of(CODEC.accountEntry(), row -> 256 + ProtobufRowCodec.weight(row.attributes())));

    /** By topic; absent if no subscriber has been behind. */
    public static final Table<Keys.OfResource, DeliveryProgress> PROGRESS = new Table<>(
            TableId.DELIVERY_PROGRESS,
            Keys.OF_RESOURCE,
            ProtobufRowCodec.of(
                    CODEC.deliveryProgress(), row -> 64 + 24 * row.behind().size()));

    public static final List<Table<?, ?>> ALL = List.of(
            TOPICS,
            STATES,
            SUBSCRIPTIONS,
            FORMER_SUBSCRIPTIONS,
            ENDPOINTS,
            DEDUPLICATION,
            DEDUPLICATION_LOG,
            UNCONFIRMED,
            REPLAYS,
            BACKLOGS,
            OUTBOUND_MESSAGES,
            SHARED_PAYLOADS,
            PAYLOAD_USES,
            PAYLOAD_REFERENCES,
            CLEANUPS,
            WAITING,
            FAILED,
            ATTEMPTS,
            ENTRIES,
            PROGRESS);

    private TopicTables() {}
}
