package io.sluice.node.raft.propose;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;

/**
 * Submits requests of this process to its own RaftServer. Calls the division directly where possible: the server would
 * pass every request to another thread and wait for it.
 */
public final class LogSubmit {
    private static final RaftClientRequest.Type BARRIER = RaftClientRequest.readRequestType(false, false, true);
    private static final Message NOTHING = Message.valueOf("DUMMY");

    private static final long STEP_DOWN_MILLIS = 1_000;

    private final ClientId clientId;
    private final AtomicLong callIds;

    /**
     * Creates the submitter. {@code callIds} must never repeat under this client id, or Ratis would return old replies.
     */
    public LogSubmit(ClientId clientId, AtomicLong callIds) {
        this.clientId = clientId;
        this.callIds = callIds;
    }

    /** Appends an entry on the caller's thread. */
    public CompletableFuture<RaftClientReply> append(RaftServer server, RaftGroupId group, Message message)
            throws IOException {
        return submit(server, group, message, RaftClientRequest.writeRequestType());
    }

    /**
     * Completes when this leader has applied everything committed before the call and has confirmed that it still
     * leads.
     */
    public CompletableFuture<RaftClientReply> barrier(RaftServer server, RaftGroupId group) throws IOException {
        return submit(server, group, NOTHING, BARRIER);
    }

    /**
     * Asks a leader to become a follower, which needs no write. If that fails, the caller finds it leading and asks
     * again.
     */
    public void stepDown(RaftServer.Division division) throws IOException {
        var unused = division.getRaftServer()
                .transferLeadershipAsync(new TransferLeadershipRequest(
                        clientId,
                        division.getId(),
                        division.getMemberId().getGroupId(),
                        nextCallId(),
                        null,
                        STEP_DOWN_MILLIS));
    }

    public ClientId clientId() {
        return clientId;
    }

    public long nextCallId() {
        return callIds.incrementAndGet();
    }

    private CompletableFuture<RaftClientReply> submit(
            RaftServer server, RaftGroupId group, Message message, RaftClientRequest.Type type) throws IOException {
        RaftClientRequest request = RaftClientRequest.newBuilder()
                .setClientId(clientId)
                .setServerId(server.getId())
                .setGroupId(group)
                .setCallId(nextCallId())
                .setMessage(message)
                .setType(type)
                .build();
        RaftServer.Division division = server.getDivision(group);
        return division instanceof RaftClientAsynchronousProtocol direct
                ? direct.submitClientRequestAsync(request)
                : server.submitClientRequestAsync(request);
    }
}
