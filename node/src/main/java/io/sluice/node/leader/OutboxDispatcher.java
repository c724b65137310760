package io.sluice.node.leader;

import io.sluice.node.command.Command;
import io.sluice.node.command.OutboxMessage;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TabletQuery;
import io.sluice.node.command.TabletReply;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.Limits;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.TabletId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Delivers the messages in the outbox of one led tablet to their target tablets (ADR 0040). Each target gets one batch
 * at a time, from the front of its channel; the next one follows when the outbox has recorded the outcome. All state is
 * in the rows, so a new leader continues where the previous one stopped, and the target ignores batches that it already
 * has. The commands have no request id, because the inbox recognises repeated batches for longer than the two minutes
 * for which replies are stored.
 */
public final class OutboxDispatcher implements Duty {
    private static final long CARRY_SECONDS = 10;
    private static final long PAUSE_MILLIS = 200;
    /** Maximum number of callers that wait for deliveries; a caller counts once per target tablet. */
    private static final int WAITING_MAX = 10_000;

    private final LeaderContext context;
    private final Set<TabletId> busy = new TreeSet<>();
    private final Set<TabletId> noticed = new TreeSet<>();
    private final List<Waiting> waiting = new ArrayList<>();
    private long reads;
    private boolean ended;

    OutboxDispatcher(LeaderContext context) {
        this.context = context;
    }

    @Override
    public void notice(Effect effect) {
        if (effect instanceof Effect.Outgoing outgoing) {
            notice(outgoing.to());
        }
    }

    /**
     * A caller that waits until a tablet has accepted what is in the outbox for it.
     *
     * @param since number of outbox reads before the caller arrived; the next read includes what it waits for
     */
    private record Waiting(TabletId to, long since, CompletableFuture<Void> taken) {}

    /**
     * Completes when each target tablet has accepted the current content of its channel, as far as it fits one batch,
     * or cannot accept it now. Already complete if the outbox is empty or too many callers wait.
     */
    public synchronized CompletableFuture<Void> taken() {
        if (busy.isEmpty() || ended || waiting.size() >= WAITING_MAX) {
            return CompletableFuture.completedFuture(null);
        }
        List<CompletableFuture<Void>> all = new ArrayList<>();
        for (TabletId to : busy) {
            if (context.router().get().unavailable().contains(to)) {
                continue;
            }
            Waiting one = new Waiting(to, reads, new CompletableFuture<>());
            waiting.add(one);
            all.add(one.taken());
        }
        return CompletableFuture.allOf(all.toArray(CompletableFuture[]::new));
    }

    /**
     * Completes the callers that wait for a tablet and arrived before the given read; {@link Long#MAX_VALUE} for all.
     */
    private void tell(TabletId to, long read) {
        List<Waiting> told = new ArrayList<>();
        synchronized (this) {
            for (Waiting one : waiting) {
                if (one.to().equals(to) && one.since() < read) {
                    told.add(one);
                }
            }
            waiting.removeAll(told);
        }
        told.forEach(one -> one.taken().complete(null));
    }

    /** Starts delivery to a tablet for which the outbox holds messages. Cheap; never blocks. */
    void notice(TabletId to) {
        synchronized (this) {
            if (ended || !busy.add(to)) {
                noticed.add(to);
                return;
            }
        }
        context.executor().execute(() -> carry(to));
    }

    @Override
    public void end() {
        List<Waiting> told;
        synchronized (this) {
            ended = true;
            told = List.copyOf(waiting);
            waiting.clear();
        }
        told.forEach(one -> one.taken().complete(null));
    }

    private void carry(TabletId to) {
        if (isEnded()) {
            return;
        }
        long read = nextRead();
        Optional<TabletReply.OutboxBatch> front = context.read(
                        new TabletQuery.Outbox(to, Limits.OUTBOX_BATCH_MAX, Limits.OUTBOX_BATCH_BYTES_MAX),
                        TabletReply.OutboxBatch.class)
                .filter(messages -> !messages.messages().isEmpty());
        if (front.isEmpty()) {
            rest(to);
            return;
        }
        TabletReply.OutboxBatch batch = front.get();
        Command accept = new TabletCommand.Accept(context.tablet(), batch.first(), toSend(to, batch));
        long deadlineNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(CARRY_SECONDS);
        var unused = context.router()
                .get()
                .execute(to, RequestId.NONE, accept, deadlineNanos, OptionalLong.empty())
                .whenComplete((taken, failure) -> tell(to, failure == null ? read : Long.MAX_VALUE))
                .thenCompose(reply -> settle(to, batch, reply, deadlineNanos))
                .whenComplete((settled, failure) -> next(to, failure));
    }

    /** The catalog refuses every message of a queue, so its log needs no payloads. */
    private static List<OutboxMessage> toSend(TabletId to, TabletReply.OutboxBatch batch) {
        return batch.messages().stream()
                .map(one -> to.equals(TabletId.CATALOG) && one instanceof OutboxMessage.Message message
                        ? message.with(message.snapshot().withoutPayload())
                        : one)
                .toList();
    }

    private CompletableFuture<Reply> settle(
            TabletId to, TabletReply.OutboxBatch batch, Reply reply, long deadlineNanos) {
        if (!(reply instanceof TabletReply.Accepted accepted)) {
            return CompletableFuture.failedFuture(
                    new IllegalStateException(to + " answers outbox messages with " + reply));
        }
        List<Long> refused = accepted.refused();
        return refused.isEmpty()
                ? settle(to, batch, refused, List.of())
                : new ReplacementTargets(context.router().get(), deadlineNanos)
                        .find(to, batch, refused)
                        .thenCompose(replacements -> settle(to, batch, refused, replacements));
    }

    private CompletableFuture<Reply> settle(
            TabletId to,
            TabletReply.OutboxBatch batch,
            List<Long> refused,
            List<TabletCommand.Replacement> replacements) {
        Command settle =
                new TabletCommand.Settle(to, batch.first(), batch.messages().size(), refused, replacements);
        return context.propose(settle);
    }

    private void next(TabletId to, @Nullable Throwable failure) {
        if (isEnded()) {
            return;
        }
        if (failure == null) {
            context.executor().execute(() -> carry(to));
        } else {
            // The target has no leader, or this node no longer leads. Whatever is not settled stays in the outbox.
            context.timer()
                    .newTimeout(
                            timeout -> {
                                if (!isEnded()) {
                                    context.executor().execute(() -> carry(to));
                                }
                            },
                            PAUSE_MILLIS,
                            TimeUnit.MILLISECONDS);
        }
    }

    /** Ends delivery to a tablet whose channel was empty, or reads again if messages were reported meanwhile. */
    private void rest(TabletId to) {
        boolean again;
        synchronized (this) {
            again = noticed.remove(to);
            if (!again) {
                busy.remove(to);
            }
        }
        if (again) {
            context.executor().execute(() -> carry(to));
        } else {
            tell(to, Long.MAX_VALUE);
        }
    }

    private synchronized long nextRead() {
        return ++reads;
    }

    private synchronized boolean isEnded() {
        return ended;
    }
}
