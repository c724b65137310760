package io.sluice.node.raft.api;

import io.sluice.node.command.Command;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.Format;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** The tablets whose replicas this node holds. Futures fail only with {@link ProposeFailure}. */
public interface Tablets {
    /** The tablets held here, ordered by number. */
    List<TabletId> held();

    /** Whether this node's disk is too full for it to lead; it then gives up its leaderships. */
    boolean diskLow();

    /** Replicas on this node that have applied nothing for a while although entries are waiting. */
    default List<TabletId> stalled() {
        return List.of();
    }

    /** State of this node's replica; empty if it holds none. */
    Optional<Replica> replica(TabletId tablet);

    /** Whether this node leads the tablet and is ready to serve. Cheap enough for every call. */
    boolean leads(TabletId tablet);

    /** False if this node has no replica, or one that is still being filled or is closed. */
    default boolean follows(TabletId tablet) {
        return true;
    }

    /**
     * The tablet's format as known to this node's replica, see {@link Format}; {@link Format#FIRST} if it holds none.
     * Never later than the format in force, so every node understands what is written in it.
     */
    int format(TabletId tablet);

    /** The last entry in the rows of this node's replica; empty if unknown. Cheap enough for every call. */
    default OptionalLong appliedIndex(TabletId tablet) {
        return OptionalLong.empty();
    }

    /** The leader of the tablet, as far as this node knows. */
    Optional<NodeId> leaderOf(TabletId tablet);

    /**
     * Proposes a command to a tablet that this node leads. Commands that wait at the same time share a log entry. The
     * future completes when this replica has applied the entry, which is then on the disks of a majority. It completes
     * on a callback thread, where only short work is allowed. The reply contains the message bodies.
     *
     * @param encodedItem the command with its request id as an encoded ItemRecord
     */
    CompletableFuture<Reply> propose(TabletId tablet, RequestId requestId, Command command, byte[] encodedItem);

    /** Answers a query on a tablet that this node leads. Reads are linearizable, at the cost of a round trip. */
    CompletableFuture<Reply> query(TabletId tablet, Query query);

    /** Answers a query from this node's replica, which may be behind; empty if it holds none. */
    Optional<Reply> queryStale(TabletId tablet, Query query);

    /** The same, but also empty if the reply is of another type, such as a rejection. */
    default <R extends Reply> Optional<R> queryStale(TabletId tablet, Query query, Class<R> type) {
        return queryStale(tablet, query).filter(type::isInstance).map(type::cast);
    }

    /**
     * Current log time of the tablet, epoch milliseconds: the stamp that an entry proposed by this node would get now.
     * Compare due times with this and not with a clock. 0 if this node holds no replica, so that nothing is due.
     */
    long logMillis(TabletId tablet);

    /** The effects that describe the current rows of a tablet, from this node's replica; empty if it holds none. */
    List<Effect> hints(TabletId tablet);

    /**
     * Whether this node's replica still stores the reply to a request, so that proposing it again returns that reply.
     */
    boolean answered(TabletId tablet, RequestId requestId);

    /**
     * Creates an empty replica; succeeds if it already exists. {@code members} are its voters; without any, the replica
     * waits for a leader to fill it.
     */
    CompletableFuture<Void> create(TabletId tablet, List<NodeId> members);

    /** Transfers the leadership of a tablet that this node leads to another node. */
    CompletableFuture<Void> transfer(TabletId tablet, NodeId to);

    /**
     * A replica on this node.
     *
     * @param role {@code LEADER}, {@code FOLLOWER}, {@code CANDIDATE} or {@link #STARTING}, which lasts until the
     *     replica knows that it votes
     * @param format the format in force in its log and rows
     * @param voters empty unless the replica leads and no change of voters is running
     */
    record Replica(
            TabletId tablet,
            String role,
            boolean ready,
            long term,
            Optional<NodeId> leader,
            long commitIndex,
            long appliedIndex,
            long snapshotIndex,
            int format,
            List<PeerId> voters) {
        public static final String STARTING = "STARTING";
    }
}
