package io.sluice.node.edge.queue.consume;

import io.sluice.api.v1.ConsumeMessages;
import io.sluice.api.v1.ConsumeResponse;
import io.sluice.api.v1.ConsumeStart;
import io.sluice.node.api.call.CallMemory;
import io.sluice.node.api.call.Failures;
import io.sluice.node.api.queue.ReadableMessages;
import io.sluice.node.api.queue.UnsettledMessages;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.cluster.memory.MemoryBudget.Reservation;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueCommand.VisibilityChange;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.queue.message.MessageView;
import io.sluice.node.edge.queue.message.OmittedPayloads;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.model.Limits;
import io.sluice.node.model.queue.Receipt;
import io.sluice.node.model.queue.WaitMode;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Polls messages for one stream: one poll at a time, for at most the client's credit, and only while the transport
 * accepts more. Messages are pushed at once and never buffered here. Runs in the stream's
 * {@code SynchronizationContext}.
 */
final class ConsumePolls {
    private static final long POLL_WAIT_MILLIS = 20_000;
    private static final int FIRST_POLL_MESSAGES = 10;

    /** A poll takes one commit, so its size bounds the rate of a stream. */
    private static final int POLL_MESSAGES_MAX = 1_000;

    /**
     * Target size of a poll, and maximum size of a pushed response unless its first message alone is larger. Clients
     * accept 4 MiB.
     */
    private static final int PUSH_BYTES_MAX = 1 << 20;
    /** An empty reply that arrives sooner than this did not wait for messages, so the next poll is delayed. */
    private static final long EMPTY_TOO_SOON_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long PAUSE_MILLIS = 200;

    private final ConsumeServices shared;
    private final ConsumeStream stream;
    private final LocatedResource queue;
    private final MessageView view;
    private final UnsettledMessages held;
    private final ConsumeNotices notices;
    private final QueuePresence presence;
    private final OptionalLong visibilityMillis;
    private final String consumer;
    private @Nullable RetriedCommand poll;
    /** Leased messages whose payloads must be read before the next poll. */
    private List<QueueReply.ReceivedOne> omitted = List.of();

    private long omittedBytes;

    /** What the last reply takes, until the transport asks for more. */
    private Reservation memory;

    private boolean reading;
    private boolean pausing;
    private int credit;
    private int messagesMax = FIRST_POLL_MESSAGES;

    ConsumePolls(
            ConsumeServices shared,
            ConsumeStream stream,
            LocatedResource queue,
            MessageView view,
            UnsettledMessages held,
            ConsumeStart start) {
        this.shared = shared;
        this.stream = stream;
        this.queue = queue;
        this.view = view;
        this.held = held;
        this.notices = new ConsumeNotices(shared, stream, held);
        this.presence = new QueuePresence(shared, stream, queue, () -> poll != null);
        this.visibilityMillis = visibilityMillis(start);
        this.credit = start.getCredit();
        this.consumer = start.getConsumerName();
        this.memory = shared.memoryFor(queue);
    }

    private static OptionalLong visibilityMillis(ConsumeStart start) {
        if (start.getHeartbeatSeconds() > 0) {
            return OptionalLong.of(TimeUnit.SECONDS.toMillis(LeaseKeeper.leaseSeconds(start)));
        }
        return start.hasVisibilityTimeout()
                ? OptionalLong.of(TimeUnit.SECONDS.toMillis(start.getVisibilityTimeout()))
                : OptionalLong.empty();
    }

    /** Number of messages that may still be pushed. */
    int credit() {
        return credit;
    }

    /** Adds credit for this many messages. */
    void grant(int messages) {
        credit += messages;
    }

    /** Starts a poll if there is credit and none is running. */
    void poll() {
        if (poll != null || reading || pausing) {
            return;
        }
        memory.close();
        memory = shared.memoryFor(queue);
        if (!omitted.isEmpty()) {
            reading = true;
            List<QueueReply.ReceivedOne> unread = omitted;
            var unused = memory.growTo(OmittedPayloads.COPIES * omittedBytes, CallMemory.WAIT_MAX)
                    .thenCompose(reserved -> shared.read(queue, unread))
                    .whenComplete((reply, thrown) -> stream.inOrder(() -> read(reply, thrown)));
        } else if (credit > 0) {
            receive();
        }
    }

    /** See {@link QueuePresence}. */
    void keepQueue() {
        presence.keep();
    }

    private void receive() {
        int most = memory.hasRoomFor((long) OmittedPayloads.COPIES * PUSH_BYTES_MAX) ? messagesMax : 1;
        var command = new QueueCommand.Receive(
                queue.id(), Math.min(credit, most), visibilityMillis, WaitMode.LONG, "", consumer);
        long startNanos = System.nanoTime();
        RetriedCommand sent = shared.send(queue, command, OptionalLong.of(POLL_WAIT_MILLIS));
        poll = sent;
        var unused =
                sent.result().whenComplete((reply, thrown) -> stream.inOrder(() -> polled(reply, thrown, startNanos)));
    }

    /**
     * Returns the messages of a FIFO queue that are leased but not yet pushed. The client has released a message, and
     * could not tell that they follow it in its message group.
     */
    void returnUnpushed() {
        if (queue.isFifo()) {
            returnOmitted();
        }
    }

    /** They stay if returning them would count as an attempt. */
    private void returnOmitted() {
        if (!omitted.isEmpty()) {
            List<Receipt> unpushed = new QueueReply.Received(omitted).receipts();
            omitted = List.of();
            held.settle(unpushed);
            credit += unpushed.size();
            giveBack(unpushed);
        }
    }

    /** Cancels the running poll, and returns the messages that the client can never have seen. */
    void stop() {
        presence.stop();
        returnOmitted();
        memory.close();
        RetriedCommand current = poll;
        if (current != null) {
            current.cancel();
        }
    }

    private void polled(@Nullable Reply reply, @Nullable Throwable thrown, long startNanos) {
        poll = null;
        if (reply instanceof QueueReply.Received received) {
            take(received, startNanos);
            notices.note(received.reason());
        } else if (!stream.isOver()) {
            retry(reply, thrown);
        }
        stream.proceed();
    }

    private void take(QueueReply.Received received, long startNanos) {
        List<Receipt> leased = received.receipts();
        long nowNanos = System.nanoTime();
        if (stream.isOver()) {
            giveBack(leased);
        } else if (!leased.isEmpty()) {
            credit -= leased.size();
            leased.forEach(receipt -> held.add(receipt, nowNanos));
            push(received);
        } else if (nowNanos - startNanos < EMPTY_TOO_SOON_NANOS) {
            pause();
        }
    }

    private void read(@Nullable Reply reply, @Nullable Throwable thrown) {
        reading = false;
        if (stream.isOver()) {
            return;
        }
        if (omitted.isEmpty()) {
            stream.proceed(); // they were returned meanwhile
            return;
        }
        if (reply instanceof QueueReply.Received received) {
            // Messages that were deleted meanwhile use no credit.
            credit += omitted.size() - received.receipts().size();
            push(received);
        } else {
            retry(reply, thrown);
        }
        stream.proceed();
    }

    private void retry(@Nullable Reply reply, @Nullable Throwable thrown) {
        if (reply instanceof Reply.Rejected rejected) {
            stream.fail(QueueErrors.rejected(rejected, queue.name()));
            return;
        }
        Throwable cause = Failures.cause(thrown == null ? new IllegalStateException("no messages") : thrown);
        if (cause instanceof ProposeFailure failure && failure.kind() == ProposeFailure.Kind.CUT_OFF) {
            // This node cannot reach the leader: the consumer reconnects to another node.
            stream.fail(Failures.error(cause));
        } else if (cause instanceof ProposeFailure || cause instanceof CancellationException) {
            // The tablet has no leader at the moment: keep the stream open and retry.
            pause();
        } else {
            stream.fail(Failures.error(cause));
        }
    }

    private void pause() {
        pausing = shared.later(
                () -> stream.inOrder(() -> {
                    pausing = false;
                    stream.proceed();
                }),
                PAUSE_MILLIS);
    }

    /** Returns messages that were never pushed. */
    private void giveBack(List<Receipt> leased) {
        if (!leased.isEmpty()) {
            var unused = shared.release(queue, shared.unseen(queue, VisibilityChange.releasing(leased)));
        }
    }

    private void push(QueueReply.Received received) {
        omitted = received.omitted();
        omittedBytes = received.nextReadBytes();
        ReadableMessages messages = view.show(queue, received.messages(), omitted);
        if (!messages.withheld().isEmpty()) {
            withhold(messages);
        }
        if (messages.shown().isEmpty()) {
            return;
        }
        ConsumeMessages.Builder batch = ConsumeMessages.newBuilder();
        long batchBytes = 0;
        long allBytes = 0;
        for (ReadableMessages.Shown shown : messages.shown()) {
            QueueReply.ReceivedOne one = shown.stored();
            int bytes = one.payload().size();
            // A client may settle a response in one request, which takes at most BATCH_ENTRIES_MAX receipts.
            if (batch.getMessagesCount() == Limits.BATCH_ENTRIES_MAX
                    || (batch.getMessagesCount() > 0 && batchBytes + bytes > PUSH_BYTES_MAX)) {
                send(batch);
                batch = ConsumeMessages.newBuilder();
                batchBytes = 0;
            }
            batch.addMessages(shown.message());
            if (held.isSession()) {
                batch.addFencingNumbers(one.lease());
            }
            batchBytes += bytes;
            allBytes += bytes;
        }
        memory.countAnyway(allBytes);
        send(batch);
        messagesMax = nextPollSize(received.messages().size(), allBytes);
    }

    private void withhold(ReadableMessages messages) {
        QueueCommand.ReportUnreadable report = messages.report(queue);
        held.settle(report.receipts());
        credit += report.receipts().size();
        if (queue.isFifo()) {
            omitted = List.of();
        }
        var unused = shared.send(queue, report, OptionalLong.empty());
        notices.noteUnreadable(messages.notice());
        pause(); // with a visibility timeout of 0 they come back at once
    }

    /** Polls grow only while they find much, so that a burst at a quiet queue is shared among its consumers. */
    private int nextPollSize(int messages, long bytes) {

        int byCount = Math.min(POLL_MESSAGES_MAX, Math.max(Limits.BATCH_ENTRIES_MAX, 2 * messages));
        return (int) Math.max(1, Math.min(byCount, PUSH_BYTES_MAX / Math.max(1, bytes / messages)));
    }

    private void send(ConsumeMessages.Builder batch) {
        stream.send(ConsumeResponse.newBuilder().setMessages(batch).build());
    }
}
