package io.sluice.node.edge.queue;

import io.sluice.api.v1.ListQueueTagsRequest;
import io.sluice.api.v1.ListQueueTagsResponse;
import io.sluice.api.v1.TagQueueRequest;
import io.sluice.api.v1.TagQueueResponse;
import io.sluice.api.v1.UntagQueueRequest;
import io.sluice.api.v1.UntagQueueResponse;
import io.sluice.node.api.access.RequestContext;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.Validated;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.edge.resource.TagRules;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Adds, removes and lists the tags of queues. */
final class TagOperations {
    private final QueueRouting routing;
    private final CallIds ids;

    TagOperations(QueueRouting routing, CallIds ids) {
        this.routing = routing;
        this.ids = ids;
    }

    CompletableFuture<TagQueueResponse> tag(ApiCall call, TagQueueRequest request) {
        // Invalid tags are refused later, and may be too large to match patterns against.
        if (TagRules.areValid(request.getTagsMap())) {
            call.setConditionKeys(RequestContext.keysOfTagging(request.getTagsMap(), List.of()));
        }
        return routing.locate(call, request.getQueueUrl())
                .thenCompose(queue -> QueueTags.given(request.getTagsMap(), queue.name())
                        .compose(tags -> ids.of(call, request.getRequestId(), ApiOperation.TAG_QUEUE, queue.name())
                                .compose(id -> new QueuePlacements(routing)
                                        .refuseLateWish(call, queue, tags)
                                        .thenCompose(allowed -> routing.execute(
                                                call, queue, id.only(), new QueueCommand.Tag(queue.id(), tags)))))
                        .thenApply(reply -> {
                            QueueRouting.expect(Reply.class, reply, queue.name());
                            return TagQueueResponse.getDefaultInstance();
                        }));
    }

    CompletableFuture<UntagQueueResponse> untag(ApiCall call, UntagQueueRequest request) {
        if (QueueTags.keys(request.getTagKeysList()) instanceof Validated.Good<List<String>>(var valid)) {
            call.setConditionKeys(RequestContext.keysOfTagging(Map.of(), valid));
        }
        return routing.locate(call, request.getQueueUrl())
                .thenCompose(queue -> QueueTags.keys(request.getTagKeysList())
                        .compose(keys -> ids.of(call, request.getRequestId(), ApiOperation.UNTAG_QUEUE, queue.name())
                                .compose(id -> routing.execute(
                                        call, queue, id.only(), new QueueCommand.Untag(queue.id(), keys))))
                        .thenApply(reply -> {
                            QueueRouting.expect(Reply.class, reply, queue.name());
                            return UntagQueueResponse.getDefaultInstance();
                        }));
    }

    CompletableFuture<ListQueueTagsResponse> list(ApiCall call, ListQueueTagsRequest request) {
        return routing.locate(call, request.getQueueUrl())
                .thenCompose(queue -> routing.query(call, queue.tablet(), new QueueQuery.ListTags(queue.id()))
                        .thenApply(reply -> ListQueueTagsResponse.newBuilder()
                                .putAllTags(QueueRouting.expect(Reply.Tags.class, reply, queue.name())
                                        .tags())
                                .build()));
    }
}
