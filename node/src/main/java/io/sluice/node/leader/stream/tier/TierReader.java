package io.sluice.node.leader.stream.tier;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.util.concurrent.RateLimiter;
import io.sluice.node.command.StreamReply;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.stream.TierBlock;
import io.sluice.node.raft.api.ProposeFailure;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads blocks on threads of its own, so that a slow store delays no reader of local records. Thread-safe. */
public final class TierReader {
    public static final int THREADS = 4;

    /** Taken from the memory budget. */
    public static final long CACHE_BYTES_MAX = Runtime.getRuntime().maxMemory() / 16;

    private static final Logger LOG = LoggerFactory.getLogger(TierReader.class);
    private static final int FETCHES_MAX = 256;
    private static final double WARNINGS_PER_SECOND = 0.2;
    private static final int BATCH_OVERHEAD_BYTES = 96;

    private final MeteredStore store;
    private final Executor threads;
    private final RateLimiter warnings = RateLimiter.create(WARNINGS_PER_SECOND);
    private final Map<TierBlock, CompletableFuture<List<JournalBatch>>> fetching = new ConcurrentHashMap<>();
    private final Cache<TierBlock, List<JournalBatch>> cache = CacheBuilder.newBuilder()
            .concurrencyLevel(1)
            .maximumWeight(CACHE_BYTES_MAX)
            .<TierBlock, List<JournalBatch>>weigher(
                    (block, batches) -> block.size() + BATCH_OVERHEAD_BYTES * batches.size())
            .build();

    public TierReader(MeteredStore store, Executor threads) {
        this.store = store;
        this.threads = threads;
    }

    public boolean isConfigured() {
        return store.isConfigured();
    }

    /** The unexpired batches of the first block from a record on; at least one. Idle threads read ahead. */
    public CompletableFuture<StreamReply.Batches> read(StreamReply.Tiered where, long from, long deadlineNanos) {
        TierBlock first = where.blocks().get(0);
        CompletableFuture<List<JournalBatch>> block = fetch(first);
        for (TierBlock next : where.blocks().subList(1, where.blocks().size())) {
            if (fetching.size() < THREADS) {
                var unused = fetch(next);
            }
        }
        return block.thenApply(batches -> new StreamReply.Batches(
                        batches.stream()
                                .filter(batch -> batch.next() > from && batch.millis() >= where.horizonMillis())
                                .toList(),
                        where.next(),
                        where.nowMillis(),
                        where.closed()))
                .orTimeout(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)
                .exceptionallyCompose(thrown -> CompletableFuture.failedFuture(
                        thrown instanceof TimeoutException
                                ? ProposeFailure.timedOut("the tier has not sent " + first.object())
                                : thrown));
    }

    private CompletableFuture<List<JournalBatch>> fetch(TierBlock block) {
        List<JournalBatch> cached = cache.getIfPresent(block);
        if (cached != null) {
            return CompletableFuture.completedFuture(cached);
        }
        if (fetching.size() >= FETCHES_MAX) {
            return CompletableFuture.failedFuture(ProposeFailure.overloaded("too many reads wait for the tier"));
        }
        CompletableFuture<List<JournalBatch>> mine = new CompletableFuture<>();
        CompletableFuture<List<JournalBatch>> running = fetching.putIfAbsent(block, mine);
        if (running != null) {
            return running;
        }
        threads.execute(() -> load(block, mine));
        return mine;
    }

    private void load(TierBlock block, CompletableFuture<List<JournalBatch>> result) {
        try {
            List<JournalBatch> batches = store.read(block);
            cache.put(block, batches);
            fetching.remove(block);
            result.complete(batches);
        } catch (IOException | RuntimeException e) {
            if (warnings.tryAcquire()) {
                LOG.warn("cannot read tiered records: {}", e.toString());
            }
            fetching.remove(block);
            result.completeExceptionally(ProposeFailure.unknown("tiered records cannot be read: " + e.getMessage()));
        }
    }
}
