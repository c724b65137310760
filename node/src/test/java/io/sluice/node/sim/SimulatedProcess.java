package io.sluice.node.sim;

import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.Query;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/** The threads, the timer and the router of one process. Once it has ended, nothing of it runs any more. */
final class SimulatedProcess implements Router {
    private final SimulatedRouter cluster;
    private final BiFunction<TabletId, Entry.Item, CompletableFuture<Reply>> commands;
    private final Runnable beforeStep;
    private boolean ended;

    /**
     * @param commands executes a command
     * @param beforeStep runs before each task of its threads, and may end the process
     */
    SimulatedProcess(
            SimulatedRouter cluster,
            BiFunction<TabletId, Entry.Item, CompletableFuture<Reply>> commands,
            Runnable beforeStep) {
        this.cluster = cluster;
        this.commands = commands;
        this.beforeStep = beforeStep;
    }

    void end() {
        ended = true;
    }

    boolean hasEnded() {
        return ended;
    }

    void after(long millis, Runnable task) {
        cluster.tasks.after(millis, () -> {
            if (!ended) {
                task.run();
            }
        });
    }

    Executor threads() {
        return task -> after(0, () -> {
            beforeStep.run();
            if (!ended) {
                task.run();
            }
        });
    }

    /** Its tasks cannot be cancelled. */
    ScheduledExecutorService timer() {
        return new ScheduledThreadPoolExecutor(0) {
            @Override
            public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
                after(unit.toMillis(delay), task);
                return super.schedule(() -> {}, 0, unit);
            }

            @Override
            public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long first, long delay, TimeUnit unit) {
                repeat(task, unit.toMillis(delay));
                return schedule(() -> {}, 0, unit);
            }
        };
    }

    private void repeat(Runnable task, long millis) {
        after(millis, () -> {
            task.run();
            repeat(task, millis);
        });
    }

    /** The result reaches the process only if that still runs. */
    <T> CompletableFuture<T> receive(Supplier<CompletableFuture<T>> call) {
        CompletableFuture<T> result = new CompletableFuture<>();
        if (!ended) {
            var unused = call.get()
                    .whenComplete((value, thrown) -> after(0, () -> {
                        var unusedDone = thrown == null ? result.complete(value) : result.completeExceptionally(thrown);
                    }));
        }
        return result;
    }

    @Override
    public CompletableFuture<Reply> execute(
            TabletId tablet, RequestId id, Command command, long deadlineNanos, OptionalLong waitMillis) {
        return receive(() -> commands.apply(tablet, new Entry.Item(id, command))
                .thenCompose(reply -> waitIfEmpty(reply, waitMillis)));
    }

    /** A long poll that finds nothing takes a while. */
    private CompletableFuture<Reply> waitIfEmpty(Reply reply, OptionalLong waitMillis) {
        boolean empty = reply instanceof QueueReply.Received received
                && received.receipts().isEmpty();
        return empty
                ? cluster.pause(Math.min(1_000, waitMillis.orElse(0))).thenApply(waited -> reply)
                : CompletableFuture.completedFuture(reply);
    }

    @Override
    public CompletableFuture<Reply> query(TabletId tablet, Query query, long deadlineNanos) {
        return receive(() -> cluster.query(tablet, query, deadlineNanos));
    }

    @Override
    public Optional<CatalogReply.Placed> known(ResourceName name) {
        return cluster.known(name);
    }

    @Override
    public CompletableFuture<Reply> locate(ResourceName name, long deadlineNanos) {
        return receive(() -> cluster.locate(name, deadlineNanos));
    }

    @Override
    public TabletId decoyTablet(ResourceName name) {
        return cluster.decoyTablet(name);
    }

    @Override
    public int format(TabletId tablet) {
        return cluster.format(tablet);
    }

    @Override
    public Optional<NodeId> leaderOf(TabletId tablet) {
        SimulatedCluster group = cluster.tablet(tablet);
        return group.leader().map(replica -> new NodeId("n" + group.replicas.indexOf(replica)));
    }
}
