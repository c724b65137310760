package io.sluice.node.leader;

import io.sluice.node.command.Query;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.model.ResourceId;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Lets a duty answer from its memory without being stale. That memory has every write that was acknowledged before a
 * call arrived, if a majority still accepted the duty's term at any moment after the arrival. So a call takes a
 * {@link #mark} when it arrives, and all calls share any read that begins later. One read runs at a time. Thread-safe.
 */
public final class LeaderConfirmations {

    /** A read that is asked only for its confirmation: no resource has this number. */
    public static final Query EMPTY_READ = new QueueQuery.Peek(new ResourceId(0));

    private final LeaderContext context;

    /** Reads are numbered from 1. These are the last that has begun, and the last that has succeeded. */
    private long begun;

    private long confirmed;
    private @Nullable CompletableFuture<Void> running;
    /** For the calls that arrived after the running read began. */
    private @Nullable CompletableFuture<Void> following;

    public LeaderConfirmations(LeaderContext context) {
        this.context = context;
    }

    /** The present moment, for {@link #since}. */
    public synchronized long mark() {
        return begun;
    }

    /** Completes once a read that began after the mark has succeeded, or fails as that read does. Do not cancel it. */
    public CompletableFuture<Void> since(long mark) {
        CompletableFuture<Void> read;
        synchronized (this) {
            if (confirmed > mark) {
                return CompletableFuture.allOf();
            }
            if (running != null && begun > mark) {
                return running;
            }
            if (running != null) {
                following = following == null ? new CompletableFuture<>() : following;
                return following;
            }
            read = new CompletableFuture<>();
            running = read;
            begun++;
        }
        ask(read);
        return read;
    }

    private void ask(CompletableFuture<Void> read) {
        var unused = context.tablets()
                .query(context.tablet(), EMPTY_READ)
                .thenRun(this::requireSameTerm)
                .whenComplete((done, failure) -> finish(read, failure));
    }

    /** A node that leads again has missed the writes of the terms in between. */
    private void requireSameTerm() {
        if (context.tablets()
                .replica(context.tablet())
                .filter(replica -> replica.term() == context.term())
                .isEmpty()) {
            throw ProposeFailure.notLeader("the term has ended", Optional.empty());
        }
    }

    private void finish(CompletableFuture<Void> read, @Nullable Throwable failure) {
        CompletableFuture<Void> next;
        synchronized (this) {
            confirmed = failure == null ? begun : confirmed;
            next = following;
            following = null;
            running = next;
            begun += next == null ? 0 : 1;
        }
        if (failure == null) {
            read.complete(null);
        } else {
            read.completeExceptionally(failure);
        }
        if (next != null) {
            // Not on this stack: a single voter confirms at once, so under load the reads would nest without end.
            context.timer().newTimeout(timeout -> ask(next), 0, TimeUnit.MILLISECONDS);
        }
    }
}
