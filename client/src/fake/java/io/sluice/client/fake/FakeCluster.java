package io.sluice.client.fake;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.sluice.api.v1.ConsumeRelease;
import io.sluice.api.v1.ConsumeStart;
import io.sluice.api.v1.Message;
import io.sluice.api.v1.ReplicaVerdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state that the fake's nodes share, so that any of them serves any call, and the stored replies
 * by request id. One lock guards everything.
 */
public final class FakeCluster implements AutoCloseable {
    static final long DISK_BYTES = 100L << 30;

    private final Object lock = new Object();
    private final Map<String, FakeQueue> queues = new TreeMap<>();
    private final Map<String, CompletableFuture<Object>> replies = new ConcurrentHashMap<>();
    private final List<FakeNode> nodes = new CopyOnWriteArrayList<>();
    private final List<Integer> batchSizes = new CopyOnWriteArrayList<>();
    private final List<String> reasons = new CopyOnWriteArrayList<>();
    private final List<ConsumeRelease> releases = new CopyOnWriteArrayList<>();
    private final FakeOutputs outputs = new FakeOutputs(this);
    private final Set<String> callers = ConcurrentHashMap.newKeySet();
    private final AtomicInteger pendingSchedules = new AtomicInteger();
    private final AtomicInteger heartbeats = new AtomicInteger();
    private volatile boolean losesLeases;
    private volatile String withheld = "";
    private volatile boolean dropsOutcomes;
    private volatile @Nullable CompletableFuture<ConsumeStart> unconfirmedStart;
    private final Flaw flaw;
    private volatile @Nullable FakeNode leader;
    private volatile @Nullable FakeNode withoutReplicas;
    private volatile @Nullable FakeNode withSlowDisk;
    private volatile @Nullable FakeNode withBadNetwork;
    private volatile long diskFreeBytes = DISK_BYTES;
    private volatile int format = 15;
    private volatile int maxCreditOpen;

    private volatile ReplicaVerdict verdict = ReplicaVerdict.REPLICA_VERDICT_EQUAL;

    private FakeCluster(Flaw flaw) {
        this.flaw = flaw;
    }

    /** A cluster of so many nodes on loopback. */
    public static FakeCluster start(int nodeCount) throws IOException {
        return start(nodeCount, Flaw.NONE);
    }

    /** A cluster whose queues have a flaw. */
    public static FakeCluster start(int nodeCount, Flaw flaw) throws IOException {
        FakeCluster cluster = new FakeCluster(flaw);
        for (int i = 1; i <= nodeCount; i++) {
            cluster.nodes.add(FakeNode.start(cluster, "n" + i));
        }
        return cluster;
    }

    /** How many schedules have not sent yet, over all queues. */
    AtomicInteger pendingSchedules() {
        return pendingSchedules;
    }

    void heartbeat() {
        heartbeats.incrementAndGet();
    }

    /** How often consumers said that they live. */
    public int heartbeats() {
        return heartbeats.get();
    }

    /** From now on streams say that this keeps messages back. */
    public void withhold(String reason) {
        withheld = reason;
    }

    /** From now on consumers' requests take effect, but are not confirmed. */
    public void dropOutcomes() {
        dropsOutcomes = true;
    }

    /** From now on no consumer's stream is confirmed. The result is the first request to start one. */
    public CompletableFuture<ConsumeStart> confirmNoStart() {
        CompletableFuture<ConsumeStart> first = new CompletableFuture<>();
        unconfirmedStart = first;
        return first;
    }

    boolean confirms(ConsumeStart start) {
        CompletableFuture<ConsumeStart> first = unconfirmedStart;
        if (first != null) {
            first.complete(start);
        }
        return first == null;
    }

    boolean dropsOutcomes() {
        return dropsOutcomes;
    }

    String withheld() {
        return withheld;
    }

    /** Sessions lose whatever they have. */
    public void loseLeases() {
        losesLeases = true;
    }

    boolean losesLeases() {
        return losesLeases;
    }

    public FakeNode node(int number) {
        return nodes.get(number - 1);
    }

    public List<FakeNode> nodes() {
        return List.copyOf(nodes);
    }

    public String[] addresses() {
        return nodes.stream().map(FakeNode::address).toArray(String[]::new);
    }

    /** Makes every node name this one as leader. */
    public void lead(@Nullable FakeNode node) {
        leader = node;
    }

    /** A node answers, and has none of its replicas any more. */
    public void loseReplicas(FakeNode node) {
        withoutReplicas = node;
    }

    public void slowDownDisk(FakeNode node) {
        withSlowDisk = node;
    }

    public void breakNetwork(FakeNode node) {
        withBadNetwork = node;
    }

    /** Sets the free space of every node, out of 100 GiB. */
    public void diskFreeBytes(long bytes) {
        diskFreeBytes = bytes;
    }

    long diskFreeBytes() {
        return diskFreeBytes;
    }

    /** Sets the newest format that the nodes report. At first it is that of release 0.4.0. */
    public void format(int newest) {
        format = newest;
    }

    int format() {
        return format;
    }

    boolean hasBadNetwork(FakeNode node) {
        return node == withBadNetwork;
    }

    boolean hasSlowDisk(FakeNode node) {
        return node == withSlowDisk;
    }

    boolean hasReplicas(FakeNode node) {
        return node != withoutReplicas;
    }

    @Nullable
    FakeNode leader() {
        return leader;
    }

    /** What every node finds when it compares the replicas of the second tablet. */
    public void setVerdict(ReplicaVerdict found) {
        verdict = found;
    }

    ReplicaVerdict verdict() {
        return verdict;
    }

    boolean create(String name, Map<String, String> attributes) {
        synchronized (lock) {
            return queues.putIfAbsent(name, new FakeQueue(attributes, flaw)) == null;
        }
    }

    boolean drop(String name) {
        synchronized (lock) {
            return queues.remove(name) != null;
        }
    }

    List<String> names(String prefix) {
        synchronized (lock) {
            return queues.keySet().stream()
                    .filter(name -> name.startsWith(prefix))
                    .toList();
        }
    }

    /** Does something with a queue; null when there is none. */
    <T> @Nullable T with(String queue, Function<FakeQueue, T> work) {
        String name = queue.substring(queue.lastIndexOf('/') + 1);
        synchronized (lock) {
            @Nullable FakeQueue found = queues.get(name);
            return found == null ? null : work.apply(found);
        }
    }

    /** The stored reply, or the reply made now. */
    @SuppressWarnings("unchecked")
    <T> T once(String requestId, Supplier<T> work) {
        if (requestId.isEmpty()) {
            return work.get();
        }
        CompletableFuture<Object> mine = new CompletableFuture<>();
        @Nullable CompletableFuture<Object> earlier = replies.putIfAbsent(requestId, mine);
        if (earlier != null) {
            try {
                return (T) earlier.join();
            } catch (CompletionException nothingKept) {
                return once(requestId, work);
            }
        }
        try {
            T reply = work.get();
            mine.complete(reply);
            return reply;
        } catch (StatusRuntimeException e) {
            replies.remove(requestId, mine);
            mine.completeExceptionally(e);
            throw e;
        }
    }

    /** Waits for messages; the fake may take a thread for that. */
    List<Message> receive(String queue, int max, int hideSeconds, int waitSeconds) {
        long untilNanos = System.nanoTime() + waitSeconds * 1_000_000_000L;
        while (true) {
            if (Context.current().isCancelled()) {
                throw Status.CANCELLED.asRuntimeException(); // no answer, so none is kept for a retry
            }
            @Nullable List<Message> received = with(queue, found -> found.receive(max, hideSeconds));
            if (received == null || !received.isEmpty() || System.nanoTime() - untilNanos >= 0) {
                return received == null ? new ArrayList<>() : received;
            }
            try {
                TimeUnit.MILLISECONDS.sleep(1);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return new ArrayList<>();
            }
        }
    }

    void noteCaller(String authorization) {
        callers.add(authorization);
    }

    /** What calls have brought as authorization; {@code null} for nothing. */
    public Set<String> callers() {
        return Set.copyOf(callers);
    }

    void reason(String reason) {
        reasons.add(reason);
    }

    /** Why messages were released, release by release. */
    public List<String> reasons() {
        return List.copyOf(reasons);
    }

    void release(ConsumeRelease release) {
        releases.add(release);
        reason(release.getReason());
    }

    /** The releases of all streams. The fake has no dead-letter queues, so a rejected message comes again. */
    public List<ConsumeRelease> releases() {
        return List.copyOf(releases);
    }

    public FakeOutputs outputs() {
        return outputs;
    }

    void batch(int size) {
        batchSizes.add(size);
    }

    public List<Integer> batchSizes() {
        return List.copyOf(batchSizes);
    }

    void creditOpen(int credit) {
        maxCreditOpen = Math.max(maxCreditOpen, credit);
    }

    /** The most credit that a stream has had open. */
    public int maxCreditOpen() {
        return maxCreditOpen;
    }

    public int size(String queue) {
        return count(queue, FakeQueue::size);
    }

    public int visible(String queue) {
        return count(queue, FakeQueue::visible);
    }

    public int extended(String queue) {
        return count(queue, FakeQueue::extended);
    }

    public int released(String queue) {
        return count(queue, FakeQueue::released);
    }

    private int count(String queue, Function<FakeQueue, Integer> counter) {
        @Nullable Integer count = with(queue, counter);
        return count == null ? 0 : count;
    }

    /** Every call that any node has seen, in order for each node. */
    public Map<String, List<FakeNode.Seen>> seen() {
        Map<String, List<FakeNode.Seen>> all = new LinkedHashMap<>();
        nodes.forEach(node -> all.put(node.id(), node.seen()));
        return all;
    }

    @Override
    public void close() {
        nodes.forEach(FakeNode::kill);
    }
}
