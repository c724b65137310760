package io.sluice.node.raft.ratis;

import io.sluice.node.model.PeerId;
import io.sluice.node.model.TabletId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.UUID;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;

/**
 * Raft group ids of one cluster. The last 32 bits are the tablet's number; the others are a digest of the cluster id,
 * which reveals folders that belong to another cluster.
 */
public final class GroupIds {
    private static final long NUMBER_BITS = 0xFFFF_FFFFL;

    private final String clusterId;
    private final long high;
    private final long low;

    public GroupIds(String clusterId) {
        this.clusterId = clusterId;
        ByteBuffer digest = ByteBuffer.wrap(sha256(clusterId));
        this.high = digest.getLong();
        this.low = digest.getLong() & ~NUMBER_BITS;
    }

    public RaftGroupId of(TabletId tablet) {
        return RaftGroupId.valueOf(new UUID(high, low | tablet.value()));
    }

    /** The tablet of a group; throws if the group belongs to another cluster. */
    public TabletId tabletOf(RaftGroupId group) {
        UUID uuid = group.getUuid();
        long number = uuid.getLeastSignificantBits() & NUMBER_BITS;
        boolean ours = uuid.getMostSignificantBits() == high
                && (uuid.getLeastSignificantBits() & ~NUMBER_BITS) == low
                && number <= Integer.MAX_VALUE;
        if (!ours) {
            throw new IllegalStateException(
                    "the storage directory holds group " + uuid + ", which is not of cluster " + clusterId);
        }
        return new TabletId((int) number);
    }

    /** The tablet's number in a group id of any cluster. */
    public static TabletId numberOf(RaftGroupId group) {
        return new TabletId((int) group.getUuid().getLeastSignificantBits() & Integer.MAX_VALUE);
    }

    /** The group with these voters. */
    public RaftGroup group(TabletId tablet, List<PeerId> voters) {
        return RaftGroup.valueOf(of(tablet), peers(voters));
    }

    /** Voters as they are written to the log. Old entries also have addresses, which nothing reads. */
    public static List<RaftPeer> peers(List<PeerId> voters) {
        return voters.stream()
                .map(voter -> RaftPeer.newBuilder().setId(peerId(voter)).build())
                .toList();
    }

    public static RaftPeerId peerId(PeerId peer) {
        return RaftPeerId.valueOf(peer.toString());
    }

    private static byte[] sha256(String text) {
        try {
            return MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
