package io.sluice.node.model.quota;

import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import java.util.OptionalLong;

/**
 * The limits of an account. An absent one is that of the default quota. In the first five 0 is no limit. An account
 * can do without the others, so there 0 allows nothing, and {@link Limits#QUOTA_MAX} is no limit.
 *
 * @param resources queues, topics and streams
 * @param longPolls those that wait on one node
 * @param queueBytes the limit that a new queue gets
 * @param queueMessages likewise
 * @param shards open ones
 */
public record Quota(
        OptionalLong bytes,
        OptionalLong resources,
        OptionalLong longPolls,
        OptionalLong queueBytes,
        OptionalLong queueMessages,
        OptionalLong pipes,
        OptionalLong shards,
        OptionalLong dedicatedTablets) {
    public static final Quota UNSET = new Quota(
            OptionalLong.empty(),
            OptionalLong.empty(),
            OptionalLong.empty(),
            OptionalLong.empty(),
            OptionalLong.empty());

    /**
     * The pipes of an account whose resources are limited, unless a quota names another number. No account of an
     * earlier format has more, so none is refused what it could do before.
     */
    private static final long IMPLIED_PIPES = Limits.FORMER_PIPES_MAX;

    /** Without values for pipes, shards and dedicated tablets. */
    public Quota(
            OptionalLong bytes,
            OptionalLong resources,
            OptionalLong longPolls,
            OptionalLong queueBytes,
            OptionalLong queueMessages) {
        this(
                bytes,
                resources,
                longPolls,
                queueBytes,
                queueMessages,
                OptionalLong.empty(),
                OptionalLong.empty(),
                OptionalLong.empty());
    }

    /** The limits that hold. What is absent there is not limited, and no value stands for that. */
    public Quota orElse(Quota defaults) {
        OptionalLong resourcesMax = limit(resources, defaults.resources);
        return new Quota(
                limit(bytes, defaults.bytes),
                resourcesMax,
                limit(longPolls, defaults.longPolls),
                limit(queueBytes, defaults.queueBytes),
                limit(queueMessages, defaults.queueMessages),
                count(pipes.orElse(defaults.pipes.orElse(resourcesMax.isPresent() ? IMPLIED_PIPES : Limits.QUOTA_MAX))),
                count(shards.orElse(defaults.shards.orElse(Limits.QUOTA_MAX))),
                count(dedicatedTablets.orElse(defaults.dedicatedTablets.orElse(Limits.QUOTA_MAX))));
    }

    /** This default quota, with the dedicated tablets of the nodes' configuration if it has no value for them. */
    public Quota orDedicatedTablets(int configured) {
        return dedicatedTablets.isPresent() || configured >= Limits.TABLETS_MAX - 1
                ? this
                : new Quota(
                        bytes,
                        resources,
                        longPolls,
                        queueBytes,
                        queueMessages,
                        pipes,
                        shards,
                        OptionalLong.of(configured));
    }

    public int formatMin() {
        return pipes.isPresent() || shards.isPresent() || dedicatedTablets.isPresent()
                ? Format.PIPE_AND_SHARD_QUOTAS
                : Format.LOWEST_SERVED;
    }

    public QueueLimits queueLimits() {
        return new QueueLimits(queueMessages.orElse(0), queueBytes.orElse(0));
    }

    private static OptionalLong limit(OptionalLong own, OptionalLong byDefault) {
        long limit = own.orElse(byDefault.orElse(0));
        return limit == 0 ? OptionalLong.empty() : OptionalLong.of(limit);
    }

    private static OptionalLong count(long limit) {
        return limit == Limits.QUOTA_MAX ? OptionalLong.empty() : OptionalLong.of(limit);
    }
}
