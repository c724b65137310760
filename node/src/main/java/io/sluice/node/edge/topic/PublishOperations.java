package io.sluice.node.edge.topic;

import io.sluice.api.v1.PublishBatchRequest;
import io.sluice.api.v1.PublishBatchRequestEntry;
import io.sluice.api.v1.PublishBatchResponse;
import io.sluice.api.v1.PublishRequest;
import io.sluice.api.v1.PublishResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.resource.BatchRules;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.topic.Publications;
import io.sluice.node.api.topic.TopicAttributes;
import io.sluice.node.api.topic.TopicErrors;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicReply;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.topic.settings.TopicRouting;
import io.sluice.node.model.Format;
import io.sluice.node.model.Limits;
import io.sluice.node.model.topic.Publication;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Publish and PublishBatch. */
final class PublishOperations {

    /** Fits a command, and leaves each of 100 messages room for its trace header, subject and ids. */
    private static final int BATCH_ENCODED_BYTES_MAX = TopicAttributes.SIZE_BYTES_MAX + 192 * 1024;

    private final TopicRouting routing;
    private final DirectMessages direct;
    private final Publications publications;

    PublishOperations(TopicRouting routing, DirectMessages direct, Publications publications) {
        this.direct = direct;
        this.routing = routing;
        this.publications = publications;
    }

    CompletableFuture<PublishResponse> publish(ApiCall call, PublishRequest request) {
        String arn = target(request);
        PublishBatchRequestEntry entry = asEntry(request);
        TopicErrors.require(Publications.hasValidSubject(entry), "Subject");
        requireSize(List.of(entry), () -> TopicErrors.invalid("Message too long"));
        if (DirectMessages.isDirect(request)) {
            return direct.publish(
                    call, request, publications.ofDirect(entry, call.account(), direct.key(call, request)));
        }
        return routing.locate(call, arn).thenCompose(topic -> {
            List<Publication> messages =
                    List.of(publications.of(entry, topic.isFifo(), call.account(), "", request.getTraceHeader()));
            CallId id = routing.id(call, request.getRequestId(), ApiOperation.PUBLISH, topic.name());
            return append(call, topic, id, messages, () -> TopicErrors.invalid("Message too long"))
                    .thenApply(published -> PublishResponse.newBuilder()
                            .setMessageId(routing.messageIds()
                                    .of(topic.id(), published.numbers().getFirst()))
                            .setSequenceNumber(Publications.sequenceNumber(
                                    topic.isFifo(),
                                    routing.messageIds(),
                                    topic.id(),
                                    published.numbers().getFirst()))
                            .setReplayed(!published.replayed().isEmpty())
                            .build());
        });
    }

    CompletableFuture<PublishBatchResponse> publishBatch(ApiCall call, PublishBatchRequest request) {
        List<PublishBatchRequestEntry> entries = request.getPublishBatchRequestEntriesList();
        ApiError malformed = BatchRules.problem(
                call,
                entries,
                PublishBatchRequestEntry::getId,
                (problem, index) -> batchError(problem, entries, index));
        if (malformed != null) {
            return ApiFailure.future(malformed);
        }
        return routing.locate(call, request.getTopicArn()).thenCompose(topic -> publishAll(call, topic, request));
    }

    private CompletableFuture<PublishBatchResponse> publishAll(
            ApiCall call, LocatedResource topic, PublishBatchRequest request) {
        List<PublishBatchRequestEntry> entries = request.getPublishBatchRequestEntriesList();
        Supplier<ApiFailure> tooLong = () -> new ApiFailure(
                ErrorShape.BATCH_REQUEST_TOO_LONG,
                "The length of all the messages put together is more than the limit.");
        requireSize(entries, tooLong);

        PublishBatchResponse.Builder response =
                PublishBatchResponse.newBuilder().setMaxEntries(Limits.BATCH_ENTRIES_MAX);
        Set<String> stopped = new HashSet<>();
        List<Publication> messages = new ArrayList<>(entries.size());
        for (int i = 0; i < entries.size(); i++) {
            PublishBatchRequestEntry entry = entries.get(i);
            String path = "publishBatchRequestEntries." + (i + 1) + ".member.";
            String trace = entry.getTraceHeader().isEmpty() ? request.getTraceHeader() : entry.getTraceHeader();
            Publication message = publications.of(entry, topic.isFifo(), call.account(), path, trace);
            if (topic.isFifo() && request.getStopGroupAtFailure() && stopped.contains(entry.getMessageGroupId())) {
                response.addFailed(BatchRules.failed(
                        entry.getId(),
                        TopicErrors.invalid(BatchRules.EARLIER_ENTRY_FAILED).error()));
            } else if (Publications.hasValidSubject(entry)) {
                messages.add(message);
                response.addSuccessfulBuilder().setId(entry.getId());
            } else {
                response.addFailed(BatchRules.failed(
                        entry.getId(), TopicErrors.invalid("Subject").error()));
                stopped.add(entry.getMessageGroupId());
            }
        }
        CallId id = routing.id(call, request.getRequestId(), ApiOperation.PUBLISH_BATCH, topic.name());
        return append(call, topic, id, messages, tooLong).thenApply(published -> {
            List<Long> numbers = published.numbers();
            published
                    .replayed()
                    .forEach(index -> response.getSuccessfulBuilder(index).setReplayed(true));
            for (int i = 0; i < numbers.size(); i++) {
                response.getSuccessfulBuilder(i)
                        .setMessageId(routing.messageIds().of(topic.id(), numbers.get(i)))
                        .setSequenceNumber(Publications.sequenceNumber(
                                topic.isFifo(), routing.messageIds(), topic.id(), numbers.get(i)));
            }
            return response.build();
        });
    }

    private CompletableFuture<TopicReply.Published> append(
            ApiCall call, LocatedResource topic, CallId id, List<Publication> messages, Supplier<ApiFailure> tooLong) {
        IntSummaryStatistics bytes =
                messages.stream().mapToInt(message -> message.payload().size()).summaryStatistics();
        if (bytes.getMax() > Publications.ENCODED_BYTES_MAX || bytes.getSum() > BATCH_ENCODED_BYTES_MAX) {
            throw tooLong.get();
        }
        boolean ignoresLimits = call.ignoresLimits() && routing.format(topic.tablet()) >= Format.UNLIMITED_PUBLISHES;
        return routing.execute(call, topic, id.only(), new TopicCommand.Publish(topic.id(), messages, ignoresLimits))
                .thenApply(reply -> {
                    if (reply instanceof Reply.Rejected rejected && rejected.code() == RejectionCode.MESSAGE_TOO_LONG) {
                        throw tooLong.get();
                    }
                    TopicReply.Published published = TopicErrors.expect(TopicReply.Published.class, reply);
                    TopicErrors.require(
                            published.numbers().size() == messages.size(),
                            "RequestId Reason: another call has used it");
                    return published;
                });
    }

    /** Refuses what is far too long before any of it is parsed. The exact limit is the topic's. */
    private static void requireSize(List<PublishBatchRequestEntry> entries, Supplier<ApiFailure> tooLong) {
        if (entries.stream().mapToLong(entry -> entry.getMessage().length()).sum() > Publications.ENCODED_BYTES_MAX) {
            throw tooLong.get();
        }
    }

    private static String target(PublishRequest request) {
        String phone = request.getPhoneNumber();
        if (!phone.isEmpty()) {
            TopicErrors.require(
                    request.getTopicArn().isEmpty() && request.getTargetArn().isEmpty(),
                    "PhoneNumber Reason: Use only one of TopicArn, TargetArn and PhoneNumber.");
            return phone;
        }
        TopicErrors.require(
                request.getTopicArn().isEmpty() || request.getTargetArn().isEmpty(),
                "TopicArn Reason: Both TopicArn and TargetArn specified. Use only one or the other.");
        String arn = request.getTopicArn().isEmpty() ? request.getTargetArn() : request.getTopicArn();
        TopicErrors.require(!arn.isEmpty(), "TopicArn or TargetArn Reason: no value for required parameter");
        return arn;
    }

    private static PublishBatchRequestEntry asEntry(PublishRequest request) {
        PublishBatchRequestEntry.Builder entry = PublishBatchRequestEntry.newBuilder()
                .setMessage(request.getMessage())
                .setMessageStructure(request.getMessageStructure())
                .putAllMessageAttributes(request.getMessageAttributesMap())
                .setMessageGroupId(request.getMessageGroupId())
                .setMessageDeduplicationId(request.getMessageDeduplicationId())
                .setIdempotencyKey(request.getIdempotencyKey());
        if (request.hasIdempotencyWindowSeconds()) {
            entry.setIdempotencyWindowSeconds(request.getIdempotencyWindowSeconds());
        }
        if (request.hasSubject()) {
            entry.setSubject(request.getSubject());
        }
        return entry.build();
    }

    private static ApiError batchError(BatchRules.Problem problem, List<PublishBatchRequestEntry> entries, int index) {
        return switch (problem) {
            case EMPTY ->
                new ApiError(ErrorShape.EMPTY_BATCH_REQUEST, "The batch request doesn't contain any entries.");
            case TOO_MANY ->
                new ApiError(
                        ErrorShape.TOO_MANY_ENTRIES_IN_BATCH_REQUEST,
                        "The batch request contains more entries than permissible.");
            case REPEATED_ID ->
                new ApiError(
                        ErrorShape.BATCH_ENTRY_IDS_NOT_DISTINCT,
                        "Two or more batch entries in the request have the same Id.");
            case INVALID_ID -> {
                String id = entries.get(index).getId();
                String reason = id.length() > BatchRules.ID_CHARS_MAX
                        ? "is too long: "
                        : "contains an impermissible character: ";
                yield new ApiError(
                        ErrorShape.INVALID_BATCH_ENTRY_ID,
                        "The Id of a batch entry in the batch request " + reason + id);
            }
        };
    }
}
