package io.sluice.node.leader.queue;

import io.netty.util.Timeout;
import io.netty.util.Timer;
import io.sluice.node.cluster.peer.ForwardedCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.leader.LeaderConfirmations;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.RequestId;
import io.sluice.node.raft.api.PiggybackedReceive;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The long polls that wait for messages of one resource. A poll that would find nothing costs no log entry. It is
 * proposed when the state machine reports visible messages or something falls due, and gets an empty reply when its
 * wait time is over. Such a reply waits until the leader is confirmed, because another leader may have taken messages.
 *
 * <p>At the limit of waiting polls, a poll is still proposed if there are messages for it; otherwise it fails. An empty
 * reply would be worse, because clients pause after an error but poll again immediately after an empty reply.
 * Thread-safe.
 */
final class LongPolls {
    /** Maximum number of polls that wait for one resource. */
    private static final int PARKED_MAX = 20_000;

    /** A wait ends so long before its call's deadline, which leaves time for the confirmation. */
    private static final long DEADLINE_MARGIN_MILLIS = 100;

    private final LongSupplier logMillis;
    private final LongSupplier steadyMillis;
    private final Timer timer;
    private final LongPollLimit.Share share;
    private final LeaderConfirmations confirmations;
    private final Predicate<RequestId> answered;
    private final Function<ForwardedCommand, CompletableFuture<Reply>> propose;
    private final Deque<Poll> parked = new ArrayDeque<>();
    /** The latest poll of each request id, for a caller that lost its reply and retries. */
    private final Map<RequestId, Poll> newest = new HashMap<>();

    private Effect.Level level;
    private boolean updated;
    private long claimed;
    private @Nullable Timeout dueTimeout;
    private long dueTimeoutMillis = Long.MAX_VALUE;
    private boolean closed;

    /** Number of waiting polls, for readers without the lock; may be slightly outdated. */
    private volatile int waiting;

    /**
     * Whether waiting polls may join entries with new messages. False after one that did so found nothing, as happens
     * at a queue with a delay, until a separately proposed poll gets messages.
     */
    private boolean piggybackingPays = true;

    /**
     * Creates the queue.
     *
     * @param logMillis log time, which decides when something is due
     * @param steadyMillis milliseconds since an arbitrary moment, for wait times, because log time can run more slowly
     * @param limit limit on the waiting polls of the whole node
     * @param answered whether the tablet has kept a reply for a request
     */
    LongPolls(
            Effect.Level level,
            LongSupplier logMillis,
            LongSupplier steadyMillis,
            Timer timer,
            LongPollLimit limit,
            LeaderConfirmations confirmations,
            Predicate<RequestId> answered,
            Function<ForwardedCommand, CompletableFuture<Reply>> propose) {
        this.level = level;
        this.logMillis = logMillis;
        this.steadyMillis = steadyMillis;
        this.timer = timer;
        this.share = limit.shareOf(level.resource());
        this.confirmations = confirmations;
        this.answered = answered;
        this.propose = propose;
    }

    /** Answers a poll immediately or when there is something for it. */
    CompletableFuture<Reply> enter(ForwardedCommand call, int wanted) {
        Poll poll;
        Poll unserved = null;
        List<Poll> through = List.of();
        synchronized (this) {
            long now = logMillis.getAsLong();
            long waitMillis = call.waitMillis().orElse(level.waitMillis());
            long leftMillis =
                    TimeUnit.NANOSECONDS.toMillis(call.deadlineNanos() - System.nanoTime()) - DEADLINE_MARGIN_MILLIS;
            boolean ended = call.callerGone().isDone();
            boolean full = !ended && waitMillis > 0 && (parked.size() >= PARKED_MAX || share.isTaken());
            boolean waits = !ended && waitMillis > 0 && !full;
            long untilMillis = steadyMillis.getAsLong() + (waits ? Math.min(waitMillis, leftMillis) : 0);
            poll = new Poll(call, wanted, untilMillis, confirmations.mark());
            if (closed) {
                return CompletableFuture.failedFuture(gone());
            }
            if (ended && hasSomething(now)) {
                // It must lease nothing. But a stopping node ends polls whose callers still listen.
                return CompletableFuture.failedFuture(ProposeFailure.cutOff("the poll was ended before it arrived"));
            }
            if (full && !hasSomething(now)) {
                return CompletableFuture.failedFuture(refuse());
            }
            if (ended || (!waits && level.visible() <= 0 && !level.limited() && level.dueMillis() > now)) {
                unserved = poll;
            } else {
                Poll former = waits ? remember(poll) : null;
                if (waits && (former == null || removeParked(former))) {
                    unserved = former;
                    parked.add(poll);
                    count();
                    through = admit();
                    if (!through.contains(poll)) {
                        park(poll);
                    }
                } else {
                    // If the previous attempt is already proposed, this one is too: the log gives both the same reply.
                    claimed += wanted;
                    through = List.of(poll);
                }
            }
        }
        if (unserved != null) {
            answerEmpty(unserved);
        }
        through.forEach(this::go);
        if (poll.untilMillis > steadyMillis.getAsLong()) {
            var unused = call.callerGone().thenRun(() -> leave(poll));
        }
        return poll.result;
    }

    private ProposeFailure refuse() {
        return parked.size() >= PARKED_MAX
                ? ProposeFailure.overloaded(PARKED_MAX + " polls wait at one resource")
                : share.refuse();
    }

    /** Whether there is something for another poll, beyond what the polls already proposed want. */
    private boolean hasSomething(long now) {
        return level.visible() > claimed || (claimed == 0 && level.dueMillis() <= now);
    }

    /** Applies the latest level reported by the state machine. */
    void update(Effect.Level newest) {
        List<Poll> through;
        synchronized (this) {
            level = newest;
            updated = true;
            through = admit();
        }
        through.forEach(this::go);
    }

    /** Applies the level from the start of the term, unless there was an update. An early poll read only part of it. */
    void recover(Effect.Level read) {
        List<Poll> through;
        synchronized (this) {
            level = updated ? level : read;
            through = admit();
        }
        through.forEach(this::go);
    }

    /** The latest level reported by the state machine. */
    synchronized Effect.Level level() {
        return level;
    }

    /** Whether a new poll would have to wait or get an empty reply. */
    synchronized boolean idle() {
        return level.visible() <= claimed;
    }

    /** Fails all polls, because the resource was deleted or this node no longer leads its tablet. */
    void close(ProposeFailure why) {
        List<Poll> all;
        synchronized (this) {
            closed = true;
            all = new ArrayList<>(parked);
            parked.clear();
            newest.clear();
            count();
            cancelDue();
        }
        all.forEach(poll -> poll.end(why));
    }

    /** Whether polls are waiting; may be slightly outdated. */
    boolean hasParked() {
        return waiting > 0;
    }

    /** Takes polls that join an entry with new messages, as many as these messages can satisfy. */
    List<PiggybackedReceive> takePiggybacked(int messages, int pollsMax) {
        List<PiggybackedReceive> piggybackeds = new ArrayList<>(1);
        synchronized (this) {
            for (int spoken = 0;
                    piggybackingPays && spoken < messages && piggybackeds.size() < pollsMax && !parked.isEmpty(); ) {
                Poll poll = take();
                poll.piggybacked = true;
                spoken += poll.wanted;
                piggybackeds.add(new PiggybackedReceive(
                        poll.call.requestId(),
                        poll.call.command(),
                        poll.call.encodedItem(),
                        (reply, failure) -> came(poll, reply, failure)));
            }
        }
        return piggybackeds;
    }

    /** Takes the polls for which there is something now. */
    private List<Poll> admit() {
        List<Poll> through = new ArrayList<>(0);
        long now = logMillis.getAsLong();
        while (!parked.isEmpty() && hasSomething(now)) {
            Poll poll = take();
            poll.piggybacked = false;
            through.add(poll);
        }
        if (!parked.isEmpty()) {
            watchDue();
        }
        return through;
    }

    private Poll take() {
        Poll poll = parked.remove();
        count();
        poll.unpark();
        claimed += poll.wanted;
        return poll;
    }

    private void go(Poll poll) {
        var unused = propose.apply(poll.call).whenComplete((done, failure) -> came(poll, done, failure));
    }

    /** Handles the reply to a proposed poll. If it found nothing and has time left, it waits again. */
    private void came(Poll poll, @Nullable Reply reply, @Nullable Throwable failure) {
        List<Poll> through;
        boolean vain = reply instanceof QueueReply.Received received && received.count() == 0;
        // A kept reply whose messages were deleted stays empty. To ask again would keep messages from other polls.
        boolean again = vain && !answered.test(poll.call.requestId());
        synchronized (this) {
            claimed -= poll.wanted;
            if (failure == null && poll.piggybacked == vain) {
                piggybackingPays = !vain;
            }
            again = again
                    && !closed
                    && steadyMillis.getAsLong() < poll.untilMillis
                    && !poll.isUnheard()
                    && isNewest(poll);
            if (!again) {
                newest.remove(poll.call.requestId(), poll);
            } else {
                parked.addFirst(poll);
                count();
                park(poll);
            }
            through = admit();
        }
        if (!again) {
            poll.finish(reply, failure);
        }
        through.forEach(this::go);
    }

    private void park(Poll poll) {
        poll.timeout = timer.newTimeout(
                timeout -> leave(poll),
                Math.max(1, poll.untilMillis - steadyMillis.getAsLong()),
                TimeUnit.MILLISECONDS);
        if (!poll.watched) {
            poll.watched = true;
            var unused = poll.result.whenComplete((done, failure) -> {
                if (poll.result.isCancelled()) {
                    leave(poll);
                }
            });
        }
    }

    /** Ends a poll that is not parked, with the reason if messages exist but are held back. Call without the lock. */
    private void answerEmpty(Poll poll) {
        Reply nothing;
        synchronized (this) {
            poll.unpark();
            nothing = new QueueReply.Received(List.of(), level.reason());
        }
        if (!poll.result.isDone()) {
            var unused = confirmations
                    .since(poll.arrivalMark)
                    .whenComplete((done, failure) -> poll.finish(nothing, failure));
        }
    }

    private void leave(Poll poll) {
        synchronized (this) {
            if (!removeParked(poll)) {
                return;
            }
            newest.remove(poll.call.requestId(), poll);
        }
        answerEmpty(poll);
    }

    private boolean removeParked(Poll poll) {
        for (Iterator<Poll> each = parked.iterator(); each.hasNext(); ) {
            if (each.next() == poll) {
                each.remove();
                count();
                return true;
            }
        }
        return false;
    }

    /** Updates the counters. Call under the lock whenever a poll was added or removed. */
    private void count() {
        share.setWaiting(parked.size());
        waiting = parked.size();
    }

    /** Records the latest poll of a request id, and returns the previous one if it is still here. */
    private @Nullable Poll remember(Poll poll) {
        RequestId id = poll.call.requestId();
        return id.equals(RequestId.NONE) ? null : newest.put(id, poll);
    }

    private boolean isNewest(Poll poll) {
        Poll newer = newest.get(poll.call.requestId());
        return newer == null || newer == poll;
    }

    private void watchDue() {
        if (level.dueMillis() == Long.MAX_VALUE || (dueTimeout != null && dueTimeoutMillis <= level.dueMillis())) {
            return;
        }
        cancelDue();
        dueTimeoutMillis = level.dueMillis();
        dueTimeout = timer.newTimeout(
                timeout -> due(), Math.max(1, dueTimeoutMillis - logMillis.getAsLong()), TimeUnit.MILLISECONDS);
    }

    private void due() {
        List<Poll> through;
        synchronized (this) {
            dueTimeout = null;
            dueTimeoutMillis = Long.MAX_VALUE;
            through = admit();
        }
        through.forEach(this::go);
    }

    private void cancelDue() {
        if (dueTimeout != null) {
            dueTimeout.cancel();
            dueTimeout = null;
            dueTimeoutMillis = Long.MAX_VALUE;
        }
    }

    private static ProposeFailure gone() {
        return ProposeFailure.notLeader("the resource is no longer served here", Optional.empty());
    }
}
