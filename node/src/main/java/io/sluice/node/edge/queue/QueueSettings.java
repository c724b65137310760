package io.sluice.node.edge.queue;

import io.sluice.api.v1.GetQueueAttributesRequest;
import io.sluice.api.v1.GetQueueAttributesResponse;
import io.sluice.api.v1.SetQueueAttributesRequest;
import io.sluice.api.v1.SetQueueAttributesResponse;
import io.sluice.node.api.access.Action;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.call.CallIds;
import io.sluice.node.edge.queue.policy.RedrivePolicy;
import io.sluice.node.edge.queue.redrive.DeadLetterTargets;
import io.sluice.node.edge.queue.routing.QueueAddresses;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.model.QueueAttribute;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.quota.QueueLimits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Reads and changes the attributes of queues. */
final class QueueSettings {
    private static final long MILLIS_PER_SECOND = 1000;

    private final QueueRouting routing;
    private final QueueAddresses addresses;
    private final CallIds ids;
    private final DeadLetterTargets targets;

    QueueSettings(QueueRouting routing, QueueAddresses addresses, CallIds ids, DeadLetterTargets targets) {
        this.routing = routing;
        this.addresses = addresses;
        this.ids = ids;
        this.targets = targets;
    }

    CompletableFuture<SetQueueAttributesResponse> set(ApiCall call, SetQueueAttributesRequest request) {
        return routing.locate(call, request.getQueueUrl()).thenCompose(locatedQueue -> {
            if (request.getAttributesCount() == 0) {
                return ApiFailure.future(QueueErrors.missing("Attributes"));
            }

            SortedMap<String, String> attributes = QueueAttributes.forSet(
                            request.getAttributesMap(), locatedQueue.isFifo())
                    .orThrow();
            QueueAttributes.requireEffect(call, request.getAttributesMap(), routing);
            return ids.of(call, request.getRequestId(), ApiOperation.SET_QUEUE_ATTRIBUTES, locatedQueue.name())
                    .compose(id -> permitExpiry(call, locatedQueue, attributes)
                            .thenCompose(allowed -> targets.find(call, attributes, locatedQueue.name()))
                            .thenCompose(redrive -> set(call, locatedQueue, id, attributes, redrive)));
        });
    }

    /** Whoever lets a queue expire deletes it. */
    private CompletableFuture<?> permitExpiry(ApiCall call, LocatedResource queue, Map<String, String> attributes) {
        return QueueAttribute.EXPIRES_AFTER.numberIn(attributes) > 0
                ? routing.find(call, Action.of(ResourceKind.QUEUE, "DeleteQueue"), queue.name())
                : CompletableFuture.allOf();
    }

    private CompletableFuture<SetQueueAttributesResponse> set(
            ApiCall call,
            LocatedResource locatedQueue,
            CallId id,
            SortedMap<String, String> attributes,
            Optional<QueueCommand.Redrive> redrive) {
        call.concerns(locatedQueue.tablet());
        return routing.execute(
                        call,
                        locatedQueue,
                        id.only(),
                        new QueueCommand.Configure(locatedQueue.id(), attributes, redrive))
                .thenApply(reply -> QueueRouting.expect(Reply.class, reply, locatedQueue.name()))
                .thenCompose(done -> targets.awaitCatalog(call, redrive, locatedQueue.name()))
                .thenApply(known -> SetQueueAttributesResponse.getDefaultInstance());
    }

    CompletableFuture<GetQueueAttributesResponse> get(ApiCall call, GetQueueAttributesRequest request) {
        return routing.locate(call, request.getQueueUrl()).thenCompose(locatedQueue -> {
            var attributes = attributes(call, locatedQueue, request.getAttributeNamesList());
            return request.getWithPlacement()
                    ? attributes.thenCompose(response -> withPlacement(call, locatedQueue, response))
                    : attributes;
        });
    }

    private CompletableFuture<GetQueueAttributesResponse> attributes(
            ApiCall call, LocatedResource locatedQueue, List<String> asked) {
        ApiError error = unknown(asked);
        if (error != null) {
            return ApiFailure.future(error);
        }
        if (asked.isEmpty()) {
            return CompletableFuture.completedFuture(GetQueueAttributesResponse.getDefaultInstance());
        }
        return routing.query(call, locatedQueue.tablet(), new QueueQuery.DescribeQueue(locatedQueue.id()))
                .thenApply(reply -> answer(
                        call,
                        asked,
                        locatedQueue,
                        QueueRouting.expect(QueueReply.QueueDescribed.class, reply, locatedQueue.name())));
    }

    private CompletableFuture<GetQueueAttributesResponse> withPlacement(
            ApiCall call, LocatedResource locatedQueue, GetQueueAttributesResponse response) {
        return new QueuePlacements(routing)
                .describe(call, locatedQueue.name())
                .thenApply(found -> found.map(placement ->
                                response.toBuilder().setPlacement(placement).build())
                        .orElse(response));
    }

    private static @Nullable ApiError unknown(List<String> asked) {
        for (String name : asked) {
            if (!name.equals(QueueAttribute.ALL) && QueueAttribute.named(name).isEmpty()) {
                return QueueErrors.unknownAttribute(name);
            }
        }
        return null;
    }

    private GetQueueAttributesResponse answer(
            ApiCall call, List<String> asked, LocatedResource locatedQueue, QueueReply.QueueDescribed queue) {
        Map<String, String> all = all(locatedQueue, queue);
        GetQueueAttributesResponse.Builder answer = GetQueueAttributesResponse.newBuilder();
        if (asked.contains(QueueAttribute.ALL)) {
            answer.putAllAttributes(all).removeAttributes(QueueAttribute.QUEUE_ID.awsName());
            // AWS's protocols give AWS's set of attributes, unless the queue uses a limit or the caller names more.
            if (!call.isGrpc() && queue.size().limits().equals(QueueLimits.NONE)) {
                answer.removeAttributes(QueueAttribute.APPROXIMATE_NUMBER_OF_BYTES.awsName())
                        .removeAttributes(QueueAttribute.APPROXIMATE_NUMBER_OF_MESSAGES_WITHOUT_SIZE.awsName());
            }
        }
        for (String name : asked) {
            String value = all.get(name);
            if (value != null) {
                answer.putAttributes(name, value);
            }
        }
        return answer.build();
    }

    /** The stored and computed attributes, and the defaults of those that were never set. */
    private Map<String, String> all(LocatedResource locatedQueue, QueueReply.QueueDescribed queue) {
        Map<String, String> all = new TreeMap<>();
        for (QueueAttribute attribute : QueueAttribute.values()) {
            String value = value(attribute, locatedQueue, queue);
            boolean hidden = attribute.isOnlyForFifo() && !locatedQueue.isFifo();
            if (!value.isEmpty() && !hidden) {
                all.put(attribute.awsName(), value);
            }
        }
        return all;
    }

    private String value(QueueAttribute attribute, LocatedResource locatedQueue, QueueReply.QueueDescribed queue) {
        return switch (attribute) {
            case QUEUE_ARN -> addresses.arn(locatedQueue.name());
            case QUEUE_ID -> routing.messageIds().ofQueue(locatedQueue.id());
            case CREATED_TIMESTAMP -> Long.toString(queue.createdMillis() / MILLIS_PER_SECOND);
            case LAST_MODIFIED_TIMESTAMP -> Long.toString(queue.modifiedMillis() / MILLIS_PER_SECOND);
            case REDRIVE_POLICY -> RedrivePolicy.shown(queue.attributes().getOrDefault(attribute.awsName(), ""));
            case APPROXIMATE_NUMBER_OF_MESSAGES -> Long.toString(queue.visible());
            case APPROXIMATE_NUMBER_OF_MESSAGES_NOT_VISIBLE -> Long.toString(queue.inFlight());
            case APPROXIMATE_NUMBER_OF_MESSAGES_DELAYED -> Long.toString(queue.delayed());
            case APPROXIMATE_NUMBER_OF_BYTES -> Long.toString(queue.size().bytes());
            case APPROXIMATE_NUMBER_OF_MESSAGES_WITHOUT_SIZE -> withoutSize(queue);
            default -> attribute.shownIn(queue.attributes());
        };
    }

    private static String withoutSize(QueueReply.QueueDescribed queue) {
        long messages = queue.size().withoutSize();
        return messages == 0 ? "" : Long.toString(messages);
    }
}
