package io.sluice.node.raft.link;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import org.apache.ratis.thirdparty.com.google.protobuf.Empty;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The calls on one connection to another node, sent in their order. A link ends with its connection, and fails the
 * calls that it has. A slow replica only delays its own calls: the connection is given up when the other node's event
 * loop answers no ping. Time is counted in ticks, so that a pause of this process is not taken for the other's silence.
 */
final class Link implements Connection.Listener {

    /** After a partition, TCP's next retransmission can be as far away as the partition was long. */
    static final long SILENT_MILLIS = 2_000;

    /** Includes TLS, in a JVM that has just started. */
    static final long HANDSHAKE_MILLIS = 5_000;

    /** Keeps firewalls from forgetting an idle connection. */
    static final long IDLE_PING_MILLIS = 5_000;

    private static final Logger LOG = LoggerFactory.getLogger(Link.class);

    private final Route route;
    private final long tickMillis;
    private volatile boolean closed;
    private volatile boolean keepsOrder;

    /** False only if the next ticks have nothing to check, so that they need not wake the event loop. */
    private volatile boolean busy = true;

    /** For the thread of the ticks. */
    private long idleMillis;

    // The rest is for the event loop only. A call is in one of the two collections, oldest first.
    private final Deque<Call<?>> unsent = new ArrayDeque<>();
    private final Map<Long, Call<?>> unanswered = new LinkedHashMap<>();
    private Connection connection;
    private long calls;
    private long ageMillis;
    private long silentMillis;
    private boolean hasAnswered;

    /** Whether something was asked of the other node since it was last heard. */
    private boolean owesAnswer = true;

    private record Call<R extends MessageLite>(
            Method<?, R> method, MessageLite request, CompletableFuture<R> reply, long deadlineMillis) {
        Call<R> withoutRequest() {
            return new Call<>(method, Empty.getDefaultInstance(), reply, deadlineMillis);
        }

        void complete(byte[] bytes) {
            try {
                reply.complete(method.replies().parseFrom(bytes));
            } catch (InvalidProtocolBufferException e) {
                reply.completeExceptionally(e);
            }
        }

        void fail(String reason) {
            reply.completeExceptionally(new IOException(reason));
        }
    }

    Link(Route route, long tickMillis, Executor blocking) {
        this.route = route;
        this.tickMillis = tickMillis;
        FrameConnection frames = new FrameConnection(route, this);
        this.connection = frames;
        onLoop(() -> frames.open(blocking));
    }

    Route route() {
        return route;
    }

    /** False until the other node is known to take frames. */
    boolean keepsOrder() {
        return keepsOrder && !closed;
    }

    boolean isClosed() {
        return closed;
    }

    /** For any thread. The result completes on the event loop, unless the node is stopping. */
    <Q extends MessageLite, R extends MessageLite> CompletableFuture<R> call(Method<Q, R> method, Q request) {
        CompletableFuture<R> reply = new CompletableFuture<>();
        if (!onLoop(() -> add(new Call<>(method, request, reply, ageMillis + Connection.CALL_MILLIS)))) {
            reply.completeExceptionally(new IOException("the node is stopping"));
        }
        return reply;
    }

    /** For one thread, once in {@code tickMillis}. */
    void tick() {
        idleMillis = busy ? 0 : idleMillis + tickMillis;
        boolean idleTooLong = idleMillis >= IDLE_PING_MILLIS;
        if (busy || idleTooLong) {
            idleMillis = 0;
            onLoop(() -> check(idleTooLong));
        }
    }

    /** For any thread. */
    void close(String reason) {
        closed = true;
        onLoop(() -> broken(reason));
    }

    private void add(Call<?> call) {
        if (closed) {
            call.fail("the connection has ended");
            return;
        }
        unsent.addLast(call);
        owesAnswer = true;
        busy = true;
        writable();
    }

    private void check(boolean idleTooLong) {
        ageMillis += tickMillis;
        silentMillis = owesAnswer ? silentMillis + tickMillis : 0;
        if (silentMillis > (hasAnswered ? SILENT_MILLIS : HANDSHAKE_MILLIS)) {
            broken("no answer");
            return;
        }
        List<Call<?>> expired = new ArrayList<>();
        for (Collection<Call<?>> some : List.of(unsent, unanswered.values())) {
            some.removeIf(call -> call.deadlineMillis < ageMillis && expired.add(call));
        }
        owesAnswer |= idleTooLong || !unsent.isEmpty() || !unanswered.isEmpty();
        busy = owesAnswer;
        if (owesAnswer && !closed) {
            connection.ping();
        }
        expired.forEach(call -> call.reply.completeExceptionally(new SocketTimeoutException("no reply in time")));
    }

    @Override
    public void writable() {
        while (!closed && !unsent.isEmpty() && connection.isWritable()) {
            Call<?> call = unsent.removeFirst();
            long number = ++calls;
            // The entries need not stay on the heap until the reply.
            unanswered.put(number, call.withoutRequest());
            try {
                connection.send(number, call.method, call.request);
            } catch (RuntimeException e) {
                broken(e.toString());
            }
        }
    }

    @Override
    public void heard() {
        keepsOrder = connection instanceof FrameConnection;
        hasAnswered = true;
        owesAnswer = false;
        silentMillis = 0;
    }

    @Override
    public void replied(long number, byte[] reply) {
        Call<?> call = unanswered.remove(number);
        if (call != null) {
            call.complete(reply);
        }
    }

    @Override
    public void refused(long number, String reason) {
        Call<?> call = unanswered.remove(number);
        if (call != null) {
            call.fail(reason);
        }
    }

    @Override
    public void foundOnlyGrpc() {
        connection = new GrpcConnection(route, this);
        writable();
    }

    @Override
    public void broken(String reason) {
        LOG.atLevel(hasAnswered && !closed ? Level.INFO : Level.DEBUG)
                .log("a Raft connection has ended node={} traffic={} reason={}", route.peer(), route.traffic(), reason);
        closed = true;
        connection.close();
        List<Call<?>> ended = new ArrayList<>(unanswered.values());
        ended.addAll(unsent);
        unanswered.clear();
        unsent.clear();
        ended.forEach(call -> call.fail(reason));
    }

    /** Returns false if the node is stopping. */
    private boolean onLoop(Runnable task) {
        try {
            route.loop().execute(task);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }
}
