package io.sluice.node.raft.transport;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongConsumer;
import org.apache.ratis.thirdparty.com.google.protobuf.Empty;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.thirdparty.com.google.protobuf.MessageLite;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * The calls on one connection to another node, sent in their order. It never reconnects: when it ends, it fails the
 * calls that it has. A slow replica only delays its own calls: the connection is given up when the other node's event
 * loop answers no ping. Time is counted in ticks, so that a pause of this process is not taken for the other's silence.
 */
final class RaftConnection implements FrameConnection.Listener {
    /** Ends a call that its replica never answers. Far above a sync on a bad disk, or its entries would be repeated. */
    static final long CALL_MILLIS = 10_000;

    /** After a partition, TCP's next retransmission can be as far away as the partition was long. */
    static final long SILENT_MILLIS = 2_000;

    /** Includes TLS, in a JVM that has just started. */
    static final long HANDSHAKE_MILLIS = 5_000;

    /** Keeps firewalls from forgetting an idle connection. */
    static final long IDLE_PING_MILLIS = 5_000;

    private static final Logger LOG = LoggerFactory.getLogger(RaftConnection.class);

    private final Route route;
    private final long tickMillis;
    private final LongConsumer connected;
    private final long openedNanos = System.nanoTime();
    private volatile boolean closed;

    /** False only if the next ticks have nothing to check, so that they need not wake the event loop. */
    private volatile boolean busy = true;

    /** For the thread of the ticks. */
    private long idleMillis;

    // The rest is for the event loop only. A call is in one of the two collections, oldest first.
    private final Deque<Call<?>> unsent = new ArrayDeque<>();
    private final Map<Long, Call<?>> unanswered = new LinkedHashMap<>();

    /** The appends that are sent, and not known to have arrived. */
    private final Deque<Call<?>> travelling = new ArrayDeque<>();

    private final FrameConnection frames;
    private long calls;
    private long ageMillis;
    private long silentMillis;
    private boolean hasAnswered;

    /** Whether something was asked of the other node since it was last heard. */
    private boolean owesAnswer = true;

    private static final class Call<R extends MessageLite> {
        final Method<?, R> method;
        final CompletableFuture<R> reply = new CompletableFuture<>();
        final SendWindow.@Nullable Turn turn;
        MessageLite request;
        long number;

        /** An append gets one only when it has arrived: the line may be narrow, and pings tell whether it works. */
        long deadlineMillis = Long.MAX_VALUE;

        Call(Method<?, R> method, MessageLite request, SendWindow.@Nullable Turn turn) {
            this.method = method;
            this.request = request;
            this.turn = turn;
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

    /** @param connected gets the nanoseconds until the other node was first heard */
    RaftConnection(Route route, long tickMillis, Executor blocking, LongConsumer connected) {
        this.connected = connected;
        this.route = route;
        this.tickMillis = tickMillis;
        this.frames = new FrameConnection(route, this);
        onLoop(() -> frames.open(blocking));
    }

    Route route() {
        return route;
    }

    boolean isClosed() {
        return closed;
    }

    /** For any thread. The result completes on the event loop, unless the node is stopping. */
    <Q extends MessageLite, R extends MessageLite> CompletableFuture<R> call(
            Method<Q, R> method, Q request, SendWindow.@Nullable Turn turn) {
        Call<R> call = new Call<>(method, request, turn);
        if (!onLoop(() -> add(call))) {
            call.fail("the node is stopping");
        }
        return call.reply;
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
        if (call.turn == null) {
            startDeadline(call);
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
        travelling.removeAll(expired);
        owesAnswer |= idleTooLong || !unsent.isEmpty() || !unanswered.isEmpty();
        busy = owesAnswer;
        if (owesAnswer && !closed) {
            frames.ping();
        }
        expired.forEach(call -> call.fail("no reply in time"));
    }

    @Override
    public void writable() {
        while (!closed && !unsent.isEmpty() && frames.isWritable()) {
            Call<?> call = unsent.removeFirst();
            call.number = ++calls;
            unanswered.put(call.number, call);
            try {
                send(call);
            } catch (RuntimeException e) {
                broken(e.toString());
            }
        }
    }

    private void send(Call<?> call) {
        MessageLite request = call.request;
        call.request = Empty.getDefaultInstance(); // the entries need not stay on the heap until the reply
        frames.send(call.number, call.method, request);
        SendWindow.Turn turn = call.turn;
        if (turn != null) {
            travelling.addLast(call);
            // Its reply waits for the replica and its disk, but the line is free as soon as it has arrived.
            if (turn.fillsWindow()) {
                frames.ping();
            }
        }
    }

    @Override
    public void heard() {
        if (!hasAnswered) {
            connected.accept(System.nanoTime() - openedNanos);
        }
        hasAnswered = true;
        owesAnswer = false;
        silentMillis = 0;
    }

    @Override
    public void arrived(long number) {
        while (!travelling.isEmpty() && travelling.getFirst().number <= number) {
            Call<?> call = travelling.removeFirst();
            startDeadline(call);
            Objects.requireNonNull(call.turn).arrived();
        }
    }

    @Override
    public void arrivalsUnknown() {
        travelling.forEach(this::startDeadline);
    }

    private void startDeadline(Call<?> call) {
        call.deadlineMillis = Math.min(call.deadlineMillis, ageMillis + CALL_MILLIS);
    }

    @Override
    public void replied(long number, byte[] reply) {
        arrived(number);
        Call<?> call = unanswered.remove(number);
        if (call != null) {
            call.complete(reply);
        }
    }

    @Override
    public void refused(long number, String reason) {
        arrived(number);
        Call<?> call = unanswered.remove(number);
        if (call != null) {
            call.fail(reason);
        }
    }

    @Override
    public void broken(String reason) {
        LOG.atLevel(hasAnswered && !closed ? Level.INFO : Level.DEBUG)
                .log("a Raft connection has ended node={} traffic={} reason={}", route.peer(), route.traffic(), reason);
        closed = true;
        frames.close();
        List<Call<?>> ended = new ArrayList<>(unanswered.values());
        ended.addAll(unsent);
        unanswered.clear();
        unsent.clear();
        travelling.clear();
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
