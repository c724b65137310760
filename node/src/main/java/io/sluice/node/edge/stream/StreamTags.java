package io.sluice.node.edge.stream;

import io.sluice.api.v1.AddTagsToStreamRequest;
import io.sluice.api.v1.AddTagsToStreamResponse;
import io.sluice.api.v1.ListStreamTagsRequest;
import io.sluice.api.v1.ListStreamTagsResponse;
import io.sluice.api.v1.ListTagsForStreamRequest;
import io.sluice.api.v1.ListTagsForStreamResponse;
import io.sluice.api.v1.RemoveTagsFromStreamRequest;
import io.sluice.api.v1.RemoveTagsFromStreamResponse;
import io.sluice.api.v1.StreamTag;
import io.sluice.api.v1.TagStreamRequest;
import io.sluice.api.v1.TagStreamResponse;
import io.sluice.api.v1.UntagStreamRequest;
import io.sluice.api.v1.UntagStreamResponse;
import io.sluice.node.api.access.RequestContext;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.edge.resource.TagRules;
import io.sluice.node.edge.stream.shard.StreamRouting;
import io.sluice.node.edge.stream.shard.Targets;
import io.sluice.node.model.Limits;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The tags of streams and consumers, through both sets of operations that Kinesis has for them. */
public final class StreamTags {
    private static final Pattern TEXT = Pattern.compile("[\\p{L}\\p{N}\\p{Z}_.:/=+@-]*");

    private final StreamRouting routing;

    private final Targets targets;

    StreamTags(StreamRouting routing, Targets targets) {
        this.targets = targets;
        this.routing = routing;
    }

    public static SortedMap<String, String> check(Map<String, String> given) {
        ApiFailure malformed = StreamErrors.invalid(
                "At most 50 tags are allowed, with keys of 1 to 128 characters and values of at most 256.");
        SortedMap<String, String> tags =
                TagRules.check(given, problem -> malformed.error()).orThrow();
        tags.forEach((key, value) -> {
            StreamErrors.require(
                    !key.startsWith("aws:"),
                    "Some tag keys in the request started with 'aws:'. System tags cannot be modified.");
            requireCharacters(key + value);
        });
        return tags;
    }

    CompletableFuture<AddTagsToStreamResponse> add(ApiCall call, AddTagsToStreamRequest request) {
        return change(
                        call,
                        () -> targets.stream(call, request.getStreamName(), request.getStreamArn()),
                        request.getRequestId(),
                        request.getTagsMap(),
                        List.of())
                .thenApply(done -> AddTagsToStreamResponse.getDefaultInstance());
    }

    CompletableFuture<TagStreamResponse> addByArn(ApiCall call, TagStreamRequest request) {
        return change(
                        call,
                        () -> targets.byArn(call, request.getResourceArn()),
                        request.getRequestId(),
                        request.getTagsMap(),
                        List.of())
                .thenApply(done -> TagStreamResponse.getDefaultInstance());
    }

    CompletableFuture<RemoveTagsFromStreamResponse> remove(ApiCall call, RemoveTagsFromStreamRequest request) {
        return change(
                        call,
                        () -> targets.stream(call, request.getStreamName(), request.getStreamArn()),
                        request.getRequestId(),
                        Map.of(),
                        request.getTagKeysList())
                .thenApply(done -> RemoveTagsFromStreamResponse.getDefaultInstance());
    }

    CompletableFuture<UntagStreamResponse> removeByArn(ApiCall call, UntagStreamRequest request) {
        return change(
                        call,
                        () -> targets.byArn(call, request.getResourceArn()),
                        request.getRequestId(),
                        Map.of(),
                        request.getTagKeysList())
                .thenApply(done -> UntagStreamResponse.getDefaultInstance());
    }

    CompletableFuture<ListTagsForStreamResponse> list(ApiCall call, ListTagsForStreamRequest request) {
        var target = targets.stream(call, request.getStreamName(), request.getStreamArn());
        int limit = StreamErrors.limit(request.hasLimit(), request.getLimit(), Limits.TAGS_MAX);
        return read(target, request.getExclusiveStartTagKey())
                .thenApply(tags -> ListTagsForStreamResponse.newBuilder()
                        .addAllTags(tags.subList(0, Math.min(limit, tags.size())))
                        .setHasMoreTags(tags.size() > limit)
                        .build());
    }

    CompletableFuture<ListStreamTagsResponse> listByArn(ApiCall call, ListStreamTagsRequest request) {
        return read(targets.byArn(call, request.getResourceArn()), "")
                .thenApply(tags ->
                        ListStreamTagsResponse.newBuilder().addAllTags(tags).build());
    }

    private static CompletableFuture<List<StreamTag>> read(CompletableFuture<Targets.Target> target, String after) {
        return target.thenApply(found -> after(after, found.tags()));
    }

    public static List<StreamTag> after(String key, SortedMap<String, String> tags) {
        return tags.entrySet().stream()
                .filter(tag -> tag.getKey().compareTo(key) > 0)
                .map(tag -> StreamTag.newBuilder()
                        .setKey(tag.getKey())
                        .setValue(tag.getValue())
                        .build())
                .toList();
    }

    private CompletableFuture<Reply> change(
            ApiCall call,
            Supplier<CompletableFuture<Targets.Target>> target,
            String requestId,
            Map<String, String> given,
            List<String> removed) {
        SortedMap<String, String> added = check(given);
        StreamErrors.require(
                removed.size() <= Limits.TAGS_MAX && removed.stream().allMatch(TagRules::isKey),
                "At most 50 tag keys of 1 to 128 characters are allowed.");

        ApiOperation operation = removed.isEmpty() ? ApiOperation.TAG_STREAM : ApiOperation.UNTAG_STREAM;
        call.setConditionKeys(RequestContext.keysOfTagging(added, removed));
        return target.get().thenCompose(found -> {
            removed.forEach(StreamTags::requireCharacters);
            return routing.change(
                    call,
                    found.stream(),
                    requestId,
                    operation,
                    new StreamCommand.ChangeTags(found.stream().id(), found.consumer(), added, removed));
        });
    }

    private static void requireCharacters(String text) {
        StreamErrors.require(
                TEXT.matcher(text).matches(),
                "Some tags contain invalid characters. Valid characters: Unicode letters, digits,"
                        + " white space, _ . : / = + - @.");
    }
}
