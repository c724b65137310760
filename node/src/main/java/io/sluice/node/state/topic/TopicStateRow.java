package io.sluice.node.state.topic;

/**
 * Counters of a topic.
 *
 * @param revision rises with each change of attributes or subscriptions
 * @param subscriptions number of current subscriptions
 * @param filters how many of them have a filter policy
 * @param deduplicationFloor number of the oldest message whose deduplication id is stored
 * @param deleted whether the topic only remains to deliver its last messages
 */
public record TopicStateRow(long revision, int subscriptions, int filters, long deduplicationFloor, boolean deleted) {
    public static final TopicStateRow NEW = new TopicStateRow(1, 0, 0, 1, false);

    /** The next revision, with these changes to the counts. */
    public TopicStateRow revised(int moreSubscriptions, int moreFilters) {
        return new TopicStateRow(
                revision + 1, subscriptions + moreSubscriptions, filters + moreFilters, deduplicationFloor, deleted);
    }

    public TopicStateRow withDeduplicationFloor(long floor) {
        return new TopicStateRow(revision, subscriptions, filters, floor, deleted);
    }

    public TopicStateRow asDeleted() {
        return new TopicStateRow(revision, subscriptions, filters, deduplicationFloor, true);
    }
}
