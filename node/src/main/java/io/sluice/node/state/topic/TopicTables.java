package io.sluice.node.state.topic;

import io.sluice.node.command.SubscriptionVersion;
import io.sluice.node.state.Keys;
import io.sluice.node.state.Table;
import io.sluice.node.state.TableId;
import java.util.List;

/** The tables of topics. */
public final class TopicTables {
    /** By topic. */
    public static final Table<Keys.OfResource, TopicRow> TOPICS =
            new Table<>(TableId.TOPICS, Keys.OF_RESOURCE, TopicRowsCodec.TOPIC);

    /** By topic. */
    public static final Table<Keys.OfResource, TopicStateRow> STATES =
            new Table<>(TableId.TOPIC_STATES, Keys.OF_RESOURCE, TopicRowsCodec.TOPIC_STATE);

    /** Current versions by topic and id. */
    public static final Table<Keys.InResource, SubscriptionVersion> SUBSCRIPTIONS =
            new Table<>(TableId.SUBSCRIPTIONS, Keys.IN_RESOURCE, TopicRowsCodec.SUBSCRIPTION_VERSION);

    /** Replaced versions that undelivered messages need, by topic, end of their range and id. */
    public static final Table<Keys.InLine, SubscriptionVersion> FORMER_SUBSCRIPTIONS =
            new Table<>(TableId.FORMER_SUBSCRIPTIONS, Keys.IN_LINE, TopicRowsCodec.SUBSCRIPTION_VERSION);

    /** Subscription ids by topic, protocol and endpoint. */
    public static final Table<Keys.TextIn, TopicIndexRow> ENDPOINTS =
            new Table<>(TableId.SUBSCRIBED_ENDPOINTS, Keys.TEXT_IN, TopicRowsCodec.TOPIC_INDEX);

    /** Message numbers by topic and deduplication key. */
    public static final Table<Keys.TextIn, TopicIndexRow> DEDUPLICATION =
            new Table<>(TableId.TOPIC_DEDUPLICATION, Keys.TEXT_IN, TopicRowsCodec.TOPIC_INDEX);

    /** Deduplication keys by topic and message number. */
    public static final Table<Keys.InResource, DeduplicationRow> DEDUPLICATION_LOG =
            new Table<>(TableId.TOPIC_DEDUPLICATION_LOG, Keys.IN_RESOURCE, TopicRowsCodec.DEDUPLICATION);

    public static final List<Table<?, ?>> ALL =
            List.of(TOPICS, STATES, SUBSCRIPTIONS, FORMER_SUBSCRIPTIONS, ENDPOINTS, DEDUPLICATION, DEDUPLICATION_LOG);

    private TopicTables() {}
}
