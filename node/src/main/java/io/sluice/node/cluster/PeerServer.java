package io.sluice.node.cluster;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.sluice.node.cluster.peer.ClusterClock;
import io.sluice.node.cluster.peer.Members;
import io.sluice.node.cluster.peer.Reachability;
import io.sluice.node.cluster.peer.RestoreFiles;
import io.sluice.node.cluster.peer.TargetNodeCheck;
import io.sluice.node.cluster.replica.CheckpointSender;
import io.sluice.node.cluster.replica.CheckpointTransfers;
import io.sluice.node.cluster.replica.Repairs;
import io.sluice.node.cluster.replica.ReplicaDigests;
import io.sluice.node.cluster.replica.ReplicaVerifier;
import io.sluice.node.cluster.routing.ForwardedCalls;
import io.sluice.node.cluster.routing.LocalTablets;
import io.sluice.node.command.codec.MembershipCodec;
import io.sluice.node.model.Format;
import io.sluice.node.model.PeerId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.Membership;
import io.sluice.node.raft.ReplicaCopies;
import io.sluice.node.raft.api.PeerTls;
import io.sluice.node.raft.api.Tablets;
import io.sluice.node.raft.transport.SharedPort;
import io.sluice.node.raft.transport.TransportServer;
import io.sluice.node.state.Keys;
import io.sluice.node.storage.SegmentTransfer;
import io.sluice.node.storage.file.StoreFailure;
import io.sluice.peer.v1.FetchCheckpointRequest;
import io.sluice.peer.v1.FetchCheckpointResponse;
import io.sluice.peer.v1.ForwardRequest;
import io.sluice.peer.v1.ForwardResponse;
import io.sluice.peer.v1.ReplicaReport;
import io.sluice.peer.v1.StatusRequest;
import io.sluice.peer.v1.StatusResponse;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The gRPC server for peers. It starts before the node has joined a cluster, because founding needs it. */
public final class PeerServer implements AutoCloseable {
    private static final int MESSAGE_BYTES_MAX = 16 << 20;

    /**
     * Connections of peers that send keepalive pings more often than this are closed; well below the interval of
     * {@code PeerChannel}.
     */
    private static final int PING_SECONDS_MIN = 1;

    /** Time for the last responses to leave. The streams of forwarded calls never end by themselves. */
    private static final long CLOSE_MILLIS = 200;

    private final Members members;
    private final Formation formation;
    private final String version;
    private final LongSupplier uptimeMillis;
    private final ClusterClock clock;
    private final Reachability reachability;
    private final DiskStatus disk;
    private final PeerService service;
    private final Server server;
    private final SharedPort port;
    private final CheckpointTransfers checkpointTransfers = new CheckpointTransfers();
    private final CheckpointTransfers throttledTransfers = new CheckpointTransfers();
    private volatile @Nullable Tablets replicas;

    /**
     * @param bindHost the local interface to listen on
     */
    public PeerServer(
            Members members,
            Formation formation,
            String bindHost,
            Optional<PeerTls> tls,
            String version,
            LongSupplier uptimeMillis,
            ClusterClock clock,
            Reachability reachability,
            DiskStatus disk) {
        this.disk = disk;
        this.members = members;
        this.formation = formation;
        this.version = version;
        this.uptimeMillis = uptimeMillis;
        this.clock = clock;
        this.reachability = reachability;
        this.service = new PeerService(formation, this::status);
        this.port = new SharedPort(tls);
        this.server = builder(members, bindHost, port, new RestoreFiles(formation.directory()))
                .addService(service)
                .build();
    }

    /** A server on the peer port that so far serves only the files of a restore. */
    public static NettyServerBuilder builder(Members members, String bindHost, SharedPort port, RestoreFiles files) {
        NettyServerBuilder builder = NettyServerBuilder.forAddress(
                new InetSocketAddress(bindHost, members.address(members.self()).peerPort()));
        return port.addTo(builder)
                .addService(files)
                .intercept(new TargetNodeCheck(members.self()))
                .maxInboundMessageSize(MESSAGE_BYTES_MAX)
                .permitKeepAliveTime(PING_SECONDS_MIN, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .directExecutor();
    }

    public void start() throws IOException {
        server.start();
    }

    /** Starts to take the Raft connections of other nodes. */
    public void serve(TransportServer raft) {
        raft.serveStatus(
                request -> service.status(StatusRequest.parseFrom(request)).toByteArray());
        port.serve(raft::adopt);
    }

    /** Starts to serve the calls that need replicas. */
    public void join(
            Tablets tablets,
            LocalTablets local,
            ReplicaCopies copies,
            SegmentTransfer segments,
            Repairs repairs,
            ReplicaDigests digests,
            ReplicaVerifier verifier) {
        service.join(new PeerService.Joined() {
            @Override
            public StreamObserver<ForwardRequest> forward(ServerCallStreamObserver<ForwardResponse> responses) {
                return new ForwardedCalls(local, responses);
            }

            @Override
            public ReplicaCopies copies() {
                return copies;
            }

            @Override
            public Tablets tablets() {
                return tablets;
            }

            @Override
            public ReplicaDigests digests() {
                return digests;
            }

            @Override
            public ReplicaVerifier verifier() {
                return verifier;
            }

            @Override
            public void sendCheckpoint(
                    FetchCheckpointRequest request, ServerCallStreamObserver<FetchCheckpointResponse> responses) {
                List<Keys.InLine> held = request.getHeldList().stream()
                        .map(key -> Keys.IN_LINE.decode(key.toByteArray()))
                        .toList();
                TabletId tablet = new TabletId(request.getTablet());
                CheckpointSender.Reduction reduction = directory -> {
                    try {
                        return segments.reduce(directory, held);
                    } catch (StoreFailure e) {
                        repairs.diagnose(tablet, directory);
                        throw e;
                    }
                };
                CheckpointTransfers transfers = request.getThrottled() ? throttledTransfers : checkpointTransfers;
                transfers.ship(
                        tablet,
                        responses,
                        copies::withCheckpoint,
                        new CheckpointSender.Request(
                                members.peer().toString(),
                                Set.copyOf(request.getDownloadedList()),
                                reduction,
                                file -> repairs.suspect(tablet, file)));
            }
        });
        replicas = tablets;
    }

    /** This node's status, as reported to peers. */
    StatusResponse status() {
        StatusResponse.Builder status = StatusResponse.newBuilder()
                .setNodeId(members.self().value())
                .setClusterId(formation.clusterId())
                .setFormed(!formation.clusterId().isEmpty())
                .setUptimeMillis(uptimeMillis.getAsLong())
                .setVersion(version)
                .setFormat(Format.NEWEST)
                .setHasLinks(true)
                .setClockMillis(clock.ownMillis())
                .setClockDifferenceMillis(clock.differenceMillis());
        status.setIncarnation(members.peer().incarnation())
                .setAddress(MembershipCodec.toRecord(members.address(members.self())));
        Membership membership = members.membership();
        if (membership.epoch() > 0) {
            status.setMembership(MembershipCodec.toRecord(membership));
        }
        reachability.reached().forEach(node -> status.addReached(node.value()));
        Tablets tablets = replicas;
        if (tablets != null) {
            status.setDiskLow(tablets.diskLow());
            tablets.held()
                    .forEach(tablet -> tablets.replica(tablet).ifPresent(replica -> {
                        status.addReplicas(ReplicaReport.newBuilder()
                                .setTablet(tablet.value())
                                .setRole(replica.role())
                                .setReady(replica.ready())
                                .setTerm(replica.term())
                                .setLeader(
                                        replica.leader().map(Object::toString).orElse(""))
                                .setCommitIndex(replica.commitIndex())
                                .setAppliedIndex(replica.appliedIndex())
                                .setSnapshotIndex(replica.snapshotIndex())
                                .setFormat(replica.format())
                                .addAllVoters(replica.voters().stream()
                                        .map(PeerId::toString)
                                        .toList()));
                    }));
        }
        disk.addTo(status);
        return status.build();
    }

    @Override
    public void close() {
        checkpointTransfers.close();
        throttledTransfers.close();
        service.close();
        server.shutdown();
        try {
            if (!server.awaitTermination(CLOSE_MILLIS, TimeUnit.MILLISECONDS)) {
                server.shutdownNow();
            }
        } catch (InterruptedException e) {
            server.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
