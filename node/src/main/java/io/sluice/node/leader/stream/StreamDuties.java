package io.sluice.node.leader.stream;

import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.leader.Duty;
import io.sluice.node.leader.KindDuties;
import io.sluice.node.leader.LeaderContext;
import io.sluice.node.leader.OutboxDispatcher;
import io.sluice.node.leader.TimedDuty;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.ShardPosition;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/** Has the catalog's leader complete the changes of streams that another node began and did not finish. */
public final class StreamDuties implements KindDuties {
    private static final long TICK_MILLIS = 500;
    private static final long SETUP_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final ShardWatch watch;

    public StreamDuties(ShardWatch watch) {
        this.watch = watch;
    }

    @Override
    public void applied(Effect effect) {
        if (effect instanceof Effect.ShardChanged changed) {
            watch.changed(changed.resource(), changed.shard());
        }
    }

    @Override
    public Optional<CompletableFuture<Reply>> hold(Query query, Supplier<CompletableFuture<Reply>> ask) {
        if (!(query instanceof StreamQuery.Watch waiting) || waiting.waitMillis() == 0) {
            return Optional.empty();
        }
        // Before the first answer, so that no change falls in between.
        CompletableFuture<Void> change = watch.nextChange(
                waiting.stream(),
                waiting.positions().stream().map(ShardPosition::shard).toList(),
                waiting.waitMillis());
        CompletableFuture<Reply> answer = ask.get()
                .thenCompose(first -> first.equals(new StreamReply.ReadableShards(List.of()))
                        ? change.thenCompose(woken -> ask.get())
                        : CompletableFuture.completedFuture(first));
        var unused = answer.whenComplete((reply, thrown) -> change.cancel(false));
        return Optional.of(answer);
    }

    @Override
    public List<Duty> create(LeaderContext context, OutboxDispatcher outbox) {
        return context.tablet().equals(TabletId.CATALOG)
                ? List.of(new TimedDuty(context, TICK_MILLIS, new Takeover(context)), new GroupDuty(context))
                : List.of();
    }

    private record Takeover(LeaderContext context) implements TimedDuty.Step {
        @Override
        public void dueTime(Effect effect, BiConsumer<ResourceId, Long> due) {
            if (effect instanceof Effect.Unconfirmed change) {
                due.accept(change.resource(), change.millis());
            }
        }

        @Override
        public CompletableFuture<Boolean> run(ResourceId stream) {
            return CompletableFuture.supplyAsync(context.router(), context.executor())
                    .thenCompose(router -> new ShardSetup(router, stream, System.nanoTime() + SETUP_NANOS).run())
                    .thenApply(reply -> false);
        }
    }
}
