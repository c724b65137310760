package io.sluice.node.edge.stream.group;

import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TabletReply;
import io.sluice.node.model.ResourceId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Combines the checkpoints that give up a shard. Each such command makes the catalog assign all shards of the consumer
 * group anew, and after a reshard thousands come at once. One command for each group is on its way. Thread-safe.
 */
final class ShardReleases {
    private static final int COMBINED_MAX = 1_000;

    private final Function<ConsumerCommand, CompletableFuture<Reply>> catalog;

    /** At most one for each shard that a member on this node holds. */
    private final Map<Key, List<Waiting>> waiting = new HashMap<>();

    private record Key(ResourceId stream, String group) {}

    private record Waiting(ConsumerCommand.Checkpoint checkpoint, CompletableFuture<Reply> reply) {}

    ShardReleases(Function<ConsumerCommand, CompletableFuture<Reply>> catalog) {
        this.catalog = catalog;
    }

    /** Completes with what the checkpoint alone would have got. */
    CompletableFuture<Reply> release(ConsumerCommand.Checkpoint checkpoint) {
        Key key = new Key(checkpoint.stream(), checkpoint.group());
        Waiting added = new Waiting(checkpoint, new CompletableFuture<>());
        boolean idle;
        synchronized (this) {
            idle = !waiting.containsKey(key);
            waiting.computeIfAbsent(key, any -> new ArrayList<>()).add(added);
        }
        if (idle) {
            sendNext(key);
        }
        return added.reply;
    }

    private void sendNext(Key key) {
        List<Waiting> taken = take(key);
        if (!taken.isEmpty()) {
            var unused = catalog.apply(new ConsumerCommand.Release(
                            taken.stream().map(Waiting::checkpoint).toList()))
                    .whenComplete((reply, thrown) -> {
                        answer(taken, reply, thrown);
                        sendNext(key);
                    });
        }
    }

    private synchronized List<Waiting> take(Key key) {
        List<Waiting> all = Objects.requireNonNull(waiting.get(key));
        List<Waiting> taken = all.stream().limit(COMBINED_MAX).toList();
        all.subList(0, taken.size()).clear();
        if (taken.isEmpty()) {
            waiting.remove(key);
        }
        return taken;
    }

    private static void answer(List<Waiting> sent, Reply reply, @Nullable Throwable thrown) {
        for (int i = 0; i < sent.size(); i++) {
            CompletableFuture<Reply> own = sent.get(i).reply;
            if (thrown != null) {
                own.completeExceptionally(thrown);
            } else if (reply instanceof TabletReply.Accepted accepted) {
                own.complete(
                        accepted.refused().contains((long) i)
                                ? new Reply.Rejected(RejectionCode.FENCED)
                                : Reply.Done.DONE);
            } else {
                own.complete(reply);
            }
        }
    }
}
