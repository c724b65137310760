package io.sluice.client.transport;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A bidirectional stream to one node. Sends are not limited here, but by the credits of the protocol. Thread-safe. */
public final class OpenStream<Q, R> {
    private static final int READ_AHEAD = 16;

    private final Connections connections;
    private final Endpoint endpoint;
    private final String leaderKey;
    private final StreamListener<R> listener;
    private final Object lock = new Object();
    private final Runnable leave = this::leaveDoubted;
    private @Nullable ClientCall<Q, R> call;
    private boolean halfClosed;

    OpenStream(Connections connections, Endpoint endpoint, String leaderKey, StreamListener<R> listener) {
        this.connections = connections;
        this.endpoint = endpoint;
        this.leaderKey = leaderKey;
        this.listener = listener;
    }

    void start(MethodDescriptor<Q, R> method) {
        ClientCall<Q, R> opened = endpoint.channel().newCall(method, CallOptions.DEFAULT);
        synchronized (lock) {
            call = opened;
            endpoint.hold(leave); // under the lock, so that leaving finds a call to cancel
            opened.start(new Ear(opened), new Metadata());
            opened.request(READ_AHEAD);
        }
    }

    /** Sends a message; does nothing when the stream has ended, which the listener's {@code ended} reports. */
    public void send(Q message) {
        synchronized (lock) {
            if (call != null && !halfClosed) {
                call.sendMessage(message);
            }
        }
    }

    /** Closes the sending side. */
    public void halfClose() {
        synchronized (lock) {
            if (call != null && !halfClosed) {
                halfClosed = true;
                call.halfClose();
            }
        }
    }

    /** Ends the stream immediately. */
    public void cancel(String why) {
        @Nullable ClientCall<Q, R> ending;
        synchronized (lock) {
            ending = call;
            halfClosed = true;
        }
        if (ending != null) {
            ending.cancel(why, null);
        }
    }

    /** Ends the stream because its node does not answer, and avoids the node for a while. */
    public void abandon(String why) {
        endpoint.reconnect(System.nanoTime());
        connections.doubt(endpoint, leaderKey);
        cancel(why);
    }

    /** Returns the address of the node, {@code host:port}. */
    public String address() {
        return endpoint.name();
    }

    private void leaveDoubted() {
        cancel("the node is in doubt");
    }

    private void ended(Status status, Metadata trailers) {
        endpoint.letGo(leave);
        synchronized (lock) {
            call = null;
        }
        if (connections.isClosed()) {
            listener.ended(new CallFailure.Closed("the client is closed"));
            return;
        }
        boolean ours = status.getCode() == Status.Code.CANCELLED || status.isOk();
        Verdict verdict = status.isOk() ? Verdict.TRY_AGAIN : Verdict.of(status, trailers);
        if (verdict == Verdict.FINAL) {
            listener.ended(Verdict.rejection(status, trailers));
            return;
        }
        if (verdict == Verdict.TRY_ANOTHER && !ours) {
            connections.doubt(endpoint, leaderKey);
            Optional<String> missingTls = connections.missingTls(endpoint, status);
            if (missingTls.isPresent()) {
                listener.ended(new CallFailure.Rejected("TlsRequired", missingTls.get()));
                return;
            }
        } else {
            if (!ours) {
                endpoint.reconnect(System.nanoTime());
            }
            connections.leaders().forget(leaderKey, endpoint.name());
        }
        connections.leaders().learn(leaderKey, trailers);
        listener.ended(
                new CallFailure.Unavailable("the stream to " + endpoint.name() + " ended: " + Verdict.text(status)));
    }

    private final class Ear extends ClientCall.Listener<R> {
        private final ClientCall<Q, R> heard;

        Ear(ClientCall<Q, R> heard) {
            this.heard = heard;
        }

        @Override
        public void onHeaders(Metadata headers) {
            endpoint.answered();
            connections.leaders().learn(leaderKey, headers);
        }

        @Override
        public void onMessage(R message) {
            heard.request(1);
            listener.heard(message);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            ended(status, trailers);
        }
    }
}
