package io.sluice.node.raft.ratis;

import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.server.DivisionInfo;

/**
 * Reads a replica's role on any thread. Ratis 3.3.1 throws if a leader learns of a newer term during that read. The
 * replica's lock would prevent that, but it is held during writes to the disk, which a watchdog must not wait for.
 */
public final class RoleInfo {
    private RoleInfo() {}

    /** Reads again if the term has changed meanwhile. Any other failure is a real one, and is thrown. */
    public static RoleInfoProto read(DivisionInfo replica) {
        while (true) {
            long term = replica.getCurrentTerm();
            try {
                return replica.getRoleInfoProto();
            } catch (IllegalStateException e) {
                if (replica.getCurrentTerm() == term) {
                    throw e;
                }
            }
        }
    }
}
