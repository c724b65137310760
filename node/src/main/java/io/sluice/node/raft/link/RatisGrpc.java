package io.sluice.node.raft.link;

import com.google.common.base.Throwables;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;

/** Ratis's gRPC service, which releases up to 0.3.0 call on the Raft port. */
final class RatisGrpc {
    private static final String SERVICE = "ratis.grpc.RaftServerProtocolService";
    private static final long NO_CALL = -1;

    /** With these, a leader knows which request was refused. */
    private static final Metadata.Key<String> CALL_ID = Metadata.Key.of("call-id", Metadata.ASCII_STRING_MARSHALLER);

    private static final Metadata.Key<String> HEARTBEAT =
            Metadata.Key.of("heartbeat", Metadata.ASCII_STRING_MARSHALLER);

    private RatisGrpc() {}

    static MethodDescriptor<byte[], byte[]> descriptor(Method<?, ?> method) {
        return MethodDescriptor.newBuilder(new Bytes(), new Bytes())
                .setFullMethodName(MethodDescriptor.generateFullMethodName(SERVICE, method.name()))
                .setType(
                        method.isUnary()
                                ? MethodDescriptor.MethodType.UNARY
                                : MethodDescriptor.MethodType.BIDI_STREAMING)
                .build();
    }

    static ServerServiceDefinition service(RequestHandler handler) {
        ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(SERVICE);
        for (Method<?, ?> method : Method.ALL) {
            service.addMethod(descriptor(method), (call, headers) -> {
                call.sendHeaders(new Metadata());
                call.request(1);
                return new Requests(method, call, handler);
            });
        }
        return service.build();
    }

    /**
     * Leaders of releases up to 0.2.0 read under a lease. Ratis renews it with each reply that matches a call, even a
     * refusal, so a deposed leader would answer reads in the moment before it steps down.
     */
    private static MessageLite clearCallIdIfNotLeader(MessageLite reply) {
        return reply instanceof AppendEntriesReplyProto append
                        && append.getResult() == AppendEntriesReplyProto.AppendResult.NOT_LEADER
                ? append.toBuilder()
                        .setServerReply(append.getServerReply().toBuilder().setCallId(NO_CALL))
                        .build()
                : reply;
    }

    /** The requests of one call, which ends at the first refusal. Replies come from any thread. */
    private static final class Requests extends ServerCall.Listener<byte[]> {
        private final Method<?, ?> method;
        private final ServerCall<byte[], byte[]> call;
        private final RequestHandler handler;
        private int unanswered;
        private boolean halfClosed;
        private boolean closed;

        Requests(Method<?, ?> method, ServerCall<byte[], byte[]> call, RequestHandler handler) {
            this.method = method;
            this.call = call;
            this.handler = handler;
        }

        @Override
        public synchronized void onMessage(byte[] bytes) {
            if (closed) {
                return;
            }
            try {
                MessageLite request = method.parseRequest(bytes);
                Metadata trailers = trailers(request);
                unanswered++;
                var unused = handler.handle(request).whenComplete((reply, thrown) -> {
                    if (thrown == null) {
                        reply(reply);
                    } else {
                        close(
                                Status.INTERNAL.withDescription(
                                        Throwables.getRootCause(thrown).getMessage()),
                                trailers);
                    }
                });
                call.request(1);
            } catch (IOException e) {
                close(Status.INVALID_ARGUMENT.withDescription(e.getMessage()), new Metadata());
            }
        }

        @Override
        public synchronized void onHalfClose() {
            halfClosed = true;
            closeIfDone();
        }

        @Override
        public synchronized void onCancel() {
            closed = true;
        }

        private synchronized void reply(MessageLite reply) {
            if (!closed) {
                call.sendMessage(clearCallIdIfNotLeader(reply).toByteArray());
                unanswered--;
                closeIfDone();
            }
        }

        private void closeIfDone() {
            if (halfClosed && unanswered == 0) {
                close(Status.OK, new Metadata());
            }
        }

        private synchronized void close(Status status, Metadata trailers) {
            if (!closed) {
                closed = true;
                call.close(status, trailers);
            }
        }

        private static Metadata trailers(MessageLite request) {
            Metadata trailers = new Metadata();
            if (request instanceof AppendEntriesRequestProto append) {
                trailers.put(CALL_ID, Long.toString(append.getServerRequest().getCallId()));
                trailers.put(HEARTBEAT, Boolean.toString(append.getEntriesCount() == 0));
            }
            return trailers;
        }
    }

    private static final class Bytes implements MethodDescriptor.Marshaller<byte[]> {
        @Override
        public InputStream stream(byte[] bytes) {
            return new ByteArrayInputStream(bytes);
        }

        @Override
        public byte[] parse(InputStream input) {
            try {
                return input.readAllBytes();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
