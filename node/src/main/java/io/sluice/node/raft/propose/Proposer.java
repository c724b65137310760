package io.sluice.node.raft.propose;

import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.Reply;
import io.sluice.node.model.Limits;
import io.sluice.node.model.RequestId;
import io.sluice.node.raft.api.PiggybackedReceive;
import io.sluice.node.raft.api.ProposeFailure;
import io.sluice.node.raft.api.RaftLimits;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jctools.queues.MpscUnboundedArrayQueue;
import org.jspecify.annotations.Nullable;

/**
 * Group commit of one tablet: all waiting commands become one log entry, and commands wait because the number of
 * entries in flight is limited. A caller that adds a command submits the next entry if a slot is free; otherwise the
 * thread that frees a slot does. {@link Linger} may delay it. Only one thread assembles entries at a time; the others
 * enqueue their commands and return. Commands whose callers have given up are dropped, otherwise an overloaded tablet
 * would only work on requests that nobody waits for.
 */
public final class Proposer {
    /** Maximum number of commands in an entry; bounds the time that applying it takes. */
    static final int COMMANDS_MAX = 2_000;

    /**
     * Encoded size up to which commands share an entry. It holds two full puts of a stream, because an entry costs the
     * same fsyncs and hand-overs whatever its size. Ratis rejects entries above 4 MiB.
     */
    static final int ENTRY_BYTES_MAX = (2 << 20) + 65_536;

    /** An entry takes no further command once the rows of its commands may take this much heap. */
    static final long ROW_BYTES_MAX = 16 << 20;

    /** Commands that add no data may exceed the limit on waiting bytes by the limit divided by this. */
    private static final int RESERVE_DIVISOR = 4;

    /** Chunk size of the queue of waiting commands, whose total is limited in bytes. */
    private static final int CHUNK = 512;

    private final ProposalTarget polls;
    private final RaftLimits limits;
    private final LogClock clock;
    private final Executor channel;
    private final TabletMeters meters;
    private final MpscUnboundedArrayQueue<Proposal> waiting = new MpscUnboundedArrayQueue<>(CHUNK);
    private final AtomicLong waitingBytes = new AtomicLong();
    private final AtomicInteger inFlight = new AtomicInteger();
    private final AtomicInteger drains = new AtomicInteger();
    private final Linger linger = new Linger();
    private final AtomicBoolean lingering = new AtomicBoolean();
    private final Queue<Batch> flying = new ConcurrentLinkedQueue<>();

    /** The last entry that got no response in time. Commands are refused for as long as it is in flight. */
    private volatile @Nullable Batch overdue;

    public Proposer(ProposalTarget polls, RaftLimits limits, LogClock clock, Executor channel, TabletMeters meters) {
        this.polls = polls;
        this.limits = limits;
        this.clock = clock;
        this.channel = channel;
        this.meters = meters;
        meters.gaugeWaiting(waitingBytes);
    }

    /** The tablet as the proposer needs it. */
    public interface ProposalTarget {
        /** Why nothing can be proposed now; null if it can. */
        @Nullable
        ProposeFailure refusal();

        /** Receives that may be appended to an entry with these commands. */
        List<PiggybackedReceive> piggybackedReceives(List<Entry.Item> entry);

        /** Appends an entry to the log. */
        CompletableFuture<RaftClientReply> append(Batch batch);

        /** Runs a task on the tablet's callback thread after a delay. */
        void schedule(Runnable task, long delayNanos);
    }

    public CompletableFuture<Reply> propose(RequestId requestId, Command command, byte[] encodedItem) {
        ProposeFailure refusal = refusal();
        if (refusal == null) {
            refusal = reserve(command, encodedItem);
        }
        if (refusal != null) {
            return CompletableFuture.failedFuture(refusal);
        }
        Proposal proposal = new Proposal(requestId, command, encodedItem);
        waiting.offer(proposal);
        if (inFlight.get() < limits.entriesInFlightMax()) {
            drain();
        }
        return proposal;
    }

    /** Completes the proposals of a batch that was applied here; called on the tablet's callback thread. */
    public void replied(Batch batch, List<Reply> replies) {
        long nowNanos = System.nanoTime();
        linger.committed(batch.calls() + waiting.size(), nowNanos - batch.submittedNanos(), nowNanos);
        batch.reply(replies);
        meters.committed(batch, nowNanos);
        release(batch);
    }

    /** Fails all commands if this node no longer leads, so that its next term begins with no entry in flight. */
    public void leadershipChanged() {
        if (polls.refusal() != null) {
            for (Batch batch : flying) {
                if (!batch.isApplied()) {
                    batch.fail(ProposeFailure.unknown("the lead was lost"));
                    release(batch);
                }
            }
        }
        drain();
    }

    /** Fails entries that have been in flight for too long, and the commands that wait behind them. */
    public void expire(long nowNanos) {
        Batch oldest = flying.peek();
        if (oldest == null || !isLate(oldest, nowNanos)) {
            overdue = null;
            return;
        }
        overdue = oldest;
        for (Batch batch : flying) {
            if (isLate(batch, nowNanos)) {
                channel.execute(() -> batch.fail(ProposeFailure.unknown("the log gave no answer in time")));
            }
        }
        drain();
    }

    private boolean isLate(Batch batch, long nowNanos) {
        return nowNanos - batch.submittedNanos() > limits.unansweredMax().toNanos();
    }

    private @Nullable ProposeFailure reserve(Command command, byte[] encodedItem) {
        if (encodedItem.length > Limits.COMMAND_BYTES_MAX) {
            return ProposeFailure.overloaded("a command of " + encodedItem.length + " bytes is larger than "
                    + Limits.COMMAND_BYTES_MAX + " and fits no entry");
        }
        int weight = Proposal.weightBytes(encodedItem);
        long max = limits.waitingBytesMax();
        // Sends alone must not block commands that remove messages.
        if (waitingBytes.addAndGet(weight) > (command.addsData() ? max : max + max / RESERVE_DIVISOR)) {
            waitingBytes.addAndGet(-weight);
            return ProposeFailure.overloaded("more than " + limits.waitingBytesMax() + " bytes of commands wait");
        }
        return null;
    }

    /**
     * Submits or fails what is waiting. Any thread may call this; if another thread is already draining, it is told to
     * run once more and the caller returns.
     */
    private void drain() {
        if (drains.getAndIncrement() != 0) {
            return;
        }
        int seen = 1;
        do {
            ProposeFailure refusal = refusal();
            if (refusal != null) {
                failWaiting(refusal);
            } else {
                submitWaiting();
            }
            seen = drains.addAndGet(-seen);
        } while (seen != 0);
    }

    private @Nullable ProposeFailure refusal() {
        // Leadership comes first: callers go to another node after NOT_LEADER, but stay after OVERLOADED.
        ProposeFailure notLeader = polls.refusal();
        Batch late = overdue;
        if (notLeader != null || late == null || !flying.contains(late)) {
            return notLeader;
        }
        return ProposeFailure.overloaded("the log does not move");
    }

    private void failWaiting(ProposeFailure refusal) {
        List<Proposal> refused = new ArrayList<>();
        for (Proposal next = take(); next != null; next = take()) {
            refused.add(next);
        }
        if (!refused.isEmpty()) {
            channel.execute(() -> refused.forEach(each -> each.completeExceptionally(refusal)));
        }
    }

    private void submitWaiting() {
        while (inFlight.get() < limits.entriesInFlightMax() && !lingers()) {
            Batch batch = assemble();
            if (batch == null) {
                return;
            }
            inFlight.incrementAndGet();
            flying.add(batch);
            CompletableFuture<RaftClientReply> unused =
                    polls.append(batch).whenComplete((reply, thrown) -> answered(batch, reply, thrown));
        }
    }

    /** An operator who allows several entries in flight prefers a short wait to large entries. */
    private boolean lingers() {
        long leftNanos = limits.entriesInFlightMax() > 1
                ? 0
                : linger.leftNanos(waiting.size(), waitingBytes.get(), System.nanoTime());
        if (leftNanos > 0 && lingering.compareAndSet(false, true)) {
            polls.schedule(this::endLinger, leftNanos);
        }
        return leftNanos > 0;
    }

    private void endLinger() {
        lingering.set(false);
        drain();
    }

    /** Assembles the next entry from as many waiting commands as fit. Null if nothing waits. */
    private @Nullable Batch assemble() {
        Proposal first = take();
        if (first == null) {
            return null;
        }
        List<Proposal> proposals = new ArrayList<>();
        List<Entry.Item> items = new ArrayList<>();
        int size = EntryBytes.EMPTY + EntryBytes.sizeOf(first.encodedItem());
        proposals.add(first);
        items.add(first.item());
        long rowBytes = first.item().command().rowBytesMax();
        while (proposals.size() < COMMANDS_MAX && rowBytes < ROW_BYTES_MAX) {
            Proposal next = takeUpTo(ENTRY_BYTES_MAX - size);
            if (next == null) {
                break;
            }
            size += EntryBytes.sizeOf(next.encodedItem());
            rowBytes += next.item().command().rowBytesMax();
            proposals.add(next);
            items.add(next.item());
        }
        int calls = proposals.size();
        for (PiggybackedReceive piggybacked : polls.piggybackedReceives(Collections.unmodifiableList(items))) {
            byte[] encodedItem = piggybacked.encodedItem().array();
            Proposal joined = new Proposal(piggybacked.requestId(), piggybacked.command(), encodedItem);
            var unused = joined.whenComplete(piggybacked.answered());
            size += EntryBytes.sizeOf(encodedItem);
            proposals.add(joined);
            items.add(joined.item());
        }
        long stampMillis = clock.stamp();
        byte[] bytes = EntryBytes.assemble(stampMillis, proposals, size);
        return new Batch(
                proposals,
                calls,
                new Entry(stampMillis, items),
                UnsafeByteOperations.unsafeWrap(bytes),
                System.nanoTime());
    }

    private @Nullable Proposal takeUpTo(int bytesLeft) {
        Proposal next = first();
        return next == null || EntryBytes.sizeOf(next.encodedItem()) > bytesLeft ? null : remove();
    }

    private @Nullable Proposal take() {
        return first() == null ? null : remove();
    }

    /** The first waiting command whose caller has not given up. */
    private @Nullable Proposal first() {
        Proposal next = waiting.peek();
        while (next != null && next.isDone()) {
            var unused = remove();
            meters.abandoned();
            next = waiting.peek();
        }
        return next;
    }

    private Proposal remove() {
        Proposal next = waiting.remove();
        waitingBytes.addAndGet(-next.weightBytes());
        return next;
    }

    /**
     * Handles Ratis's answer. A success needs no action: the replies were sent when the entry was applied, just before.
     */
    private void answered(Batch batch, @Nullable RaftClientReply reply, @Nullable Throwable thrown) {
        if (batch.isApplied()) {
            return;
        }
        ProposeFailure failure = Failures.ofWrite(batch, reply, thrown);
        channel.execute(() -> {
            batch.fail(failure);
            release(batch);
        });
    }

    private void release(Batch batch) {
        if (batch.finish()) {

            flying.remove(batch);
            inFlight.decrementAndGet();
            drain();
        }
    }
}
