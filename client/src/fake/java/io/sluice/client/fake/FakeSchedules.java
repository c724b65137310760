package io.sluice.client.fake;

import io.grpc.stub.StreamObserver;
import io.sluice.api.v1.ListSchedulesRequest;
import io.sluice.api.v1.ListSchedulesResponse;
import io.sluice.api.v1.QueueServiceGrpc;
import io.sluice.api.v1.ScheduleMessageRequest;
import io.sluice.api.v1.ScheduleMessageResponse;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** As much of schedules as their benchmark needs: each sends once, and a list tells only how many are pending. */
abstract class FakeSchedules extends QueueServiceGrpc.QueueServiceImplBase {
    private final FakeCluster cluster;

    FakeSchedules(FakeCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public void scheduleMessage(ScheduleMessageRequest request, StreamObserver<ScheduleMessageResponse> out) {
        cluster.pendingSchedules().incrementAndGet();
        long delayMillis = Math.max(0, request.getAtTimestamp() - System.currentTimeMillis());
        CompletableFuture.delayedExecutor(delayMillis, TimeUnit.MILLISECONDS).execute(() -> send(request));
        out.onNext(ScheduleMessageResponse.newBuilder()
                .setScheduleId(request.getScheduleId())
                .setNextTimestamp(request.getAtTimestamp())
                .build());
        out.onCompleted();
    }

    private void send(ScheduleMessageRequest request) {
        cluster.pendingSchedules().decrementAndGet();
        cluster.with(request.getQueueUrl(), queue -> queue.send(request.getMessageBody(), Map.of(), 0));
    }

    @Override
    public void listSchedules(ListSchedulesRequest request, StreamObserver<ListSchedulesResponse> out) {
        out.onNext(ListSchedulesResponse.newBuilder()
                .setTotal(cluster.pendingSchedules().get())
                .build());
        out.onCompleted();
    }
}
