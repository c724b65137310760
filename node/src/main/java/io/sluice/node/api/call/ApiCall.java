package io.sluice.node.api.call;

import io.sluice.node.api.access.Action;
import io.sluice.node.api.access.Caller;
import io.sluice.node.cluster.memory.MemoryBudget.Reservation;
import io.sluice.node.model.TabletId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * One running call of a user: its deadline, and the future that it waits for, which is cancelled when the caller
 * disconnects. Thread-safe.
 */
public final class ApiCall {
    private final long deadlineNanos;
    private final Caller caller;
    private final Action action;
    private final Optional<String> origin;
    private final boolean grpc;
    private final Reservation memory;
    private volatile Map<String, List<String>> conditionKeys = Map.of();
    private volatile boolean cancelled;
    private volatile boolean ignoresLimits;
    private volatile int requestChecksum;
    private volatile @Nullable CompletableFuture<?> awaited;
    private volatile @Nullable TabletId tablet;
    private final AtomicReference<@Nullable Runnable> undo = new AtomicReference<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /**
     * Begins a call of this caller.
     *
     * @param deadlineNanos when the call times out, on {@link System#nanoTime()}
     * @param action the operation, as policies name it
     * @param origin see {@link #origin}
     * @param memory closed when the call ends
     */
    public ApiCall(
            long deadlineNanos,
            Caller caller,
            Action action,
            Optional<String> origin,
            boolean grpc,
            Reservation memory) {
        this.memory = memory;
        this.deadlineNanos = deadlineNanos;
        this.caller = caller;
        this.action = action;
        this.origin = origin;
        this.grpc = grpc;
    }

    public Caller caller() {
        return caller;
    }

    /** The operation, as policies name it. */
    public Action action() {
        return action;
    }

    /** The account in which queue names without an account are looked up. */
    public String account() {
        return caller.account();
    }

    /**
     * Scheme, host and port under which the caller reached this node, without a trailing slash; empty if the protocol
     * does not tell.
     */
    public Optional<String> origin() {
        return origin;
    }

    /** What the operation tells the conditions of policies, by keys in lower case. */
    public Map<String, List<String>> conditionKeys() {
        return conditionKeys;
    }

    /** Must precede the authorization. */
    public void setConditionKeys(Map<String, List<String>> keys) {
        conditionKeys = keys;
    }

    /** What the call holds of the memory budget. Grow it before reading something large. */
    public Reservation memory() {
        return memory;
    }

    /** When the call times out, on {@link System#nanoTime()}. */
    public long deadlineNanos() {
        return deadlineNanos;
    }

    /** Records which tablet serves the call. */
    public void concerns(TabletId of) {
        tablet = of;
    }

    /** The tablet that serves the call, once it is known. */
    public Optional<TabletId> tablet() {
        return Optional.ofNullable(tablet);
    }

    /** Registers the future that the call waits for now; cancelling the call cancels it. */
    public <T> CompletableFuture<T> await(CompletableFuture<T> step) {
        if (!step.isDone()) {
            awaited = step;
            // A concurrent cancel() has seen either this future or is seen here by its flag.
            if (cancelled) {
                step.cancel(false);
            }
        }
        return step;
    }

    /**
     * Registers an action that runs if the response does not reach the caller; it runs at once if the call is already
     * cancelled.
     */
    public void ifUnheard(Runnable action) {
        undo.set(action);
        // A concurrent cancel() has seen either this action or is seen here by its flag.
        if (cancelled) {
            undo();
        }
    }

    /** Cancels the work because the caller has disconnected or the response could not be delivered. Can be repeated. */
    public void cancel() {
        cancelled = true;
        CompletableFuture<?> step = awaited;
        if (step != null) {
            step.cancel(false);
        }
        undo();
        end();
    }

    /** Registers an action that runs when the response has left this node or is given up; at once if it has. */
    public void whenEnded(Runnable action) {
        var unused = ended.thenRun(action);
    }

    /** Tells that this node no longer buffers the response. Can be repeated. */
    public void end() {
        memory.close();
        ended.complete(null);
    }

    private void undo() {
        Runnable action = undo.getAndSet(null);
        if (action != null) {
            action.run();
        }
    }

    /** True over gRPC, which accepts names where AWS's protocols require ARNs. */
    public boolean isGrpc() {
        return grpc;
    }

    /** True if the caller will not repeat a refused call, so that its messages pass size limits and quotas. */
    public boolean ignoresLimits() {
        return ignoresLimits;
    }

    public void ignoreLimits() {
        ignoresLimits = true;
    }

    /** This call as a request for another permission. */
    public ApiCall as(Action other) {
        return new ApiCall(deadlineNanos, caller, other, origin, grpc, memory);
    }

    /** See {@code RequestChecksum}. */
    public int requestChecksum() {
        return requestChecksum;
    }

    public void setRequestChecksum(int checksum) {
        requestChecksum = checksum;
    }
}
