package io.sluice.node.raft.ratis;

import java.lang.reflect.Field;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;

/**
 * Ratis's record of a running leadership transfer. The leader refuses all writes while it exists.
 *
 * <p>If a transfer fails at once, as when the follower has just died, Ratis 3.3.1 reports the failure but keeps the
 * record and sets no timeout ({@code TransferLeadership.start}). Only an election would remove it, and the leader's
 * heartbeats prevent one.
 */
public final class PendingTransfer {
    private static final Field TRANSFERS = field("RaftServerImpl", "transferLeadership");
    private static final Field PENDING = field("TransferLeadership", "pending");
    private static final Field REQUEST = field("TransferLeadership$PendingRequest", "request");

    private PendingTransfer() {}

    /** Removes the record of a request that has ended. The record of any other request stays. */
    public static void clear(RaftServer.Division leader, TransferLeadershipRequest ended) {
        AtomicReference<?> pending = (AtomicReference<?>) read(PENDING, read(TRANSFERS, leader));
        pending.updateAndGet(current -> current != null && ended.equals(read(REQUEST, current)) ? null : current);
    }

    private static Field field(String className, String name) {
        try {
            Field field =
                    Class.forName("org.apache.ratis.server.impl." + className).getDeclaredField(name);
            field.setAccessible(true);
            return field;
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("this version of Ratis keeps its leadership transfers differently", e);
        }
    }

    private static Object read(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new LinkageError("cannot read " + field, e);
        }
    }
}
