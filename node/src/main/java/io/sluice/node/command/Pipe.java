package io.sluice.node.command;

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

    /** The delivery cursor that a queue keeps for one shard of a pipe. */
    public record Cursor(long group, int shard) {
        public static Cursor of(long number) {
            return new Cursor(number >>> Integer.SIZE, (int) number);
        }

        public long number() {
            return group << Integer.SIZE | shard;
        }
    }
}
