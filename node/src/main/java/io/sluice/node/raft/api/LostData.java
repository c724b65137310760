package io.sluice.node.raft.api;

/** Advice to operators about a node whose disk lacks data that it once held. */
public final class LostData {
    /**
     * What to do. The node must not start empty, because it could then vote for a leader that lacks acknowledged
     * messages.
     */
    public static final String REMEDY = "if its disk is not mounted, mount it and start the node again; otherwise stop"
            + " the node, empty its data directory, start it, and run 'sluice node replace'";

    private LostData() {}
}
