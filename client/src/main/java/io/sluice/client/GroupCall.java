package io.sluice.client;

import io.sluice.api.v1.ConsumeStreamRequest;
import io.sluice.api.v1.ConsumeStreamResponse;
import io.sluice.api.v1.ConsumerGroupServiceGrpc;
import io.sluice.api.v1.GroupHeartbeat;
import io.sluice.api.v1.Lease;
import io.sluice.client.transport.CallFailure;
import io.sluice.client.transport.OpenStream;
import io.sluice.client.transport.SilenceTimeout;
import io.sluice.client.transport.StreamListener;
import io.sluice.client.transport.Transport;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;

/** One call of ConsumeStream, and the workers of the shards that it was given. */
final class GroupCall implements StreamListener<ConsumeStreamResponse> {
    private static final long HEARTBEAT_MILLIS = 500;
    private static final long RELEASE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final StreamConsumerOptions options;
    private final BiFunction<String, ShardWorker, CompletableFuture<?>> start;
    private final long timeoutNanos;
    private final Map<Lease, ShardWorker> workers = new ConcurrentHashMap<>();
    private final CompletableFuture<OpenStream<ConsumeStreamRequest, ConsumeStreamResponse>> stream =
            new CompletableFuture<>();
    private final CompletableFuture<SluiceException> ended = new CompletableFuture<>();
    private final Semaphore changes = new Semaphore(0);
    private volatile long sentNanos = System.nanoTime();
    private volatile long heardNanos = System.nanoTime();
    private volatile OptionalLong leavingNanos = OptionalLong.empty();
    private volatile boolean timedOut;

    /** {@code start} runs a worker for a shard, and completes when it has ended. */
    GroupCall(StreamConsumerOptions options, BiFunction<String, ShardWorker, CompletableFuture<?>> start) {
        this.options = options;
        this.start = start;
        this.timeoutNanos = TimeUnit.SECONDS.toNanos(options.join().getTimeoutSeconds());
    }

    /** Joins, and sends heartbeats until the call ends. Returns why it did. */
    SluiceException run(Transport transport, SilenceTimeout silenceTimeout) throws InterruptedException {
        stream.complete(transport.stream(ConsumerGroupServiceGrpc.getConsumeStreamMethod(), "", this));
        send(ConsumeStreamRequest.newBuilder().setJoin(options.join()));
        sentNanos = System.nanoTime();
        heardNanos = sentNanos;
        boolean abandoned = false;
        while (!ended.isDone()) {
            var unused = changes.tryAcquire(HEARTBEAT_MILLIS, TimeUnit.MILLISECONDS);
            long nowNanos = System.nanoTime();
            if (!isConnected()) {
                stream.join().cancel("this process was paused for longer than its timeout");
            } else if (!abandoned && nowNanos - heardNanos > silenceTimeout.limitNanos(nowNanos)) {
                abandoned = true;
                silenceTimeout.ranOut(nowNanos);
                stream.join().abandon("the node is silent");
            } else if (leavingNanos.isPresent()
                    && (workers.isEmpty() || nowNanos - leavingNanos.getAsLong() > RELEASE_NANOS)) {
                stream.join().halfClose();
            }
            send(ConsumeStreamRequest.newBuilder().setHeartbeat(GroupHeartbeat.getDefaultInstance()));
            sentNanos = nowNanos;
        }
        return ended.join();
    }

    /** Releases all shards, and then ends the call. */
    synchronized void leave() {
        if (leavingNanos.isEmpty()) {
            leavingNanos = OptionalLong.of(System.nanoTime());
            workers.values().forEach(ShardWorker::release);
            changes.release();
        }
    }

    @Override
    public void heard(ConsumeStreamResponse response) {
        heardNanos = System.nanoTime();
        switch (response.getStepCase()) {
            case ASSIGNED -> assign(response.getAssigned());
            case RECORDS ->
                worker(response.getRecords().getLease()).ifPresent(worker -> worker.receive(response.getRecords()));
            case REVOKING -> worker(response.getRevoking()).ifPresent(ShardWorker::release);
            case LOST -> worker(response.getLost()).ifPresent(ShardWorker::lose);
            case CHECKPOINTED ->
                worker(response.getCheckpointed().getCheckpoint().getLease())
                        .filter(worker -> response.getCheckpointed().getFenced())
                        .ifPresent(ShardWorker::lose);
            case STALLED ->
                options.errors()
                        .accept(new SluiceException.Unavailable(
                                response.getStalled().getReason()));
            case HEARTBEAT, STEP_NOT_SET -> {}
        }
    }

    @Override
    public void ended(CallFailure reason) {
        workers.values().forEach(ShardWorker::lose);
        ended.complete(Pending.translate(reason));
        changes.release();
    }

    private synchronized void assign(Lease lease) {
        if (leavingNanos.isEmpty()) {
            ShardWorker worker = new ShardWorker(lease, options, this::send, this::isConnected);
            workers.put(lease, worker);
            var unused = start.apply(lease.getShardId(), worker).whenComplete((done, thrown) -> {
                workers.remove(lease);
                changes.release();
            });
        }
    }

    /** After a long pause the shards have other owners, though no message has said so yet. */
    private boolean isConnected() {
        if (System.nanoTime() - sentNanos > timeoutNanos) {
            timedOut = true;
        }
        return !timedOut;
    }

    private Optional<ShardWorker> worker(Lease lease) {
        return Optional.ofNullable(workers.get(lease));
    }

    private void send(ConsumeStreamRequest.Builder request) {
        stream.join().send(request.build());
    }
}
