package io.sluice.node.state.topic;

import io.sluice.codegen.Proto;
import io.sluice.node.state.sendkey.KeysCount;

/**
 * The counters of a topic.
 *
 * @param revision grows with each change of attributes or subscriptions
 * @param subscriptions including the unconfirmed ones
 * @param unconfirmed subscriptions that wait for their confirmation
 * @param filters subscriptions with a filter policy
 * @param deduplicationFloor number of the oldest message whose deduplication id is kept
 * @param outbound deliveries that wait for outside endpoints
 * @param archiveMillis log time at which the archive was switched on
 * @param deleted whether it only delivers what it has acknowledged
 */
public record TopicStateRow(
        long revision,
        int subscriptions,
        int unconfirmed,
        int filters,
        long deduplicationFloor,
        long outbound,
        long archiveMillis,
        boolean deleted,
        @Proto(absent = "NONE") KeysCount keys) {

    public static final TopicStateRow NEW = new TopicStateRow(1, 0, 0, 0, 1, 0, 0, false, KeysCount.NONE);

    public TopicStateRow revised(int moreSubscriptions, int moreUnconfirmed, int moreFilters) {
        return new TopicStateRow(
                revision + 1,
                subscriptions + moreSubscriptions,
                unconfirmed + moreUnconfirmed,
                filters + moreFilters,
                deduplicationFloor,
                outbound,
                archiveMillis,
                deleted,
                keys);
    }

    public TopicStateRow withDeduplicationFloor(long changed) {
        return new TopicStateRow(
                revision, subscriptions, unconfirmed, filters, changed, outbound, archiveMillis, deleted, keys);
    }

    public TopicStateRow withOutbound(long changed) {
        return new TopicStateRow(
                revision,
                subscriptions,
                unconfirmed,
                filters,
                deduplicationFloor,
                changed,
                archiveMillis,
                deleted,
                keys);
    }

    public TopicStateRow withArchiveMillis(long changed) {
        return new TopicStateRow(
                revision, subscriptions, unconfirmed, filters, deduplicationFloor, outbound, changed, deleted, keys);
    }

    public TopicStateRow withDeleted(boolean changed) {
        return new TopicStateRow(
                revision,
                subscriptions,
                unconfirmed,
                filters,
                deduplicationFloor,
                outbound,
                archiveMillis,
                changed,
                keys);
    }

    public TopicStateRow withRevision(long changed) {
        return new TopicStateRow(
                changed,
                subscriptions,
                unconfirmed,
                filters,
                deduplicationFloor,
                outbound,
                archiveMillis,
                deleted,
                keys);
    }

    public TopicStateRow withKeys(KeysCount changed) {
        return new TopicStateRow(
                revision,
                subscriptions,
                unconfirmed,
                filters,
                deduplicationFloor,
                outbound,
                archiveMillis,
                deleted,
                changed);
    }
}
