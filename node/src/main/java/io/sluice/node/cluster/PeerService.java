package io.sluice.node.cluster;

import com.google.protobuf.UnsafeByteOperations;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.sluice.node.cluster.peer.Failures;
import io.sluice.node.cluster.peer.Probes;
import io.sluice.node.cluster.replica.ReplicaDigest;
import io.sluice.node.cluster.replica.ReplicaDigests;
import io.sluice.node.cluster.replica.ReplicaVerifier;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.codec.MembershipCodec;
import io.sluice.node.command.codec.QueryCodec;
import io.sluice.node.command.codec.ReplyCodec;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.ReplicaCopies;
import io.sluice.node.raft.api.ContextThreads;
import io.sluice.node.raft.api.FileVerdict;
import io.sluice.node.raft.api.Tablets;
import io.sluice.peer.v1.DigestReplicaRequest;
import io.sluice.peer.v1.DigestReplicaResponse;
import io.sluice.peer.v1.FetchCheckpointRequest;
import io.sluice.peer.v1.FetchCheckpointResponse;
import io.sluice.peer.v1.FormRequest;
import io.sluice.peer.v1.FormResponse;
import io.sluice.peer.v1.ForwardRequest;
import io.sluice.peer.v1.ForwardResponse;
import io.sluice.peer.v1.PeerServiceGrpc;
import io.sluice.peer.v1.QueryReplicaRequest;
import io.sluice.peer.v1.QueryReplicaResponse;
import io.sluice.peer.v1.ReadConfigurationRequest;
import io.sluice.peer.v1.ReadConfigurationResponse;
import io.sluice.peer.v1.StatusRequest;
import io.sluice.peer.v1.StatusResponse;
import io.sluice.peer.v1.TransferLeadRequest;
import io.sluice.peer.v1.TransferLeadResponse;
import io.sluice.peer.v1.VerifyReplicaRequest;
import io.sluice.peer.v1.VerifyReplicaResponse;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Serves calls from peers. Until the node has joined a cluster, only status and founding requests are answered. */
final class PeerService extends PeerServiceGrpc.PeerServiceImplBase {
    private static final int READS_WAITING_MAX = 64;

    /** Calls arrive on an event loop, which must not wait for a disk: it also carries statuses and forwarded calls. */
    private final ExecutorService reads = new ThreadPoolExecutor(
            1, 1, 0, TimeUnit.SECONDS, new ArrayBlockingQueue<>(READS_WAITING_MAX), new ContextThreads("peer-read"));

    private final Formation formation;
    private final Supplier<StatusResponse> status;
    private volatile Joined joined = Joined.NOT_YET;

    PeerService(Formation formation, Supplier<StatusResponse> status) {
        this.formation = formation;
        this.status = status;
    }

    /** What a node can serve once it has joined. */
    interface Joined {
        /** Refuses everything until the node has joined. */
        Joined NOT_YET = new Joined() {
            @Override
            public StreamObserver<ForwardRequest> forward(ServerCallStreamObserver<ForwardResponse> responses) {
                throw notYet();
            }

            @Override
            public ReplicaCopies copies() {
                throw notYet();
            }

            @Override
            public Tablets tablets() {
                throw notYet();
            }

            @Override
            public void sendCheckpoint(
                    FetchCheckpointRequest request, ServerCallStreamObserver<FetchCheckpointResponse> responses) {
                throw notYet();
            }

            @Override
            public ReplicaDigests digests() {
                throw notYet();
            }

            @Override
            public ReplicaVerifier verifier() {
                throw notYet();
            }

            private RuntimeException notYet() {
                return Status.UNAVAILABLE
                        .withDescription("this node has not joined its cluster yet")
                        .asRuntimeException();
            }
        };

        /** Handles a stream of forwarded calls. */
        StreamObserver<ForwardRequest> forward(ServerCallStreamObserver<ForwardResponse> responses);

        /** The replicas of this node. */
        Tablets tablets();

        ReplicaCopies copies();

        /** Sends a checkpoint without blocking the caller. */
        void sendCheckpoint(
                FetchCheckpointRequest request, ServerCallStreamObserver<FetchCheckpointResponse> responses);

        /** Digests of this node's replicas. */
        ReplicaDigests digests();

        ReplicaVerifier verifier();
    }

    void join(Joined with) {
        joined = with;
    }

    @Override
    public StreamObserver<ForwardRequest> forward(StreamObserver<ForwardResponse> responses) {
        return joined.forward((ServerCallStreamObserver<ForwardResponse>) responses);
    }

    @Override
    public void status(StatusRequest request, StreamObserver<StatusResponse> responses) {
        responses.onNext(status(request));
        responses.onCompleted();
    }

    StatusResponse status(StatusRequest request) {
        if (request.hasMember()) {
            formation.calledBy(MembershipCodec.fromRecord(request.getMember()));
        }
        return request.getBrief() ? Probes.brief(status.get(), request) : status.get();
    }

    @Override
    public void form(FormRequest request, StreamObserver<FormResponse> responses) {
        try {
            formation.formedBy(
                    request.getClusterId(),
                    request.getNodesList().stream().map(NodeId::new).toList());
            responses.onNext(FormResponse.getDefaultInstance());
            responses.onCompleted();
        } catch (IllegalStateException e) {
            responses.onError(
                    Status.FAILED_PRECONDITION.withDescription(e.getMessage()).asRuntimeException());
        }
    }

    @Override
    public void transferLead(TransferLeadRequest request, StreamObserver<TransferLeadResponse> responses) {
        var unused = joined.tablets()
                .transfer(new TabletId(request.getTablet()), new NodeId(request.getTo()))
                .whenComplete((done, failure) -> {
                    if (failure == null) {
                        responses.onNext(TransferLeadResponse.getDefaultInstance());
                        responses.onCompleted();
                    } else {
                        responses.onError(Status.UNAVAILABLE
                                .withDescription(Failures.of(failure).getMessage())
                                .asRuntimeException());
                    }
                });
    }

    @Override
    public void fetchCheckpoint(FetchCheckpointRequest request, StreamObserver<FetchCheckpointResponse> responses) {
        joined.sendCheckpoint(request, (ServerCallStreamObserver<FetchCheckpointResponse>) responses);
    }

    @Override
    public void digestReplica(DigestReplicaRequest request, StreamObserver<DigestReplicaResponse> responses) {
        CompletableFuture<ReplicaDigest> digest = joined.digests().of(new TabletId(request.getTablet()));
        ((ServerCallStreamObserver<DigestReplicaResponse>) responses).setOnCancelHandler(() -> digest.cancel(false));
        var unused = digest.whenComplete((found, failure) -> {
            if (failure == null) {
                responses.onNext(DigestReplicaResponse.newBuilder()
                        .setTerm(found.position().term())
                        .setIndex(found.position().index())
                        .setRows(found.state().rows())
                        .setSha256(found.state().sha256())
                        .build());
                responses.onCompleted();
            } else if (!digest.isCancelled()) {
                responses.onError(Status.UNAVAILABLE
                        .withDescription(Failures.of(failure).getMessage())
                        .asRuntimeException());
            }
        });
    }

    @Override
    public void verifyReplica(VerifyReplicaRequest request, StreamObserver<VerifyReplicaResponse> responses) {
        FileVerdict verdict = joined.verifier().verify(new TabletId(request.getTablet()), request.getChange());
        responses.onNext(VerifyReplicaResponse.newBuilder()
                .setWhole(verdict == FileVerdict.WHOLE)
                .setNeedsNewTerm(verdict == FileVerdict.NEEDS_NEW_TERM)
                .build());
        responses.onCompleted();
    }

    @Override
    public void queryReplica(QueryReplicaRequest request, StreamObserver<QueryReplicaResponse> responses) {
        read(responses, () -> {
            Reply reply = joined.tablets()
                    .queryStale(new TabletId(request.getTablet()), QueryCodec.decode(request.getQuery()))
                    .orElse(new Reply.Rejected(RejectionCode.NOT_READY));
            return QueryReplicaResponse.newBuilder()
                    .setReply(UnsafeByteOperations.unsafeWrap(ReplyCodec.encode(reply)))
                    .build();
        });
    }

    @Override
    public void readConfiguration(
            ReadConfigurationRequest request, StreamObserver<ReadConfigurationResponse> responses) {
        read(responses, () -> {
            byte[] entry = joined.copies().configuration(new TabletId(request.getTablet()));
            return ReadConfigurationResponse.newBuilder()
                    .setEntry(UnsafeByteOperations.unsafeWrap(entry))
                    .build();
        });
    }

    /** Lets the thread that reads end. It is not interrupted, because that would close the file that it reads. */
    void close() {
        reads.shutdown();
    }

    private <R> void read(StreamObserver<R> responses, Callable<R> reading) {
        try {
            reads.execute(() -> respond(responses, reading));
        } catch (RejectedExecutionException full) {
            responses.onError(Status.UNAVAILABLE
                    .withDescription("too many reads wait for the disk")
                    .asRuntimeException());
        }
    }

    private static <R> void respond(StreamObserver<R> responses, Callable<R> reading) {
        try {
            responses.onNext(reading.call());
            responses.onCompleted();
        } catch (Exception e) {
            responses.onError(Status.UNAVAILABLE.withDescription(e.toString()).asRuntimeException());
        }
    }
}
