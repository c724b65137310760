package io.sluice.node.cluster;

import io.sluice.node.cluster.peer.Failures;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.peer.PeerChannels;
import io.sluice.node.cluster.peer.UnaryReplies;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.Tablets;
import io.sluice.peer.v1.TransferLeadRequest;
import io.sluice.peer.v1.TransferLeadResponse;
import java.util.concurrent.CompletableFuture;

/** Transfers leadership of tablets, whichever node leads them. */
public final class LeaderTransfers {
    private static final long TRANSFER_MILLIS = 5_000;

    private final Members members;
    private final Tablets tablets;
    private final PeerChannels channels;

    public LeaderTransfers(Members members, Tablets tablets, PeerChannels channels) {
        this.members = members;
        this.tablets = tablets;
        this.channels = channels;
    }

    /** Asks the current leader {@code from} to transfer leadership to {@code to}. */
    public CompletableFuture<Void> transfer(TabletId tablet, NodeId from, NodeId to) {
        if (from.equals(members.self())) {
            return tablets.transfer(tablet, to);
        }
        CompletableFuture<TransferLeadResponse> answer = new CompletableFuture<>();
        channels.to(from)
                .stub(TRANSFER_MILLIS)
                .transferLead(
                        TransferLeadRequest.newBuilder()
                                .setTablet(tablet.value())
                                .setTo(to.value())
                                .build(),
                        UnaryReplies.into(answer));
        return answer.thenAccept(done -> {})
                .exceptionallyCompose(thrown -> CompletableFuture.failedFuture(Failures.of(thrown)));
    }
}
