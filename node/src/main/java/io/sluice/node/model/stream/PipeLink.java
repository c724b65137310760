package io.sluice.node.model.stream;

/**
 * The other end of a pipe between a queue of this cluster and a remote one.
 *
 * @param remote the operator's name for the server that has the queue
 * @param pulls whether the remote queue is the source
 * @param keyWindowSeconds for how long a pulled message's id is remembered; 0 for the default
 */
public record PipeLink(String remote, String queue, boolean pulls, int keyWindowSeconds) implements PipeTarget.OfQueue {
    @Override
    public boolean leavesCluster() {
        return true;
    }

    @Override
    public boolean hasKindOf(PipeTarget other) {
        return other instanceof PipeLink link && link.pulls == pulls;
    }

    /** As users write it. */
    public String address() {
        return remote + ":" + queue;
    }
}
