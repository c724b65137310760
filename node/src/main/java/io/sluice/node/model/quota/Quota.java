package io.sluice.node.model.quota;

import java.util.OptionalLong;

/**
 * The limits of an account. An absent one is that of the default quota, and 0 is no limit.
 *
 * @param resources queues, topics and streams
 * @param longPolls those that wait on one node
 * @param queueBytes the limit that a new queue gets
 * @param queueMessages likewise
 */
public record Quota(
        OptionalLong bytes,
        OptionalLong resources,
        OptionalLong longPolls,
        OptionalLong queueBytes,
        OptionalLong queueMessages) {
    public static final Quota UNSET = new Quota(
            OptionalLong.empty(),
            OptionalLong.empty(),
            OptionalLong.empty(),
            OptionalLong.empty(),
            OptionalLong.empty());

    /** The limits that hold. The result has no 0: what is absent there is not limited. */
    public Quota orElse(Quota defaults) {
        return new Quota(
                limit(bytes, defaults.bytes),
                limit(resources, defaults.resources),
                limit(longPolls, defaults.longPolls),
                limit(queueBytes, defaults.queueBytes),
                limit(queueMessages, defaults.queueMessages));
    }

    public QueueLimits queueLimits() {
        return new QueueLimits(queueMessages.orElse(0), queueBytes.orElse(0));
    }

    private static OptionalLong limit(OptionalLong own, OptionalLong byDefault) {
        long limit = own.orElse(byDefault.orElse(0));
        return limit == 0 ? OptionalLong.empty() : OptionalLong.of(limit);
    }
}
