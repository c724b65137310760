package io.sluice.node.edge.call;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.memory.MemoryBudget.Reservation;

/** Tells the memory budget for how long a stream of responses has been waiting for its reader. */
public record UnreadStreams(MemoryBudget budget) implements ServerInterceptor {
    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        if (call.getMethodDescriptor().getType().serverSendsOneMessage()) {
            return next.startCall(call, headers);
        }
        GrpcAdmission admission = GrpcAdmission.current();
        Reservation unread = budget.open(""); // stays empty: each operation reserves its own responses
        ServerCall<Q, R> watched = new SimpleForwardingServerCall<>(call) {
            @Override
            public void sendMessage(R message) {
                super.sendMessage(message);
                unread.awaitCaller(admission::disconnect);
                if (isReady()) {
                    unread.stopAwaitingCaller();
                }
            }
        };
        return new SimpleForwardingServerCallListener<>(next.startCall(watched, headers)) {
            @Override
            public void onReady() {
                unread.stopAwaitingCaller();
                super.onReady();
            }

            @Override
            public void onCancel() {
                unread.close();
                super.onCancel();
            }

            @Override
            public void onComplete() {
                unread.close();
                super.onComplete();
            }
        };
    }
}
