package io.sluice.node.worker.firehose;

import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.memory.OutboundBudget;
import io.sluice.node.model.stream.BatchPlan;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Divides a node's memory and threads among the stores and endpoints that deliveries use. Each has its own part, so one
 * that hangs delays no other. Small batches have a part apart from large ones, and so pass them. Thread-safe.
 */
public final class DeliveryBudget {
    /** How many objects are put into one store at a time. */
    static final int PUTS_MAX = 32;

    /** Stands for all endpoints while their requests are encoded. */
    static final String ENDPOINTS = "(endpoints)";

    /** The records, their encoding, and its copy in one array. */
    private static final int COPIES = 3;

    private static final long BATCH_BYTES_MAX = 32 << 20;

    /** A batch is small up to this part of the largest, and the small ones of a store together have as much. */
    private static final int SMALL_PER_LARGE = 4;

    /** Each takes a thread and a parsed record, however small it is. */
    private static final int SMALL_BATCHES_MAX = 16;

    /** The stores together take half of the memory, but one never gets more than if there were so many. */
    private static final int STORES_MIN = 2;

    /** The same for endpoints, whose requests take half of what {@link OutboundBudget} lets wait to be written. */
    private static final int ENDPOINTS_MIN = 7;

    /** A socket's buffer takes its request whole, so it holds no memory. */
    private static final int ENDPOINT_BATCH_BYTES_MIN = 44 << 10;

    private static final Duration MEMORY_WAIT = Duration.ofSeconds(10);

    private final MemoryBudget memory;
    private final Executor threads;
    private final Turns largeBatches;
    private final Turns smallBatches;
    private final Turns puts;

    /** Each counts once for every delivery that uses it. */
    private final Multiset<String> stores = ConcurrentHashMultiset.create();

    /** @param threads has a thread for each task that blocks */
    public DeliveryBudget(MemoryBudget memory, Executor threads) {
        this.memory = memory;
        this.threads = threads;
        this.largeBatches = new Turns(this::storeBatchBytesMax, threads);
        this.smallBatches = new Turns(this::smallBytesMax, threads);
        this.puts = new Turns(() -> PUTS_MAX, threads);
    }

    Executor threads() {
        return threads;
    }

    /** Notes that a delivery uses a store, or {@link #ENDPOINTS}, until the result is run. */
    Runnable use(String store) {
        stores.add(store);
        return () -> stores.remove(store);
    }

    long storeBatchBytesMax() {
        int count = stores.elementSet().size() - (stores.contains(ENDPOINTS) ? 1 : 0);
        long storeBytes = memory.limitBytes() / 2 / Math.max(STORES_MIN, count);
        return Math.min(BATCH_BYTES_MAX, storeBytes * SMALL_PER_LARGE / (SMALL_PER_LARGE + 1) / COPIES);
    }

    private long smallBytesMax() {
        return storeBatchBytesMax() / SMALL_PER_LARGE;
    }

    /** A request has its records in base64. */
    long endpointBatchBytesMax() {
        long requestBytes =
                OutboundBudget.unwrittenBytesMax(memory) / 2 / Math.max(ENDPOINTS_MIN, stores.count(ENDPOINTS));
        return Math.min(
                storeBatchBytesMax(),
                Math.max(ENDPOINT_BATCH_BYTES_MIN, Math.min(BATCH_BYTES_MAX / 8, requestBytes * 3 / 4)));
    }

    /** Works on a plan in its turn, and with memory for it. It is dropped if {@code wanted} ends before its turn. */
    <T> CompletableFuture<T> runBatch(
            String store,
            BatchPlan plan,
            CompletableFuture<?> wanted,
            Function<MemoryBudget.Reservation, CompletableFuture<T>> work) {
        Turns turns = plan.bytes() > smallBytesMax() ? largeBatches : smallBatches;
        return turns.submit(store, Math.max(plan.bytes(), smallBytesMax() / SMALL_BATCHES_MAX), wanted, () -> {
            // All deliveries count as one account, and so leave room for calls.
            MemoryBudget.Reservation reservation = memory.open("deliveries");
            // A node with a larger heap may have made the plan, and reading needs memory too.
            return reservation
                    .growTo(Math.min(COPIES * plan.bytes(), memory.limitBytes() / 2), MEMORY_WAIT)
                    .thenCompose(reserved -> work.apply(reservation))
                    .whenComplete((done, thrown) -> reservation.close());
        });
    }

    /** For an object that outgrows its plan, as one from before format 14 can. Throws if there is no room. */
    void growFor(long objectBytes, MemoryBudget.Reservation reservation) {
        long bytes = (COPIES - 1) * objectBytes;
        if (bytes > memory.limitBytes()) {
            throw new ApiFailure(
                    ErrorShape.SERVICE_UNAVAILABLE,
                    "a batch becomes too large for this node's heap; raise that, or reset the shard");
        }
        if (!reservation.tryGrowTo(bytes)) {
            throw MemoryBudget.exhausted();
        }
    }

    /** Runs a blocking call of a store in its turn. */
    <T> CompletableFuture<T> runPut(String store, Supplier<T> put) {
        return puts.submit(store, () -> CompletableFuture.completedFuture(put.get()));
    }

    /** Counts a request until the result is closed. */
    MemoryBudget.Reservation countRequest(String account, int bytes) {
        MemoryBudget.Reservation request = memory.open(account);
        request.countAnyway(bytes);
        return request;
    }
}
