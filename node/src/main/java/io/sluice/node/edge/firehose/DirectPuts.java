package io.sluice.node.edge.firehose;

import com.google.common.collect.Lists;
import io.sluice.api.v1.DeliveryRecordResult;
import io.sluice.api.v1.PutDeliveryRecordRequest;
import io.sluice.api.v1.PutDeliveryRecordResponse;
import io.sluice.api.v1.PutRecordBatchRequest;
import io.sluice.api.v1.PutRecordBatchResponse;
import io.sluice.api.v1.PutRecordsRequest;
import io.sluice.api.v1.PutRecordsRequestEntry;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.edge.stream.put.PutOperations;
import io.sluice.node.edge.stream.shard.PipeResources;
import io.sluice.node.model.stream.OwnedPipe;
import java.util.concurrent.CompletableFuture;

/** Puts records into a delivery stream's own stream. A retry with the same request id stores none twice. */
record DirectPuts(PipeResources resources, PutOperations puts) {
    private static final int BATCH_BYTES_MAX = 4 << 20;

    CompletableFuture<PutDeliveryRecordResponse> put(ApiCall call, PutDeliveryRecordRequest request) {
        return putAll(
                        call,
                        PutRecordBatchRequest.newBuilder()
                                .setDeliveryStreamName(request.getDeliveryStreamName())
                                .addRecords(request.getRecord())
                                .setRequestId(request.getRequestId())
                                .build())
                .thenApply(batch -> PutDeliveryRecordResponse.newBuilder()
                        .setRecordId(batch.getRequestResponses(0).getRecordId())
                        .setEncrypted(batch.getEncrypted())
                        .build());
    }

    CompletableFuture<PutRecordBatchResponse> putAll(ApiCall call, PutRecordBatchRequest request) {
        StreamErrors.require(
                request.getRecordsList().stream()
                                .mapToLong(record -> record.getData().size())
                                .sum()
                        <= BATCH_BYTES_MAX,
                "Records size exceeds 4 MB limit");
        return resources
                .findNearby(call, DeliveryStreams.name(call, request.getDeliveryStreamName()))
                .thenCompose(found -> append(call, found, request));
    }

    private CompletableFuture<PutRecordBatchResponse> append(
            ApiCall call, OwnedPipe found, PutRecordBatchRequest request) {
        StreamErrors.require(
                found.pipe().ownsSource(),
                "This operation is not permitted on KinesisStreamAsSource delivery stream type.");
        PutRecordsRequest.Builder records = PutRecordsRequest.newBuilder().setRequestId(request.getRequestId());
        request.getRecordsList()
                .forEach(record ->
                        records.addRecords(PutRecordsRequestEntry.newBuilder().setData(record.getData())));
        boolean encrypted = !DeliveryStreams.settings(found)
                .getDeliveryStreamEncryptionConfiguration()
                .equals(DeliveryStreams.UNENCRYPTED);
        return puts.append(call, found.id(), records.build(), false)
                .thenApply(stored -> PutRecordBatchResponse.newBuilder()
                        .setEncrypted(encrypted)
                        .addAllRequestResponses(Lists.transform(
                                stored.getRecordsList(),
                                one -> DeliveryRecordResult.newBuilder()
                                        .setRecordId(one.getSequenceNumber())
                                        .build()))
                        .build());
    }
}
