package io.sluice.node.raft;

import io.sluice.node.model.Generation;
import io.sluice.node.model.PeerId;
import io.sluice.node.raft.ratis.ConfigurationGuard;
import io.sluice.node.raft.ratis.Elections;
import io.sluice.node.raft.ratis.GroupIds;
import io.sluice.node.raft.ratis.ResponseFilter;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusRuntimeException;
import org.jspecify.annotations.Nullable;

/**
 * Refuses appends to a replica that already holds its maximum of unapplied entries. The leader's append stream ends
 * with an error; after a pause of at most half a second the leader opens a new one, starting at the first entry that
 * the replica lacks. Heartbeats always pass, so no election starts and the leader does not step down.
 *
 * <p>Also refuses requests that are addressed to another peer. Requests for votes pass {@link Elections} first, all
 * others {@link ConfigurationGuard}.
 */
final class RaftRequestFilter implements ServerInterceptor {
    private final ByteString self;
    private final Elections elections = new Elections();
    private final ConfigurationGuard configurations = new ConfigurationGuard();
    private final Function<RaftGroupId, Optional<TabletStateMachine>> replicas;
    private final Predicate<RaftGroupId> opening;

    /** Both functions are called on the threads of Ratis's gRPC server. */
    RaftRequestFilter(
            PeerId self, Function<RaftGroupId, Optional<TabletStateMachine>> replicas, Predicate<RaftGroupId> opening) {
        this.self = GroupIds.peerId(self).toByteString();
        this.replicas = replicas;
        this.opening = opening;
    }

    private boolean isTooMuch(AppendEntriesRequestProto append) {
        return append.getEntriesCount() > 0
                && replicas.apply(group(append.getServerRequest()))
                        .filter(TabletStateMachine::refusesAppends)
                        .isPresent();
    }

    /** Any response would tell a replica of an abandoned tablet a term in which it could replace the new leader. */
    private boolean isOfAnotherGeneration(RaftRpcRequestProto header, Object request) {
        return division(group(header))
                .filter(replica -> Generation.of(replica.getInfo().getCurrentTerm()) != Generation.of(term(request)))
                .isPresent();
    }

    private static long term(Object request) {
        if (request instanceof AppendEntriesRequestProto append) {
            return append.getLeaderTerm();
        }
        return request instanceof InstallSnapshotRequestProto install
                ? install.getLeaderTerm()
                : ((RequestVoteRequestProto) request).getCandidateTerm();
    }

    private Optional<RaftServer.Division> division(RaftGroupId group) {
        return replicas.apply(group).map(TabletStateMachine::division);
    }

    private static RaftGroupId group(RaftRpcRequestProto header) {
        return RaftGroupId.valueOf(header.getRaftGroupId().getId());
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        ResponseFilter<Q, R> responses = new ResponseFilter<>(call, this::division);
        return new Limited<>(call, responses, next.startCall(responses, headers));
    }

    private final class Limited<Q, R> extends SimpleForwardingServerCallListener<Q> {
        private final ServerCall<Q, R> call;
        private final ResponseFilter<Q, R> responses;
        private boolean closed;

        Limited(ServerCall<Q, R> call, ResponseFilter<Q, R> responses, ServerCall.Listener<Q> ratis) {
            super(ratis);
            this.call = call;
            this.responses = responses;
        }

        @Override
        public void onMessage(Q message) {
            if (closed) {
                return;
            }
            RaftRpcRequestProto header = header(message);
            if (header != null && !header.getReplyId().equals(self)) {
                // Ratis does not check this. A node at another's former address would acknowledge entries in its name.
                refuse(header, "this is " + self.toStringUtf8());
            } else if (header != null
                    && message instanceof InstallSnapshotRequestProto
                    && opening.test(group(header))) {
                // Ratis would mark the installation as running, fail, and never begin another.
                refuse(header, "the replica is being created");
            } else if (header != null && isOfAnotherGeneration(header, message)) {
                refuse(header, "the replica is of another generation");
            } else if (message instanceof AppendEntriesRequestProto append && isTooMuch(append)) {
                refuse(append.getServerRequest(), "the replica has too many entries to apply");
            } else if (message instanceof RequestVoteRequestProto vote) {
                vote(vote, message);
            } else {
                deliver(header, message);
            }
        }

        @SuppressWarnings("unchecked") // the call is one for a vote
        private void vote(RequestVoteRequestProto request, Q message) {
            try {
                Optional<RaftServer.Division> replica = division(group(request.getServerRequest()));
                Optional<RequestVoteReplyProto> response =
                        replica.isEmpty() ? Optional.empty() : elections.vote(replica.get(), request);
                if (response.isEmpty()) {
                    super.onMessage(message);
                    return;
                }
                closed = true;
                call.sendHeaders(new Metadata());
                call.sendMessage((R) response.get());
                call.close(Status.OK, new Metadata());
            } catch (IOException e) {
                refuse(request.getServerRequest(), "cannot store the vote: " + e.getCause());
            }
        }

        private void deliver(@Nullable RaftRpcRequestProto header, Q message) {
            Optional<RaftServer.Division> replica = header == null ? Optional.empty() : division(group(header));
            if (replica.isPresent()) {
                configurations.deliver(replica.get(), message, responses, super::onMessage);
            } else {
                super.onMessage(message);
            }
        }

        private @Nullable RaftRpcRequestProto header(Q message) {
            if (message instanceof AppendEntriesRequestProto append) {
                return append.getServerRequest();
            }
            if (message instanceof InstallSnapshotRequestProto install) {
                return install.getServerRequest();
            }
            return message instanceof RequestVoteRequestProto vote ? vote.getServerRequest() : null;
        }

        private void refuse(RaftRpcRequestProto header, String reason) {
            closed = true;
            super.onCancel(); // Ratis sends nothing more on this call
            StatusRuntimeException error =
                    GrpcUtil.wrapException(new ResourceUnavailableException(reason), header.getCallId());
            Metadata trailers = error.getTrailers();
            call.close(error.getStatus(), trailers == null ? new Metadata() : trailers);
        }

        @Override
        public void onHalfClose() {
            if (!closed) {
                super.onHalfClose();
            }
        }

        @Override
        public void onCancel() {
            if (!closed) {
                super.onCancel();
            }
        }

        @Override
        public void onComplete() {
            if (!closed) {
                super.onComplete();
            }
        }
    }
}
