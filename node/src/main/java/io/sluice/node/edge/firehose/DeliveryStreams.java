package io.sluice.node.edge.firehose;

import com.google.common.collect.Iterables;
import io.sluice.api.v1.DeliveryStreamDescription;
import io.sluice.api.v1.DeliveryStreamEncryption;
import io.sluice.api.v1.DescribeDeliveryStreamRequest;
import io.sluice.api.v1.DescribeDeliveryStreamResponse;
import io.sluice.api.v1.ListDeliveryStreamsRequest;
import io.sluice.api.v1.ListDeliveryStreamsResponse;
import io.sluice.api.v1.ListTagsForDeliveryStreamRequest;
import io.sluice.api.v1.ListTagsForDeliveryStreamResponse;
import io.sluice.api.v1.SetDeliveryStreamPausedRequest;
import io.sluice.api.v1.SetDeliveryStreamPausedResponse;
import io.sluice.api.v1.StartDeliveryStreamEncryptionRequest;
import io.sluice.api.v1.StartDeliveryStreamEncryptionResponse;
import io.sluice.api.v1.StopDeliveryStreamEncryptionRequest;
import io.sluice.api.v1.StopDeliveryStreamEncryptionResponse;
import io.sluice.api.v1.StreamTag;
import io.sluice.api.v1.TagDeliveryStreamRequest;
import io.sluice.api.v1.TagDeliveryStreamResponse;
import io.sluice.api.v1.UntagDeliveryStreamRequest;
import io.sluice.api.v1.UntagDeliveryStreamResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.secret.StoredSecrets;
import io.sluice.node.api.stream.ResourceSettings;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.command.Command;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.edge.creator.Creators;
import io.sluice.node.edge.stream.StreamTags;
import io.sluice.node.edge.stream.group.HandlerAccess;
import io.sluice.node.edge.stream.shard.PipeResources;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.stream.OwnedPipe;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.PipeResource;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Finds, shows and lists the caller's delivery streams, and changes what is no part of their destinations. */
record DeliveryStreams(PipeResources resources, HandlerAccess pipes) {
    static final String DIRECT_PUT = "DirectPut";
    static final String FROM_STREAM = "KinesisStreamAsSource";
    static final DeliveryStreamEncryption UNENCRYPTED =
            DeliveryStreamEncryption.newBuilder().setStatus("DISABLED").build();
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9_.-]{1,64}");
    private static final int PAGE_DEFAULT = 10;

    static ResourceName name(ApiCall call, String name) {
        if (!NAME.matcher(name).matches()) {
            throw StreamErrors.violation("deliveryStreamName", "satisfy regular expression pattern: " + NAME);
        }
        return new ResourceName(ResourceKind.DELIVERY_STREAM, call.account(), name);
    }

    static DeliveryStreamDescription settings(OwnedPipe found) {
        return ResourceSettings.decode(
                DeliveryStreamDescription.parser(), found.resource().current());
    }

    static SortedMap<String, String> tags(List<StreamTag> given) {
        SortedMap<String, String> tags = new TreeMap<>();
        given.forEach(tag -> tags.put(tag.getKey(), tag.getValue()));
        return tags;
    }

    static DeliveryStreamEncryption enabled(DeliveryStreamEncryption given) {
        StreamErrors.require(
                given.getKeyType().equals("CUSTOMER_MANAGED_CMK")
                        != given.getKeyArn().isEmpty(),
                "A KeyARN and the KeyType CUSTOMER_MANAGED_CMK need each other.");
        return given.toBuilder()
                .setKeyType(given.getKeyType().isEmpty() ? "AWS_OWNED_CMK" : given.getKeyType())
                .setStatus("ENABLED")
                .build();
    }

    CompletableFuture<OwnedPipe> find(ApiCall call, String name) {
        return resources.find(call, name(call, name));
    }

    CompletableFuture<DescribeDeliveryStreamResponse> describe(ApiCall call, DescribeDeliveryStreamRequest request) {
        return find(call, request.getDeliveryStreamName())
                .thenApply(found -> DescribeDeliveryStreamResponse.newBuilder()
                        .setDeliveryStreamDescription(shown(call, found))
                        .build());
    }

    /** AWS shows a URL whole, and tools such as Terraform compare it. Here only those who may set one see it so. */
    private String shownUrl(ApiCall call, OwnedPipe found, String stored) {
        return new StoredSecrets(pipes.seal(), found.id().account())
                .openUrl(stored)
                .filter(any -> !call.isGrpc() && pipes.hasHandlerPermission(call))
                .orElseGet(() -> StoredSecrets.shownUrl(stored));
    }

    private DeliveryStreamDescription shown(ApiCall call, OwnedPipe found) {
        PipeResource.Version current = found.resource().current();
        DeliveryStreamDescription.Builder shown = settings(found).toBuilder()
                .setDeliveryStreamName(found.name())
                .setDeliveryStreamArn(resources.routing().arn(found.id()))
                .setDeliveryStreamStatus("ACTIVE")
                .setDeliveryStreamType(type(found))
                .setVersionId(Long.toString(current.version()))
                .setCreateTimestamp(found.resource().createdMillis())
                .setPaused(found.pipe().paused())
                .setLastError(found.pipe().lastError())
                .setCreator(Creators.arn(found.pipe().creator()));
        if (current.version() > 1) {
            shown.setLastUpdateTimestamp(current.millis());
        }
        if (!found.pipe().ownsSource()) {
            shown.getSourceBuilder()
                    .getKinesisStreamSourceDescriptionBuilder()
                    .setKinesisStreamArn(resources.streamOf(found).getStreamArn())
                    .setDeliveryStartTimestamp(found.resource().createdMillis());
        }
        return shown.setDestinations(
                        0, DestinationUpdates.shown(shown.getDestinations(0), url -> shownUrl(call, found, url)))
                .build();
    }

    private static String type(OwnedPipe found) {
        return found.pipe().ownsSource() ? DIRECT_PUT : FROM_STREAM;
    }

    CompletableFuture<ListDeliveryStreamsResponse> list(ApiCall call, ListDeliveryStreamsRequest request) {
        int limit = request.hasLimit() ? request.getLimit() : PAGE_DEFAULT;
        String wanted = request.getDeliveryStreamType();
        return resources
                .list(call, ResourceKind.DELIVERY_STREAM)
                .thenApply(all -> all.stream()
                        .filter(one -> wanted.isEmpty() || wanted.equals(type(one)))
                        .map(OwnedPipe::name)
                        .filter(name -> name.compareTo(request.getExclusiveStartDeliveryStreamName()) > 0)
                        .toList())
                .thenApply(names -> ListDeliveryStreamsResponse.newBuilder()
                        .addAllDeliveryStreamNames(Iterables.limit(names, limit))
                        .setHasMoreDeliveryStreams(names.size() > limit)
                        .build());
    }

    CompletableFuture<ListTagsForDeliveryStreamResponse> listTags(
            ApiCall call, ListTagsForDeliveryStreamRequest request) {
        int limit = StreamErrors.limit(request.hasLimit(), request.getLimit(), Limits.TAGS_MAX);
        return find(call, request.getDeliveryStreamName())
                .thenApply(found -> StreamTags.after(
                        request.getExclusiveStartTagKey(), found.resource().tags()))
                .thenApply(tags -> ListTagsForDeliveryStreamResponse.newBuilder()
                        .addAllTags(Iterables.limit(tags, limit))
                        .setHasMoreTags(tags.size() > limit)
                        .build());
    }

    CompletableFuture<TagDeliveryStreamResponse> tag(ApiCall call, TagDeliveryStreamRequest request) {
        return change(
                        call,
                        request.getDeliveryStreamName(),
                        request.getRequestId(),
                        ApiOperation.TAG_STREAM,
                        pipe -> new StreamCommand.ChangeTags(
                                pipe.source(), pipe.group(), tags(request.getTagsList()), List.of()))
                .thenApply(done -> TagDeliveryStreamResponse.getDefaultInstance());
    }

    CompletableFuture<UntagDeliveryStreamResponse> untag(ApiCall call, UntagDeliveryStreamRequest request) {
        return change(
                        call,
                        request.getDeliveryStreamName(),
                        request.getRequestId(),
                        ApiOperation.UNTAG_STREAM,
                        pipe -> new StreamCommand.ChangeTags(
                                pipe.source(), pipe.group(), new TreeMap<>(), request.getTagKeysList()))
                .thenApply(done -> UntagDeliveryStreamResponse.getDefaultInstance());
    }

    CompletableFuture<SetDeliveryStreamPausedResponse> setPaused(ApiCall call, SetDeliveryStreamPausedRequest request) {
        return change(
                        call,
                        request.getDeliveryStreamName(),
                        request.getRequestId(),
                        ApiOperation.SET_PIPE_PAUSED,
                        pipe -> new ConsumerCommand.PausePipe(pipe.source(), pipe.group(), request.getPaused()))
                .thenApply(done -> SetDeliveryStreamPausedResponse.getDefaultInstance());
    }

    CompletableFuture<StartDeliveryStreamEncryptionResponse> startEncryption(
            ApiCall call, StartDeliveryStreamEncryptionRequest request) {
        return setEncryption(
                        call,
                        request.getDeliveryStreamName(),
                        request.getRequestId(),
                        enabled(request.getDeliveryStreamEncryptionConfigurationInput()))
                .thenApply(done -> StartDeliveryStreamEncryptionResponse.getDefaultInstance());
    }

    CompletableFuture<StopDeliveryStreamEncryptionResponse> stopEncryption(
            ApiCall call, StopDeliveryStreamEncryptionRequest request) {
        return setEncryption(call, request.getDeliveryStreamName(), request.getRequestId(), UNENCRYPTED)
                .thenApply(done -> StopDeliveryStreamEncryptionResponse.getDefaultInstance());
    }

    private CompletableFuture<Reply> setEncryption(
            ApiCall call, String name, String requestId, DeliveryStreamEncryption encryption) {
        return find(call, name)
                .thenCompose(found -> resources.update(
                        call,
                        found,
                        requestId,
                        found.resource().current().version(),
                        settings(found).toBuilder()
                                .setDeliveryStreamEncryptionConfiguration(encryption)
                                .build()));
    }

    private CompletableFuture<Reply> change(
            ApiCall call, String name, String requestId, ApiOperation operation, Function<Pipe, Command> command) {
        return find(call, name)
                .thenCompose(found -> resources.execute(
                        call,
                        found.id(),
                        resources
                                .routing()
                                .id(call, requestId, operation, found.id())
                                .only(),
                        command.apply(found.pipe())));
    }
}
