package io.sluice.node.worker.link;

import io.sluice.api.v1.Message;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.raft.propose.Batch;
import io.sluice.node.worker.pipe.Outcome;
import io.sluice.node.worker.pipe.PipeContext;
import io.sluice.node.worker.pipe.RunningSteps;
import io.sluice.node.worker.pipe.Source;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A remote queue as the source of a pipe. Each receive there counts as an attempt, so a batch that the target cannot
 * take now is kept and its lease extended, and nothing more is received meanwhile. A message is deleted only after it
 * is delivered. Confined to the pipe's executor.
 */
final class RemoteSource implements Source<Message> {
    private static final int LEASE_SECONDS = 30;
    private static final long EXTEND_NANOS = TimeUnit.SECONDS.toNanos(LEASE_SECONDS) / 4;
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Of all running receives together, if each is as large as the last. */
    private static final long RECEIVED_BYTES_MAX = 4 << 20;

    private final PipeContext context;
    private final RemoteQueue queue;
    private final CallWindow polls;

    /** All batches that are leased: the ready ones, and those at the sink. */
    private final Set<Leased> leased = new LinkedHashSet<>();

    private final Deque<Leased> ready = new ArrayDeque<>();

    /** Receipts whose deletion got no answer. Their messages would come again, so it receives none meanwhile. */
    private final Deque<List<String>> undeleted = new ArrayDeque<>();

    private Runnable changed = () -> {};
    private long retryNanos;

    /** Until then it receives one at a time, or the messages behind a rejected one would share all its attempts. */
    private long singlyUntilNanos;

    /** Until then a poll does not clear the last error, because an undeleted message is still to return. */
    private long errorUntilNanos;

    private int deleting;
    private int batchSize = SqsJson.BATCH_MAX;
    private boolean active;
    private boolean failing;

    RemoteSource(PipeContext context, RemoteQueue queue) {
        this.context = context;
        this.queue = queue;
        this.singlyUntilNanos = context.nowNanos();
        this.errorUntilNanos = context.nowNanos();
        this.polls = new CallWindow(context.clockNanos());
    }

    @Override
    public void start(Runnable given) {
        changed = given;
    }

    @Override
    public void setActive(boolean now) {
        active = now;
        if (!active) {
            queue.abortReceives();
            var unused = giveBackReady();
        }
    }

    @Override
    public void want(int batches, int itemsMax) {
        while (active
                && undeleted.isEmpty()
                && deleting <= 2 * CallWindow.CALLS_MAX
                && polls.room() > 0
                && polls.running() + ready.size() < batches) {
            polls.begin();
            int count = context.nowNanos() - singlyUntilNanos < 0 ? 1 : batchSize;
            var unused = queue.receive(count, LEASE_SECONDS).whenCompleteAsync(this::polled, context.serial());
        }
    }

    private void polled(@Nullable List<Message> messages, @Nullable Throwable thrown) {
        if (messages == null) {
            polls.failed();
            batchSize = 1; // the response may have been too large for the line or the memory
            failed(thrown);
        } else if (messages.isEmpty()) {
            polls.succeeded(1);
        } else {
            Leased batch = new Leased(messages);
            polls.succeeded((int) (RECEIVED_BYTES_MAX / batch.bytes));
            batchSize = Math.min(SqsJson.BATCH_MAX, 2 * batchSize);
            leased.add(batch);
            ready.add(batch);
        }
        if (messages != null && failing && context.nowNanos() - errorUntilNanos >= 0) {
            failing = false;
            context.health().recovered();
        }
        if (!active) {
            var unused = giveBackReady();
        }
        changed.run();
    }

    private void failed(@Nullable Throwable thrown) {
        if (active && thrown != null) {
            failing = true;
            context.health().failed(LinkFailure.of(thrown).text());
        }
    }

    @Override
    public Optional<Batch<Message>> next() {
        return Optional.ofNullable(ready.poll());
    }

    @Override
    public void tick() {
        long nowNanos = context.nowNanos();
        leased.forEach(batch -> batch.extendIfDue(nowNanos));
        if (!undeleted.isEmpty() && deleting == 0 && nowNanos - retryNanos >= 0) {
            var unused = retryDeletions();
        }
    }

    /** The first tries whether the remote is back. */
    private CompletableFuture<?> retryDeletions() {
        List<String> first = undeleted.getFirst();
        return delete(first).thenAccept(deleted -> {
            if (deleted) {
                undeleted.remove(first);
                while (!undeleted.isEmpty()) {
                    var unused = deleteOrKeep(undeleted.removeFirst());
                }
            }
        });
    }

    private CompletableFuture<?> deleteOrKeep(List<String> receipts) {
        return delete(receipts).thenAccept(deleted -> {
            if (!deleted) {
                undeleted.add(receipts);
            }
        });
    }

    /**
     * Completes on the executor, with whether the remote has answered. A message whose entry has failed comes again,
     * and its key drops it; to repeat that entry until it succeeds could stop the link for ever.
     */
    private CompletableFuture<Boolean> delete(List<String> receipts) {
        deleting++;
        return queue.delete(receipts)
                .handleAsync(
                        (done, thrown) -> {
                            deleting--;
                            retryNanos = context.nowNanos() + RETRY_NANOS;
                            failed(thrown);
                            if (thrown != null && LinkFailure.of(thrown).code().equals(LinkFailure.ENTRY_FAILED)) {
                                errorUntilNanos = context.nowNanos() + TimeUnit.SECONDS.toNanos(2L * LEASE_SECONDS);
                                return true;
                            }
                            return thrown == null;
                        },
                        context.serial());
    }

    @Override
    public CompletableFuture<?> close() {
        active = false;
        queue.abortReceives();
        return giveBackReady();
    }

    private CompletableFuture<?> giveBackReady() {
        List<Leased> all = List.copyOf(ready);
        ready.clear();
        return Futures.each(all, Leased::giveBack);
    }

    private static List<String> receipts(List<Message> messages) {
        return messages.stream().map(Message::getReceiptHandle).toList();
    }

    private final class Leased implements Batch<Message> {
        private final MemoryBudget.Reservation memory;
        private final long bytes;
        private final long receivedNanos = context.nowNanos();

        /** Those that are not delivered yet. */
        private List<Message> messages;

        private long extendedNanos = context.nowNanos();
        private boolean extending;

        Leased(List<Message> messages) {
            this.messages = messages;
            this.bytes = messages.stream().mapToLong(Message::getSerializedSize).sum();
            this.memory =
                    context.services().parts().memory().open(context.pipe().account());
            memory.countAnyway(2 * bytes); // with their copies at the sink
        }

        void extendIfDue(long nowNanos) {
            if (!extending && nowNanos - extendedNanos > EXTEND_NANOS) {
                extending = true;
                extendedNanos = nowNanos;
                var unused = queue.hide(receipts(messages), LEASE_SECONDS)
                        .whenCompleteAsync((done, thrown) -> extending = false, context.serial());
            }
        }

        CompletableFuture<?> giveBack() {
            forget();
            return queue.hide(receipts(messages), 0).exceptionally(comeBackByThemselves -> null);
        }

        private void forget() {
            leased.remove(this);
            memory.close();
        }

        @Override
        public long position() {
            return RunningSteps.position(
                    0, Integer.toUnsignedLong(messages.get(0).getMessageId().hashCode()));
        }

        @Override
        public List<Message> takeItems() {
            long waitedMillis = TimeUnit.NANOSECONDS.toMillis(context.nowNanos() - receivedNanos);
            return messages.stream()
                    .map(message -> MessageCopies.after(waitedMillis, message))
                    .toList();
        }

        @Override
        public void freeMemory() {}

        /** A rejected message returns when its lease ends. The rest waits with it, or it could overtake that one. */
        @Override
        public CompletableFuture<?> settle(Outcome outcome) {
            Map<Boolean, List<Message>> byDelivery = IntStream.range(0, messages.size())
                    .boxed()
                    .collect(Collectors.partitioningBy(
                            i -> outcome.results().get(i) == Outcome.Result.DELIVERED,
                            Collectors.mapping(messages::get, Collectors.toList())));
            List<Message> delivered = byDelivery.getOrDefault(true, List.of());
            messages = byDelivery.getOrDefault(false, List.of());
            CompletableFuture<?> rest = CompletableFuture.allOf();
            boolean rejected = outcome.count(Outcome.Result.FAILED) > 0;
            if (rejected && context.source().isFifo()) {
                singlyUntilNanos = context.nowNanos() + TimeUnit.SECONDS.toNanos(2L * LEASE_SECONDS);
            }
            if (messages.isEmpty() || rejected) {
                forget();
            } else if (active) {
                ready.addLast(this);
            } else {
                rest = giveBack();
            }
            return delivered.isEmpty() ? rest : CompletableFuture.allOf(rest, deleteOrKeep(receipts(delivered)));
        }
    }
}
