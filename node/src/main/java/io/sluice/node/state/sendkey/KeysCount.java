package io.sluice.node.state.sendkey;

/**
 * Counters of the idempotency keys that a queue or a topic remembers.
 *
 * @param next number of the next row in {@link SendKeyTables#DUE}
 * @param count number of keys, including expired ones that are not yet deleted
 * @param floorMillis lower bound of the times at which keys expire; {@link Long#MAX_VALUE} if there are none
 */
public record KeysCount(long next, long count, long floorMillis) {
    public static final KeysCount NONE = new KeysCount(1, 0, Long.MAX_VALUE);
}
