package io.sluice.node.cluster.peer;

import io.grpc.StatusRuntimeException;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.codec.QueryCodec;
import io.sluice.node.command.codec.ReplyCodec;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.peer.v1.QueryReplicaRequest;
import java.util.Optional;

/** Reads the replicas of other nodes as they are, whether they lead or not. */
public record PeerReplicas(PeerChannels channels) {
    private static final long CALL_MILLIS = 5_000;

    /** Blocks. Empty if the node does not answer. */
    public Optional<Reply> query(NodeId node, TabletId tablet, Query query) {
        try {
            return Optional.of(ReplyCodec.decode(channels.to(node)
                    .blockingStub(CALL_MILLIS)
                    .queryReplica(QueryReplicaRequest.newBuilder()
                            .setTablet(tablet.value())
                            .setQuery(QueryCodec.encode(query))
                            .build())
                    .getReply()
                    .toByteArray()));
        } catch (StatusRuntimeException unavailable) {
            return Optional.empty();
        }
    }
}
