package io.sluice.node.worker.source;

import io.sluice.api.v1.Message;
import io.sluice.node.api.call.CallMemory;
import io.sluice.node.api.call.Failures;
import io.sluice.node.api.queue.ReadableMessages;
import io.sluice.node.api.queue.ReadableMessages.Shown;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.edge.queue.consume.ConsumeServices;
import io.sluice.node.edge.queue.consume.RetriedCommand;
import io.sluice.node.edge.queue.message.MessageView;
import io.sluice.node.edge.queue.message.OmittedPayloads;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.model.queue.Receipt;
import io.sluice.node.model.queue.WaitMode;
import io.sluice.node.raft.propose.Batch;
import io.sluice.node.worker.pipe.Outcome;
import io.sluice.node.worker.pipe.PipeContext;
import io.sluice.node.worker.pipe.PipeHealth;
import io.sluice.node.worker.pipe.RecordFilter;
import io.sluice.node.worker.pipe.RunningSteps;
import io.sluice.node.worker.pipe.Source;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A queue as the source of a pipe. Without a window each receive is one batch, so the messages that a FIFO queue hands
 * out together stay in one call. Confined to the pipe's executor.
 */
public final class QueueSource implements Source<Message> {
    private static final long POLL_WAIT_MILLIS = 20_000;

    /** A receive takes one commit, so a backlog needs several at a time. An idle queue has one. */
    private static final int POLLS_MAX = 16;

    /** A batch of this size does not wait to fill, since an event could not hold more. */
    private static final long FULL_BYTES = 4 << 20;

    /** More than the reply to a receive carries unasked. */
    private static final long REPLY_BYTES = 32 << 10;

    private static final long REPLY_BYTES_PER_MESSAGE = 2 << 10;

    private final PipeContext context;
    private final ConsumeServices shared;
    private final LocatedResource queue;
    private final Settings settings;
    private final PipeHealth health;
    private final Executor serial;
    private final MessageView view;
    private final PipeLeases leases;
    private final RecordFilter filter;
    private final FilteredMessages filtered;
    private final Set<RetriedCommand> polls = new LinkedHashSet<>();
    private final Deque<Received> ready = new ArrayDeque<>();
    private Runnable changed = () -> {};
    private Optional<Received> filling = Optional.empty();
    private int wanted;
    private int batchSize = 1;
    private boolean active;
    private boolean backlog;
    private boolean resting;
    private boolean closed;

    /** @param window how long a batch may wait to fill */
    public record Settings(int batchSize, Duration window) {}

    public QueueSource(PipeContext context, ConsumeServices shared, Settings settings) {
        this.context = context;
        this.shared = shared;
        this.queue = context.source();
        this.settings = settings;
        this.health = context.health();
        this.serial = context.serial();
        this.view = shared.viewOfAll();
        this.filter = RecordFilter.of(context.pipe());
        this.leases = new PipeLeases(context, shared);
        this.filtered = new FilteredMessages(context, leases);
    }

    @Override
    public void start(Runnable given) {
        changed = given;
    }

    @Override
    public void want(int batches, int itemsMax) {
        wanted = batches;
        batchSize = Math.min(settings.batchSize(), itemsMax);
        if (batches == 0) {
            filling.ifPresent(ready::add);
            filling = Optional.empty();
        }
        while (ready.size() > batches) {
            ready.removeLast().giveBack();
        }
        int pollsMax = backlog && settings.window().isZero() ? POLLS_MAX : 1;
        while (!resting && polls.size() < Math.min(pollsMax, wanted - ready.size())) {
            poll();
        }
    }

    @Override
    public void setActive(boolean now) {
        active = now;
    }

    @Override
    public Optional<Batch<Message>> next() {
        return Optional.ofNullable(ready.poll());
    }

    @Override
    public void tick() {
        resting = false;
        leases.tick();
        if (polls.isEmpty()) {
            finishIfDue();
        }
    }

    @Override
    public CompletableFuture<?> close() {
        closed = true;
        want(0, batchSize);
        List.copyOf(polls).forEach(RetriedCommand::cancel);
        return leases.giveBackAll();
    }

    private void poll() {
        int count = Math.max(
                1, batchSize - filling.map(batch -> batch.receipts.size()).orElse(0));
        MemoryBudget.Reservation memory = shared.memoryFor(queue);
        if (leases.room() < (polls.size() + 1) * count
                || shared.receipts().unready() != null
                || !memory.hasRoomFor(OmittedPayloads.COPIES * (REPLY_BYTES + REPLY_BYTES_PER_MESSAGE * count))) {
            resting = true;
            return;
        }
        var receive = new QueueCommand.Receive(
                queue.id(),
                count,
                OptionalLong.of(TimeUnit.SECONDS.toMillis(PipeLeases.LEASE_SECONDS)),
                WaitMode.LONG,
                "",
                context.pipe().group());
        long waitMillis = filling.map(Received::millisLeft).orElse(POLL_WAIT_MILLIS);
        RetriedCommand poll =
                shared.send(queue, receive, OptionalLong.of(Math.max(1, Math.min(POLL_WAIT_MILLIS, waitMillis))));
        polls.add(poll);
        var unused = poll.result()
                .thenComposeAsync(
                        reply -> read(QueueRouting.expect(QueueReply.Received.class, reply, queue.name()), memory),
                        serial)
                .whenCompleteAsync((messages, thrown) -> polled(poll, memory, messages, thrown), serial);
    }

    /** Completes on {@code serial} with the messages that can be delivered. All others are given back. */
    private CompletableFuture<List<Shown>> read(QueueReply.Received reply, MemoryBudget.Reservation memory) {
        leases.add(reply.receipts());
        if (reply.omitted().isEmpty()) {
            return CompletableFuture.completedFuture(show(reply.messages(), reply.receipts(), List.of()));
        }
        return memory.growTo(OmittedPayloads.COPIES * reply.nextReadBytes(), CallMemory.WAIT_MAX)
                .thenCompose(reserved -> shared.read(queue, reply.omitted()))
                .handleAsync(
                        (rest, thrown) -> rest instanceof QueueReply.Received read
                                ? show(
                                        Stream.concat(reply.messages().stream(), read.messages().stream())
                                                .toList(),
                                        reply.receipts(),
                                        read.omitted())
                                : show(reply.messages(), reply.receipts(), reply.omitted()),
                        serial);
    }

    private List<Shown> show(
            List<QueueReply.ReceivedOne> messages, List<Receipt> leased, List<QueueReply.ReceivedOne> unread) {
        ReadableMessages readable = view.show(queue, messages, unread);
        Set<Receipt> others = new LinkedHashSet<>(leased);
        readable.shown().forEach(one -> others.remove(receipt(one)));
        if (!readable.withheld().isEmpty()) {
            QueueCommand.ReportUnreadable report = readable.report(queue);
            report.receipts().forEach(others::remove);
            leases.forget(report.receipts());
            var unused = shared.release(queue, report);
            health.failed(readable.notice());
        }
        var unused = leases.giveBack(List.copyOf(others));
        return readable.shown();
    }

    private void polled(
            RetriedCommand poll,
            MemoryBudget.Reservation memory,
            @Nullable List<Shown> messages,
            @Nullable Throwable thrown) {
        polls.remove(poll);
        if (messages == null || messages.isEmpty()) {
            memory.close();
            backlog = false;
            resting = true;
            if (thrown != null && !closed) {
                health.failed(Failures.error(thrown).text());
            }
        } else {
            backlog = messages.size() >= batchSize || queue.isFifo();
            addPassing(messages, memory);
        }
        finishIfDue();
        if (closed) {
            want(0, batchSize);
        }
        changed.run();
    }

    private void addPassing(List<Shown> messages, MemoryBudget.Reservation memory) {
        List<Shown> passing = new ArrayList<>();
        List<Receipt> others = new ArrayList<>();
        for (Shown one : messages) {
            if (filter.passes(one.message().getBody())) {
                passing.add(one);
            } else {
                others.add(receipt(one));
            }
        }
        if (active) {
            filtered.delete(others);
        } else if (!others.isEmpty()) {
            // A poll can outlast the permission to delete.
            var unused = leases.giveBack(others);
        }
        if (passing.isEmpty()) {
            memory.close();
            return;
        }
        Received batch = filling.orElseGet(Received::new);
        batch.add(passing, memory);
        filling = Optional.of(batch);
    }

    private void finishIfDue() {
        if (filling.filter(Received::isDue).isPresent()) {
            filling.ifPresent(ready::add);
            filling = Optional.empty();
        }
    }

    private static Receipt receipt(Shown message) {
        return new Receipt(message.stored().sequence(), message.stored().lease());
    }

    private final class Received implements Batch<Message> {
        private final long dueNanos = context.nowNanos() + settings.window().toNanos();
        private final List<Message> messages = new ArrayList<>();
        private final List<Receipt> receipts = new ArrayList<>();
        private final List<MemoryBudget.Reservation> memory = new ArrayList<>();
        private long bytes;

        void add(List<Shown> more, MemoryBudget.Reservation reserved) {
            long added = 0;
            for (Shown one : more) {
                messages.add(one.message());
                receipts.add(receipt(one));
                added += one.message().getSerializedSize();
            }
            reserved.countAnyway(OmittedPayloads.COPIES * added);
            memory.add(reserved);
            bytes += added;
        }

        long millisLeft() {
            return TimeUnit.NANOSECONDS.toMillis(dueNanos - context.nowNanos());
        }

        boolean isDue() {
            return messages.size() >= batchSize || bytes >= FULL_BYTES || millisLeft() <= 0;
        }

        void giveBack() {
            var unused = settle(Outcome.returned(receipts.size(), ""));
        }

        @Override
        public long position() {
            return RunningSteps.position(0, receipts.get(0).sequence());
        }

        @Override
        public List<Message> takeItems() {
            List<Message> taken = List.copyOf(messages);
            messages.clear();
            return taken;
        }

        @Override
        public void freeMemory() {
            memory.forEach(MemoryBudget.Reservation::close);
        }

        @Override
        public CompletableFuture<?> settle(Outcome outcome) {
            freeMemory();
            return leases.settle(receipts, outcome);
        }
    }
}
