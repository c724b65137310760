package io.sluice.node.cluster;

import io.grpc.StatusRuntimeException;
import io.sluice.node.cluster.Identity.Phase;
import io.sluice.node.cluster.peer.FormerMembers;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.peer.MembersFile;
import io.sluice.node.cluster.peer.PeerChannel;
import io.sluice.node.cluster.peer.PeerChannels;
import io.sluice.node.command.codec.MembershipCodec;
import io.sluice.node.model.Format;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.catalog.ClusterMember;
import io.sluice.node.model.catalog.MemberState;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.model.catalog.NodeAddress;
import io.sluice.node.raft.api.LostData;
import io.sluice.peer.v1.FormRequest;
import io.sluice.peer.v1.StatusRequest;
import io.sluice.peer.v1.StatusResponse;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Founds the cluster once. The member with the smallest id founds it when every member answers and none belongs to a
 * cluster; the others wait for it. A node with an empty directory whose peers already run a cluster is new or has lost
 * its disk. It must not create empty replicas and vote with them, so it waits until an operator adds or replaces it.
 * A node whose configuration names no other may be the first of a cluster that has grown. It then has its {@link
 * FormerMembers}; in case those are lost too, it listens for calls of such a cluster before it founds one.
 */
public final class Formation {
    private static final Logger LOG = LoggerFactory.getLogger(Formation.class);
    /** Release 0.4.0 made secrets of 32 bytes. With a longer one, the key of envelopes also needs the sealing file. */
    private static final int SECRET_BYTES = 64;

    private static final long ASK_MILLIS = 2_000;
    private static final long PAUSE_MILLIS = 200;
    private static final int PAUSES_PER_LINE = 25;

    /** Two seconds. A running cluster reconnects every 250 ms, and asks for the status every 500 ms. */
    private static final int LISTENING_PAUSES = 10;

    private final Members members;
    private final PeerChannels channels;
    private final Path directory;
    private final FormerMembers formerMembers;
    private volatile Optional<Identity> identity;
    private volatile Optional<String> obstacle = Optional.empty();
    private volatile Optional<NodeAddress> caller = Optional.empty();

    /**
     * @param directory the node's data directory, which records the cluster it belongs to
     */
    public Formation(Members members, PeerChannels channels, Path directory, FormerMembers formerMembers) {
        this.formerMembers = formerMembers;
        this.members = members;
        this.channels = channels;
        this.directory = directory;
        Optional<Identity> stored = Identity.read(directory);
        this.identity = stored.filter(known -> known.phase() != Phase.WAITING);
        stored.ifPresent(known -> {
            if (!known.nodeId().equals(members.self().value())) {
                throw new IllegalStateException("the data directory " + directory + " belongs to node " + known.nodeId()
                        + ", but this node is configured as " + members.self());
            }
            members.incarnate(known.incarnation());
            members.retainFounders(known.founders());
            if (known.phase() != Phase.WAITING) {
                MembersFile.read(directory).ifPresent(members::adopt);
            }
        });
        if (members.membership().epoch() > 0) {
            formerMembers.note(members.membership());
        } else {
            List<NodeAddress> former = formerMembers.read();
            if (former.stream().anyMatch(member -> member.node().equals(members.self()))) {
                members.adopt(Membership.of(0, former.stream().map(ClusterMember::founding)));
            }
        }
    }

    /** The cluster's id; empty while this node belongs to none. */
    public String clusterId() {
        return identity.map(Identity::clusterId).orElse("");
    }

    Path directory() {
        return directory;
    }

    /** True if this node has ever created its replica of the catalog. */
    public synchronized boolean joined() {
        return identity.map(known -> known.phase() == Phase.JOINED).orElse(false);
    }

    /** Records that this node has created its replica of the catalog, so that it never creates an empty one again. */
    public synchronized void noteJoined() {
        identity.ifPresent(known -> become(known.with(Phase.JOINED)));
    }

    /** Takes the founding members from the catalog, if an earlier release has not stored them here. Blocks. */
    public synchronized void noteFounders(List<NodeId> founders) {
        if (members.membership().epoch() == 0) {
            identity.filter(known -> known.founders().isEmpty())
                    .map(known -> known.foundedBy(founders))
                    .ifPresent(known -> {
                        members.retainFounders(known.founders());
                        become(known);
                    });
        }
    }

    /** Handles the founder's request to join its new cluster; idempotent. */
    synchronized void formedBy(String clusterId, List<NodeId> nodes) {
        if (identity.isPresent()) {
            if (!identity.get().clusterId().equals(clusterId)) {
                throw new IllegalStateException(
                        members.self() + " belongs to cluster " + identity.get().clusterId());
            }
            return;
        }
        if (!nodes.equals(members.all())) {
            throw new IllegalStateException("the node that creates the cluster has the members " + nodes
                    + ", this node has " + members.all() + ": configure the same cluster.members on every node");
        }
        become(Identity.founding(clusterId, members.self(), Phase.FORMED).foundedBy(nodes));
        notifyAll();
    }

    /** Notes a node that counts this one among the members of its running cluster. */
    void calledBy(NodeAddress member) {
        caller = Optional.of(member);
    }

    /** Why this node does not belong to a cluster yet; empty if nothing is in the way. */
    public Optional<String> obstacle() {
        return obstacle;
    }

    /**
     * Blocks until this node belongs to a cluster, and founds the cluster if that is this node's task. Returns the
     * cluster's id.
     */
    public String await() throws InterruptedException {
        for (int pauses = 0; ; pauses++) {
            Optional<Identity> known = current();
            if (known.isPresent() && known.get().phase() != Phase.FOUNDING) {
                obstacle = Optional.empty();
                return known.get().clusterId();
            }
            String found =
                    known.isPresent() ? tellAll(known.get()) : members.others().isEmpty() ? listen(pauses) : ask();
            if (found.isEmpty()) {
                continue;
            }
            obstacle = Optional.of(found + formerMembers.wayOut());
            if (pauses % PAUSES_PER_LINE == PAUSES_PER_LINE - 1) {
                LOG.info("this node is not in a cluster yet: {}", found);
            }
            synchronized (this) {
                wait(PAUSE_MILLIS);
            }
        }
    }

    /** Like {@link #ask}, for a node whose configuration names no other. */
    private String listen(int pauses) {
        Optional<NodeAddress> member = caller;
        if (member.isPresent()) {
            try (PeerChannel channel = channels.open(member.get())) {
                return status(channel)
                        .map(status -> isAdmitted(status) ? "" : runsElsewhere(status))
                        .orElse("a cluster counts this node as its member, but "
                                + member.get().node() + " does not answer");
            }
        }
        if (!members.peer().incarnation().isEmpty()) {
            return "waiting for the cluster that has called this node before; to create a new one, empty " + directory;
        }
        return pauses < LISTENING_PAUSES ? "listening for a cluster that this node may belong to" : ask();
    }

    private String runsElsewhere(StatusResponse running) {
        return "the cluster " + running.getClusterId() + " runs on " + running.getNodeId() + ", but this node's data"
                + " directory " + directory + " is empty. If the node is new, run 'sluice node add'; "
                + LostData.REMEDY;
    }

    /** Founds the cluster if this node may; returns what prevents it, or an empty string. */
    private String ask() {
        boolean founder = members.all().get(0).equals(members.self());
        String running = "";
        List<String> silent = new ArrayList<>();
        for (NodeId node : members.others()) {
            Optional<StatusResponse> status = status(channels.to(node));
            if (status.isEmpty()) {
                silent.add(node.value());
            } else if (status.get().getReplicasCount() > 0 || (status.get().getFormed() && founder)) {
                // A node creates replicas only after every member has recorded the cluster in its directory.
                if (isAdmitted(status.get())) {
                    return "";
                }
                running = runsElsewhere(status.get());
            }
        }
        if (!running.isEmpty()) {
            return running;
        }
        if (!founder) {
            return "waiting for " + members.all().get(0) + " to create the cluster"
                    + (silent.isEmpty() ? "" : "; no answer from " + silent);
        }
        if (!silent.isEmpty()) {
            return "waiting for all members before creating the cluster; no answer from " + silent;
        }
        synchronized (this) {
            if (identity.isEmpty()) {
                become(Identity.founding(UUID.randomUUID().toString(), members.self(), Phase.FOUNDING));
                LOG.info("creating cluster {} with members {}", clusterId(), members.all());
            }
        }
        return "";
    }

    /** Joins a running cluster if its members include this data directory, which first gets an incarnation. */
    private synchronized boolean isAdmitted(StatusResponse running) {
        if (identity.isPresent()) {
            return true;
        }
        String self = members.self().value();
        if (members.peer().incarnation().isEmpty()) {
            String incarnation = HexFormat.of().toHexDigits(new SecureRandom().nextLong());
            new Identity("", self, Phase.WAITING, incarnation, Format.FIRST).write(directory);
            members.incarnate(incarnation);
        }
        Membership membership = MembershipCodec.fromRecord(running.getMembership());
        if (!membership.in(MemberState.JOINING).contains(members.peer())) {
            return false;
        }
        adopt(membership);
        become(new Identity(
                running.getClusterId(), self, Phase.FORMED, members.peer().incarnation(), Format.FIRST));
        LOG.info("joining cluster {} as {}", running.getClusterId(), members.peer());
        return true;
    }

    /** Stores and uses committed members, unless this node knows newer ones. Blocks. */
    public synchronized void adopt(Membership membership) {
        if (membership.epoch() > members.membership().epoch()) {
            formerMembers.note(membership);
            MembersFile.write(directory, membership);
            members.adopt(membership);
            LOG.info(
                    "members changed epoch={} members={}",
                    membership.epoch(),
                    membership.members().stream()
                            .map(member -> member.peer() + " " + member.state())
                            .toList());
        }
    }

    /** The format that tablets get without an operator's decision. */
    public int foundingFormat() {
        return current().map(Identity::format).orElse(Format.FIRST);
    }

    /** The cluster that a data directory belongs to. */
    public static Optional<String> clusterOf(Path directory) {
        return Identity.read(directory).map(Identity::clusterId).filter(id -> !id.isEmpty());
    }

    /** Founds a cluster in a new data directory without listening for another first. */
    public static void foundAlone(Path directory, NodeId node) {
        if (Identity.read(directory).isEmpty()) {
            Identity.founding(UUID.randomUUID().toString(), node, Phase.FORMED)
                    .foundedBy(List.of(node))
                    .write(directory);
        }
    }

    /** Makes a data directory with recovered replicas the first member of a new cluster. */
    public static void refound(Path directory, String clusterId, NodeId node, Membership membership) {
        MembersFile.write(directory, membership);
        Identity.founding(clusterId, node, Phase.JOINED).write(directory);
    }

    private String tellAll(Identity founding) {
        FormRequest.Builder request = FormRequest.newBuilder().setClusterId(founding.clusterId());
        members.all().forEach(node -> request.addNodes(node.value()));
        for (NodeId node : members.others()) {
            try {
                var unused = channels.to(node).blockingStub(ASK_MILLIS).form(request.build());
            } catch (StatusRuntimeException e) {
                return "cannot tell " + node + " to join the new cluster: " + e.getStatus();
            }
        }
        synchronized (this) {
            become(founding.with(Phase.FORMED).foundedBy(members.all()));
        }
        return "";
    }

    private static Optional<StatusResponse> status(PeerChannel channel) {
        try {
            return Optional.of(channel.blockingStub(ASK_MILLIS).status(StatusRequest.getDefaultInstance()));
        } catch (StatusRuntimeException e) {
            return Optional.empty();
        }
    }

    private synchronized Optional<Identity> current() {
        return identity;
    }

    private synchronized void become(Identity next) {
        next.write(directory);
        members.incarnate(next.incarnation());
        identity = Optional.of(next);
    }

    /** A secret for a new cluster, in hex. */
    public static String newSecret() {
        byte[] secret = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(secret);
        return HexFormat.of().formatHex(secret);
    }
}
