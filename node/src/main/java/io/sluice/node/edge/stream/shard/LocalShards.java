package io.sluice.node.edge.stream.shard;

import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.command.Query;
import io.sluice.node.command.Reply;
import io.sluice.node.leader.stream.tier.TierReader;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * This node's replicas, which may be behind their leaders.
 *
 * @param replicas asks this node's replica, or the leader of a remote tablet
 * @param remote whether a tablet has no replica here
 * @param answered whether a replica keeps a reply for a request id
 * @param readers runs what reads records
 */
public record LocalShards(
        BiFunction<TabletId, Query, CompletableFuture<Optional<Reply>>> replicas,
        Predicate<TabletId> remote,
        BiPredicate<TabletId, RequestId> answered,
        Watch watch,
        Executor readers,
        BacklogPacer pacer,
        TierReader tier,
        PayloadCipher cipher) {
    /** Waits for one of some shards to grow or close, at most for a time. */
    public interface Watch {
        CompletableFuture<Void> nextChange(ResourceId stream, List<Integer> shards, long millisMax);
    }

    /** Empty if the replica is elsewhere, is closed or rejects the query. */
    public <R extends Reply> Optional<R> read(TabletId tablet, Query query, Class<R> type) {
        return remote.test(tablet)
                ? Optional.empty()
                : replicas.apply(tablet, query)
                        .getNow(Optional.empty())
                        .filter(type::isInstance)
                        .map(type::cast);
    }

    /** The same, but blocks to ask another node. */
    public <R extends Reply> Optional<R> readAnywhere(TabletId tablet, Query query, Class<R> type) {
        return replicas.apply(tablet, query).join().filter(type::isInstance).map(type::cast);
    }
}
