package io.sluice.node.raft.api;

import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Why the cluster could not answer. The caller may retry; with the same request id a retry never takes effect twice. It
 * has no stack trace, because it is an expected answer and not a bug.
 */
public final class ProposeFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final Kind kind;
    private final transient @Nullable NodeId leader;

    private ProposeFailure(Kind kind, String detail, @Nullable NodeId leader) {
        super(detail, null, false, false);
        this.kind = kind;
        this.leader = leader;
    }

    /** The reason, which tells whether the command may have taken effect. */
    public enum Kind {
        /** This node does not lead the tablet; the command had no effect. */
        NOT_LEADER,
        /** Too many commands are waiting; the command had no effect. */
        OVERLOADED,
        /** The command adds data, and too many disks are nearly full; it had no effect. */
        DISK_FULL,
        /** The command may or may not have taken effect. */
        UNKNOWN,
        /** The deadline has passed; the command may or may not have taken effect. */
        TIMED_OUT,
        /** Not every node supports the command yet; it had no effect. */
        NOT_UNDERSTOOD,
        /** This node cannot reach the leader, but another node may; the command may or may not have taken effect. */
        CUT_OFF
    }

    public static ProposeFailure notLeader(String detail, Optional<NodeId> leader) {
        return new ProposeFailure(Kind.NOT_LEADER, detail, leader.orElse(null));
    }

    public static ProposeFailure overloaded(String detail) {
        return new ProposeFailure(Kind.OVERLOADED, detail, null);
    }

    public static ProposeFailure diskFull(String detail) {
        return new ProposeFailure(Kind.DISK_FULL, detail, null);
    }

    public static ProposeFailure unknown(String detail) {
        return new ProposeFailure(Kind.UNKNOWN, detail, null);
    }

    public static ProposeFailure timedOut(String detail) {
        return new ProposeFailure(Kind.TIMED_OUT, detail, null);
    }

    public static ProposeFailure notUnderstood(String detail) {
        return new ProposeFailure(Kind.NOT_UNDERSTOOD, detail, null);
    }

    /** Creates the failure of a command or query that needs a later format than its tablet has. */
    public static ProposeFailure laterFormat(TabletId tablet, int formatMin, int format) {
        return notUnderstood("not yet understood by every node: it needs format " + formatMin + ", and " + tablet
                + " has format " + format + "; upgrade all nodes, then run 'sluice cluster finalize'");
    }

    public static ProposeFailure cutOff(String detail) {
        return new ProposeFailure(Kind.CUT_OFF, detail, null);
    }

    public Kind kind() {
        return kind;
    }

    /** The leader of the tablet, if known. */
    public Optional<NodeId> leader() {
        return Optional.ofNullable(leader);
    }
}
