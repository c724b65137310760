package io.sluice.node.app.config;

import io.sluice.node.model.Limits;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.catalog.Membership;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The nodes of the cluster, and its initial number of data tablets.
 *
 * @param members the founding nodes, the same on each; later this node and those that it first contacts; 1 to 9
 * @param addListedMembers whether nodes that {@code members} lists later are added when they run
 * @param dataTablets tablets besides the catalog when the cluster is founded; more can be added at run time
 * @param zone where this node is; empty for none
 * @param repairAfter how long a node may be silent before its replicas are rebuilt on others
 * @param copyBytesPerSecond the rate at which this node copies a replica that moves to it
 * @param dedicatedTabletsPerAccount how many tablets an account may own if no quota names a number
 */
public record ClusterSettings(
        List<MemberSettings> members,
        boolean addListedMembers,
        int dataTablets,
        String zone,
        Duration repairAfter,
        DataSize copyBytesPerSecond,
        int dedicatedTabletsPerAccount)
        implements Section {

    public ClusterSettings {
        members = List.copyOf(members);
        RangeCheck.range("members", members.size(), 1, Membership.MEMBERS_MAX);
        Set<NodeId> ids = new HashSet<>();
        Set<String> addresses = new HashSet<>();
        for (MemberSettings member : members) {
            RangeCheck.holds(ids.add(member.id()), "members", "node id " + member.id() + " is used twice");
            for (int port : new int[] {member.grpcPort(), member.httpPort(), member.peerPort()}) {
                String address = member.host() + ":" + port;
                RangeCheck.holds(
                        addresses.add(address), "members", address + " is used twice; every port must be different");
            }
        }
        RangeCheck.range("dataTablets", dataTablets, 1, Limits.TABLETS_MAX - 1);
        RangeCheck.text(
                "zone", zone, "[A-Za-z0-9._-]{0,63}", "up to 63 letters, digits, dots, hyphens and underscores");
        RangeCheck.range("repairAfter", repairAfter, "1s", "7d");
        RangeCheck.range("copyBytesPerSecond", copyBytesPerSecond, "1MB", "64GB");
        RangeCheck.range("dedicatedTabletsPerAccount", dedicatedTabletsPerAccount, 0, Limits.TABLETS_MAX - 1);
    }

    static ClusterSettings defaults() {
        return new ClusterSettings(
                List.of(MemberSettings.local(1), MemberSettings.local(2), MemberSettings.local(3)),
                false,
                3,
                "",
                Duration.ofMinutes(5),
                DataSize.ofMegabytes(100),
                Limits.TABLETS_MAX - 1);
    }

    public Optional<MemberSettings> member(NodeId id) {
        return members.stream().filter(member -> member.id().equals(id)).findFirst();
    }
}
