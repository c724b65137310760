package io.sluice.node.edge.stream;

import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.command.ShardLayout;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamQuery;
import io.sluice.node.command.StreamReply;
import io.sluice.node.edge.stream.shard.LocalShards;
import io.sluice.node.leader.stream.ShardSetup;
import io.sluice.node.model.Limits;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.ShardPlacement;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Splits the busy shards of on-demand streams and merges idle ones. It keeps no state, so any leader can go on. */
public record ShardScaler(Router router, LocalShards local, LongSupplier clockMillis) {
    public static final long ROUND_MILLIS = 15_000;
    static final int SHARDS_MIN = 4;
    private static final Logger LOG = LoggerFactory.getLogger(ShardScaler.class);
    private static final long HIGH_MILLIS = 30_000;
    private static final long LOW_MILLIS = 900_000;
    private static final int CHANGES_PER_ROUND_MAX = 4;
    private static final long CALL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Measures on the calling thread. */
    public CompletableFuture<Void> round() {
        List<StreamCommand> changes = new ArrayList<>();
        long after = 0;
        do {
            StreamReply.Inventory page = local.read(
                            TabletId.CATALOG, StreamQuery.Inventory.after("", after), StreamReply.Inventory.class)
                    .orElse(new StreamReply.Inventory(0, List.of(), 0));
            page.onDemand().forEach(stream -> changes.addAll(plan(stream)));
            after = page.resumeAfter();
        } while (after != 0);
        return Futures.inOrder(router.leaderless().isEmpty() ? changes : List.of(), this::apply);
    }

    private List<StreamCommand> plan(ResourceId stream) {
        try {
            return local.read(TabletId.CATALOG, new StreamQuery.Describe(stream, true), StreamReply.Described.class)
                    .map(found -> plan(stream, found))
                    .orElse(List.of());
        } catch (ApiFailure unreadable) {
            LOG.debug("cannot measure a stream now resource={}", stream, unreadable);
            return List.of();
        }
    }

    private List<StreamCommand> plan(ResourceId stream, StreamReply.Described found) {
        ShardSampler sampler = new ShardSampler(local, stream, found.definition(), clockMillis.getAsLong());
        List<ShardPlacement> shards =
                new ShardLayout(found.definition().revision().layout(), found.shards()).shards();
        List<StreamCommand> changes = new ArrayList<>();
        int spare = shards.size() - SHARDS_MIN;
        boolean lowerIsIdle = false;
        for (int i = 0; i < shards.size() && changes.size() < CHANGES_PER_ROUND_MAX; i++) {
            ShardPlacement shard = shards.get(i);
            ShardLoad load = sampler.measure(shard, HIGH_MILLIS);
            boolean idle = spare > 0
                    && load.isLow()
                    && sampler.ageMillis(shard) >= LOW_MILLIS
                    && sampler.measure(shard, LOW_MILLIS).isLow();
            if (idle && lowerIsIdle) {
                changes.add(new StreamCommand.Merge(stream, shards.get(i - 1).index(), shard.index()));
                spare--;
            } else if (load.isHigh() && sampler.ageMillis(shard) >= HIGH_MILLIS && shards.size() < Limits.SHARDS_MAX) {
                load.split()
                        .ifPresent(key -> changes.add(new StreamCommand.Split(stream, shard.index(), key.toString())));
            }
            lowerIsIdle = idle && !lowerIsIdle;
        }
        return changes;
    }

    /** A repeated command is rejected, because its shards are closed. */
    private CompletableFuture<Void> apply(StreamCommand change) {
        long deadlineNanos = System.nanoTime() + CALL_NANOS;
        return router.execute(TabletId.CATALOG, RequestId.NONE, change, deadlineNanos, OptionalLong.empty())
                .thenCompose(reply -> new ShardSetup(router, change.stream(), deadlineNanos)
                        .run()
                        .thenRun(() -> LOG.info("scaling an on-demand stream change={} result={}", change, reply)));
    }
}
