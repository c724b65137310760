package io.sluice.node.model.stream;

import io.sluice.node.model.ResourceId;

/**
 * Copies records of a stream to a queue of the same account. Its progress is a consumer group whose members are the
 * nodes.
 *
 * @param filterPolicy empty for all records
 */
public record Pipe(
        ResourceId stream, String account, String streamName, String name, String queueName, String filterPolicy) {

    /** No group of users has such a name. */
    public static final String GROUP_PREFIX = "pipe:";

    public String group() {
        return GROUP_PREFIX + name;
    }

    /**
     * A delivery cursor that a queue keeps for one shard of a pipe.
     *
     * @param aggregated whether it counts the user records within aggregated records, and not whole records
     */
    public record Cursor(long group, int shard, boolean aggregated) {
        /** Room for the user records of one record. */
        private static final int SUB_SEQUENCE_BITS = 18;

        private static final long AGGREGATED = 1L << 31;

        public Cursor(long group, int shard) {
            this(group, shard, false);
        }

        public static Cursor of(long number) {
            return new Cursor(number >>> Integer.SIZE, (int) (number & (AGGREGATED - 1)), (number & AGGREGATED) != 0);
        }

        public long number() {
            return group << Integer.SIZE | (aggregated ? AGGREGATED : 0) | shard;
        }

        /** The number of the first item that is made of a record. */
        public long firstItemOf(long record) {
            return aggregated ? record << SUB_SEQUENCE_BITS : record;
        }
    }
}
