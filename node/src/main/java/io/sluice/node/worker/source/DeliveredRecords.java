package io.sluice.node.worker.source;

import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamReply;
import io.sluice.node.edge.stream.group.GroupServices;
import io.sluice.node.model.RequestId;
import io.sluice.node.worker.pipe.PipeContext;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Deletes the direct puts of a delivery stream once they are delivered. What it misses expires after a day. */
final class DeliveredRecords {
    private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

    /** Longer than the rules keep a delivered record. */
    private static final int ROUNDS = 65;

    private final PipeContext context;
    private final GroupServices services;
    private final LocatedResource stream;
    private final Map<Integer, Long> checkpoints = new HashMap<>();
    private CompletableFuture<Void> running = CompletableFuture.allOf();
    private long lastNanos;
    private int roundsLeft;

    DeliveredRecords(PipeContext context) {
        this.context = context;
        this.services = context.services();
        this.stream = context.source();
        this.lastNanos = context.nowNanos();
    }

    /** Notes a checkpoint that the catalog has stored. */
    void checkpointed(int shard, long next) {
        checkpoints.put(shard, next);
        roundsLeft = ROUNDS;
    }

    /** A reset may have moved the checkpoint back. */
    void forget(int shard) {
        checkpoints.remove(shard);
    }

    void tick() {
        if (roundsLeft > 0 && running.isDone() && context.nowNanos() - lastNanos > INTERVAL_NANOS) {
            roundsLeft--;
            lastNanos = context.nowNanos();
            running = Futures.each(
                    checkpoints.entrySet(),
                    one -> trim(new StreamCommand.TrimDelivered(stream.id(), one.getKey(), one.getValue()), 0));
        }
    }

    /** One command deletes a bounded amount, so it is repeated until the shard's beginning stays. */
    private CompletableFuture<Void> trim(StreamCommand.TrimDelivered command, long first) {
        ApiCall call = services.step();
        return services.routing()
                .maps()
                .get(stream, call.deadlineNanos())
                .thenCompose(
                        map -> services.routing().execute(call, map.tabletOf(command.shard()), RequestId.NONE, command))
                .thenCompose(reply -> reply instanceof StreamReply.Position left && left.number() > first
                        ? trim(command, left.number())
                        : CompletableFuture.allOf());
    }
}
