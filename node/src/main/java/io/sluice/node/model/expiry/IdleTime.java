package io.sluice.node.model.expiry;

/**
 * For how long the leaders of a queue have seen no consumer, as far as they have logged it.
 *
 * @param version rises with each change, so that a report from before a use has no effect
 * @param loggedMillis log time of the last change
 */
public record IdleTime(long millis, long version, long loggedMillis) {
    public static final IdleTime NONE = new IdleTime(0, 0, 0);
}
