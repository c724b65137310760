package io.sluice.client;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import io.sluice.api.v1.CreateDeliveryStreamRequest;
import io.sluice.api.v1.CreateDeliveryStreamResponse;
import io.sluice.api.v1.DeleteDeliveryStreamRequest;
import io.sluice.api.v1.DeliveryDestination;
import io.sluice.api.v1.DeliveryRecordResult;
import io.sluice.api.v1.DeliveryStreamDescription;
import io.sluice.api.v1.DescribeDeliveryStreamRequest;
import io.sluice.api.v1.FirehoseServiceGrpc;
import io.sluice.api.v1.ListDeliveryStreamsRequest;
import io.sluice.api.v1.ListSchemasRequest;
import io.sluice.api.v1.ListTagsForDeliveryStreamRequest;
import io.sluice.api.v1.PutRecordBatchRequest;
import io.sluice.api.v1.PutSchemaRequest;
import io.sluice.api.v1.PutSchemaResponse;
import io.sluice.api.v1.SetDeliveryStreamPausedRequest;
import io.sluice.api.v1.StreamTag;
import io.sluice.api.v1.TagDeliveryStreamRequest;
import io.sluice.api.v1.UpdateDestinationRequest;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Delivery streams, in the messages of {@code FirehoseService}. Thread-safe; calls fail over between nodes. */
public final class FirehoseClient {
    private static final int NAMES_MAX = 10_000;

    private final PromptCalls calls;

    FirehoseClient(PromptCalls calls) {
        this.calls = calls;
    }

    public CreateDeliveryStreamResponse create(CreateDeliveryStreamRequest request) {
        return call(
                FirehoseServiceGrpc.getCreateDeliveryStreamMethod(),
                request.toBuilder().setRequestId(calls.requestId()).build());
    }

    /** For a stream as the source, which is otherwise read from now on. */
    public CreateDeliveryStreamResponse create(CreateDeliveryStreamRequest request, StartPosition start) {
        return create(request.toBuilder().setStartingPosition(start.starting()).build());
    }

    public DeliveryStreamDescription describe(String name) {
        return call(
                        FirehoseServiceGrpc.getDescribeDeliveryStreamMethod(),
                        DescribeDeliveryStreamRequest.newBuilder()
                                .setDeliveryStreamName(name)
                                .build())
                .getDeliveryStreamDescription();
    }

    public List<String> list() {
        return call(
                        FirehoseServiceGrpc.getListDeliveryStreamsMethod(),
                        ListDeliveryStreamsRequest.newBuilder()
                                .setLimit(NAMES_MAX)
                                .build())
                .getDeliveryStreamNamesList();
    }

    /** Replaces the whole destination, unless it has changed since {@code read}. */
    public void replace(DeliveryStreamDescription read, DeliveryDestination destination) {
        var request = UpdateDestinationRequest.newBuilder()
                .setDeliveryStreamName(read.getDeliveryStreamName())
                .setCurrentDeliveryStreamVersionId(read.getVersionId())
                .setDestinationId(read.getDestinations(0).getDestinationId())
                .setReplace(true)
                .setRequestId(calls.requestId());
        if (destination.hasHttpEndpointDestinationDescription()) {
            request.setHttpEndpointDestinationUpdate(destination.getHttpEndpointDestinationDescription());
        } else {
            request.setExtendedS3DestinationUpdate(destination.getExtendedS3DestinationDescription());
        }
        call(FirehoseServiceGrpc.getUpdateDestinationMethod(), request.build());
    }

    /** Stores up to 500 records of 4 MiB together, none of them twice, and returns their ids. */
    public List<String> putAll(String name, List<byte[]> records) {
        var request =
                PutRecordBatchRequest.newBuilder().setDeliveryStreamName(name).setRequestId(calls.requestId());
        records.forEach(data -> request.addRecordsBuilder().setData(ByteString.copyFrom(data)));
        return call(FirehoseServiceGrpc.getPutRecordBatchMethod(), request.build()).getRequestResponsesList().stream()
                .map(DeliveryRecordResult::getRecordId)
                .toList();
    }

    public void setPaused(String name, boolean paused) {
        call(
                FirehoseServiceGrpc.getSetDeliveryStreamPausedMethod(),
                SetDeliveryStreamPausedRequest.newBuilder()
                        .setDeliveryStreamName(name)
                        .setPaused(paused)
                        .setRequestId(calls.requestId())
                        .build());
    }

    /** First delivers the records that wait, and fails if it cannot. */
    public void delete(String name) {
        delete(name, false);
    }

    /** @param force true to give up the records that cannot be delivered now */
    public void delete(String name, boolean force) {
        call(
                FirehoseServiceGrpc.getDeleteDeliveryStreamMethod(),
                DeleteDeliveryStreamRequest.newBuilder()
                        .setAllowForceDelete(force)
                        .setDeliveryStreamName(name)
                        .setRequestId(calls.requestId())
                        .build());
    }

    public Map<String, String> tags(String name) {
        return call(
                        FirehoseServiceGrpc.getListTagsForDeliveryStreamMethod(),
                        ListTagsForDeliveryStreamRequest.newBuilder()
                                .setDeliveryStreamName(name)
                                .build())
                .getTagsList()
                .stream()
                .collect(Collectors.toMap(StreamTag::getKey, StreamTag::getValue));
    }

    public void tag(String name, Map<String, String> tags) {
        var request = TagDeliveryStreamRequest.newBuilder()
                .setDeliveryStreamName(name)
                .setRequestId(calls.requestId());
        tags.forEach((key, value) -> request.addTagsBuilder().setKey(key).setValue(value));
        call(FirehoseServiceGrpc.getTagDeliveryStreamMethod(), request.build());
    }

    /** Stores the columns of {@code DATABASE.TABLE}; none delete it. A dry run only checks them. */
    public PutSchemaResponse putSchema(String name, String columns, boolean dryRun) {
        return call(
                FirehoseServiceGrpc.getPutSchemaMethod(),
                PutSchemaRequest.newBuilder()
                        .setSchemaName(name)
                        .setColumns(columns)
                        .setDryRun(dryRun)
                        .setRequestId(calls.requestId())
                        .build());
    }

    /** Columns by name. */
    public Map<String, String> schemas() {
        return new TreeMap<>(call(FirehoseServiceGrpc.getListSchemasMethod(), ListSchemasRequest.getDefaultInstance())
                .getSchemasMap());
    }

    private <Q, R> R call(MethodDescriptor<Q, R> method, Q request) {
        return calls.await(method, request, "", Function.identity());
    }
}
