package io.sluice.node.model.stream;

import io.sluice.node.model.ResourceKind;

/**
 * The resource that a pipe works for. Its settings say where the records go.
 *
 * @param id what its ARN ends with
 * @param version of its settings, so that a change of them is a change of the pipe
 */
public record PipeOwner(ResourceKind kind, String id, long version) implements PipeTarget.OfStream {
    @Override
    public boolean leavesCluster() {
        return kind == ResourceKind.DELIVERY_STREAM || kind == ResourceKind.CHANNEL;
    }

    /** What precedes a resource's name in that of its pipe. No name that a user gives has a colon. */
    public static String prefix(ResourceKind kind) {
        return switch (kind) {
            case DELIVERY_STREAM -> "firehose:";
            case STREAM_QUEUE -> "queue:";
            case CHANNEL -> "channel:";
            default -> "";
        };
    }
}
