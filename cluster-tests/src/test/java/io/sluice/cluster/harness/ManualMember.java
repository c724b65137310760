package io.sluice.cluster.harness;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.sluice.api.v1.ConsumeStreamRequest;
import io.sluice.api.v1.ConsumeStreamResponse;
import io.sluice.api.v1.ConsumerGroupServiceGrpc;
import io.sluice.api.v1.GroupJoin;
import io.sluice.api.v1.Lease;
import io.sluice.api.v1.ShardCheckpoint;
import io.sluice.api.v1.ShardRecord;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/** A call of ConsumeStream that does only what a test tells it. */
public final class ManualMember implements StreamObserver<ConsumeStreamResponse>, AutoCloseable {
    private final Queue<ConsumeStreamResponse> responses = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<Status> ended = new CompletableFuture<>();
    private final StreamObserver<ConsumeStreamRequest> requests;

    /** Joins with a timeout that needs no heartbeats. */
    public ManualMember(Endpoint node, String stream, String group, String name) {
        requests = ConsumerGroupServiceGrpc.newStub(node.channel()).consumeStream(this);
        requests.onNext(ConsumeStreamRequest.newBuilder()
                .setJoin(GroupJoin.newBuilder()
                        .setStreamName(stream)
                        .setGroupName(group)
                        .setMemberName(name)
                        .setTimeoutSeconds(300))
                .build());
    }

    /** Waits for the first response of a kind, and removes it. */
    public ConsumeStreamResponse take(Predicate<ConsumeStreamResponse> wanted) {
        ConsumeStreamResponse found = Awaitility.await()
                .pollDelay(Duration.ZERO)
                .atMost(Cluster.HEALTHY_WITHIN)
                .until(() -> responses.stream().filter(wanted).findFirst(), Optional::isPresent)
                .orElseThrow();
        responses.remove(found);
        return found;
    }

    public Lease assigned() {
        return take(ConsumeStreamResponse::hasAssigned).getAssigned();
    }

    public void poll(Lease lease) {
        requests.onNext(ConsumeStreamRequest.newBuilder().setPoll(lease).build());
    }

    public List<ShardRecord> read(Lease lease) {
        poll(lease);
        return take(ConsumeStreamResponse::hasRecords).getRecords().getRecordsList();
    }

    public void send(ShardCheckpoint.Builder checkpoint) {
        requests.onNext(
                ConsumeStreamRequest.newBuilder().setCheckpoint(checkpoint).build());
    }

    /** Whether it was stored. */
    public boolean checkpoint(Lease lease, ShardRecord record) {
        send(ShardCheckpoint.newBuilder().setLease(lease).setSequenceNumber(record.getSequenceNumber()));
        return !take(ConsumeStreamResponse::hasCheckpointed).getCheckpointed().getFenced();
    }

    public Status awaitEnd() {
        return ended.join();
    }

    @Override
    public void onNext(ConsumeStreamResponse response) {
        if (!response.hasHeartbeat()) {
            responses.add(response);
        }
    }

    @Override
    public void onError(Throwable thrown) {
        ended.complete(Status.fromThrowable(thrown));
    }

    @Override
    public void onCompleted() {
        ended.complete(Status.OK);
    }

    @Override
    public void close() {
        requests.onCompleted();
    }
}
