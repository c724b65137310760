package io.sluice.node.leader.queue;

import io.netty.util.Timeout;
import io.sluice.node.cluster.peer.ForwardedCommand;
import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.leader.Duty;
import io.sluice.node.leader.LeaderConfirmations;
import io.sluice.node.leader.LeaderContext;
import io.sluice.node.leader.OutboxDispatcher;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.QueueAttribute;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.raft.api.PiggybackedReceive;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Holds the long polls of a tablet's queues until messages are visible. */
public final class PollDuty implements Duty {
    /** Maximum number of polls that join one entry; the others wait for its effects. */
    private static final int PIGGYBACKED_MAX = 100;

    /** Maximum time that a receive waits for its dead letters to arrive in their queue. */
    private static final long DEAD_LETTERS_MILLIS_MAX = 500;

    private static final CompletableFuture<Void> NOTHING_LEFT = CompletableFuture.completedFuture(null);

    private final LeaderContext context;
    private final LongPollLimit limit;
    private final LeaderConfirmations confirmations;
    private final Map<ResourceId, LongPolls> queues = new ConcurrentHashMap<>();

    private final OutboxDispatcher dispatcher;

    PollDuty(LeaderContext context, LongPollLimit limit, OutboxDispatcher dispatcher) {
        this.context = context;
        this.limit = limit;
        this.confirmations = new LeaderConfirmations(context);
        this.dispatcher = dispatcher;
    }

    @Override
    public void recover(Effect effect) {
        if (effect instanceof Effect.Level level) {
            queues.computeIfAbsent(level.resource(), any -> polls(level)).recover(level);
        }
    }

    @Override
    public Optional<CompletableFuture<Reply>> serve(ForwardedCommand call) {
        return call.command().polledResource().map(queue -> poll(queue, call));
    }

    private CompletableFuture<Reply> poll(ResourceId queue, ForwardedCommand call) {
        LongPolls polls = queues.computeIfAbsent(queue, this::polls);
        // Without a long-poll queue the resource does not exist here, and the state machine rejects the command. A
        // retry of a poll that was already answered must get the stored reply, whatever is visible now.
        if (polls == null || ((polls.idle() || call.callerGone().isDone()) && answered(call.requestId()))) {
            return propose(call);
        }
        return call.command().mayRepeatPoll()
                ? RepeatedPoll.run(
                        () -> propose(call),
                        () -> polls.enter(call, call.command().messagesWanted()))
                : polls.enter(call, call.command().messagesWanted());
    }

    private boolean answered(RequestId requestId) {
        return context.tablets().answered(context.tablet(), requestId);
    }

    @Override
    public List<PiggybackedReceive> piggybackedReceives(List<Entry.Item> entry) {
        Map<LongPolls, Integer> fed = new LinkedHashMap<>();
        for (Entry.Item item : entry) {
            item.command().addedMessages((queue, messages) -> {
                LongPolls polls = queues.get(queue);
                if (polls != null && polls.hasParked()) {
                    fed.merge(polls, messages, Integer::sum);
                }
            });
        }
        List<PiggybackedReceive> joining = new ArrayList<>();
        fed.forEach(
                (polls, messages) -> joining.addAll(polls.takePiggybacked(messages, PIGGYBACKED_MAX - joining.size())));
        return joining;
    }

    @Override
    public void notice(Effect effect) {
        if (effect instanceof Effect.Level level) {
            level(level);
        } else if (effect instanceof Effect.Gone gone) {
            LongPolls polls = queues.remove(gone.resource());
            if (polls != null) {
                polls.close(ProposeFailure.unknown("the resource was deleted"));
            }
        }
    }

    @Override
    public void end() {
        queues.values().forEach(polls -> polls.close(ProposeFailure.notLeader("the lead has moved", Optional.empty())));
        queues.clear();
    }

    public Set<ResourceId> resources() {
        return queues.keySet();
    }

    /** Whether a long poll waits at a queue. */
    boolean isWaitedAt(ResourceId queue) {
        LongPolls polls = queues.get(queue);
        return polls != null && polls.hasParked();
    }

    private void level(Effect.Level level) {
        queues.computeIfAbsent(level.resource(), any -> polls(level)).update(level);
    }

    private LongPolls polls(Effect.Level level) {
        return new LongPolls(
                level,
                context::logMillis,
                () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()),
                context.timer(),
                limit,
                confirmations,
                this::answered,
                this::propose);
    }

    /**
     * Creates a long-poll queue from the rows, for a poll that arrives before any effect; null if there is no such
     * resource.
     */
    private @Nullable LongPolls polls(ResourceId resource) {
        return context.read(new QueueQuery.Peek(resource), QueueReply.Readiness.class)
                .filter(QueueReply.Readiness::exists)
                .map(ready -> polls(new Effect.Level(
                        resource, ready.ready() ? 1 : 0, false, ready.nextDueMillis(), ready.waitMillis())))
                .orElse(null);
    }

    private CompletableFuture<Reply> propose(ForwardedCommand call) {
        return context.propose(call).thenCompose(received -> afterDeadLetters(call.command(), received));
    }

    /**
     * Delays the reply to a receive that may have moved messages to a dead-letter queue on another tablet until they
     * have arrived, so that a subsequent receive from that queue finds them.
     */
    private CompletableFuture<Reply> afterDeadLetters(Command command, Reply reply) {
        boolean full = !(reply instanceof QueueReply.Received received) || received.count() >= command.messagesWanted();
        CompletableFuture<Void> taken = full ? NOTHING_LEFT : dispatcher.taken();
        if (taken.isDone()
                || !command.polledResource().map(this::sendsDeadLetters).orElse(false)) {
            return CompletableFuture.completedFuture(reply);
        }
        Timeout enough = context.timer()
                .newTimeout(timeout -> taken.complete(null), DEAD_LETTERS_MILLIS_MAX, TimeUnit.MILLISECONDS);
        return taken.thenApply(done -> {
            enough.cancel();
            return reply;
        });
    }

    private boolean sendsDeadLetters(ResourceId queue) {
        return context.read(new QueueQuery.DescribeQueue(queue), QueueReply.QueueDescribed.class)
                .filter(described -> !QueueAttribute.REDRIVE_POLICY
                        .in(described.attributes())
                        .isEmpty())
                .isPresent();
    }
}
