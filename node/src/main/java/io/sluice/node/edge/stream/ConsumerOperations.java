package io.sluice.node.edge.stream;

import io.sluice.api.v1.ConsumerDescription;
import io.sluice.api.v1.ConsumerSummary;
import io.sluice.api.v1.DeregisterStreamConsumerRequest;
import io.sluice.api.v1.DeregisterStreamConsumerResponse;
import io.sluice.api.v1.DescribeStreamConsumerRequest;
import io.sluice.api.v1.DescribeStreamConsumerResponse;
import io.sluice.api.v1.ListStreamConsumersRequest;
import io.sluice.api.v1.ListStreamConsumersResponse;
import io.sluice.api.v1.RegisterStreamConsumerRequest;
import io.sluice.api.v1.RegisterStreamConsumerResponse;
import io.sluice.node.api.access.RequestContext;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.resource.PageTokens;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamReply;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.resource.Deletions;
import io.sluice.node.edge.stream.shard.StreamRouting;
import io.sluice.node.edge.stream.shard.Targets;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.RegisteredConsumer;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/** Registers, describes and removes consumers. They are active at once. */
record ConsumerOperations(StreamRouting routing, Targets targets) {
    private static final String ACTIVE = "ACTIVE";

    CompletableFuture<RegisterStreamConsumerResponse> register(ApiCall call, RegisterStreamConsumerRequest request) {
        ResourceName name = routing.name(call, "", request.getStreamArn());
        String consumer = request.getConsumerName();
        if (!StreamRouting.NAME.matcher(consumer).matches()) {
            throw StreamErrors.violation("consumerName", "satisfy regular expression pattern: " + StreamRouting.NAME);
        }
        SortedMap<String, String> tags = StreamTags.check(request.getTagsMap());
        call.setConditionKeys(RequestContext.keysOfTagging(tags, List.of()));
        CallId id = routing.id(call, request.getRequestId(), ApiOperation.REGISTER_CONSUMER, name);
        return routing.locate(call, name)
                .thenCompose(stream -> routing.execute(
                                call,
                                TabletId.CATALOG,
                                id.only(),
                                new StreamCommand.Register(stream.id(), consumer, tags))
                        .thenApply(reply -> registered(stream, consumer, reply)));
    }

    private RegisterStreamConsumerResponse registered(LocatedResource stream, String consumer, Reply reply) {
        if (StreamErrors.isRejected(reply, RejectionCode.RESOURCE_EXISTS)) {
            throw new ApiFailure(
                    ErrorShape.RESOURCE_IN_USE,
                    "Consumer " + consumer + " under stream " + stream.name().name() + " already exists for account "
                            + stream.name().account() + ".");
        }
        if (StreamErrors.isRejected(reply, RejectionCode.TOO_MANY)) {
            throw new ApiFailure(
                    ErrorShape.LIMIT_EXCEEDED, "A stream can have at most " + Limits.CONSUMERS_MAX + " consumers.");
        }
        List<RegisteredConsumer> added = StreamErrors.expect(StreamReply.Consumers.class, reply, stream.name())
                .consumers();
        return RegisterStreamConsumerResponse.newBuilder()
                .setConsumer(summary(stream, added.get(0)))
                .build();
    }

    CompletableFuture<DeregisterStreamConsumerResponse> deregister(
            ApiCall call, DeregisterStreamConsumerRequest request) {
        String arn = request.getConsumerArn();
        CompletableFuture<Reply> attempt = targets.consumer(
                        call, arn, request.getStreamArn(), request.getConsumerName())
                .thenCompose(found -> routing.change(
                        call,
                        found.stream(),
                        request.getRequestId(),
                        ApiOperation.DEREGISTER_CONSUMER,
                        new StreamCommand.Deregister(found.stream().id(), found.consumer())));
        ResourceName stream =
                arn.isEmpty() ? routing.name(call, "", request.getStreamArn()) : targets.streamOfConsumer(call, arn);
        CallId id = routing.id(call, request.getRequestId(), ApiOperation.DEREGISTER_CONSUMER, stream);
        return new Deletions(routing)
                .succeedIfRetried(call, id, attempt)
                .thenApply(done -> DeregisterStreamConsumerResponse.getDefaultInstance());
    }

    CompletableFuture<DescribeStreamConsumerResponse> describe(ApiCall call, DescribeStreamConsumerRequest request) {
        return targets.consumer(call, request.getConsumerArn(), request.getStreamArn(), request.getConsumerName())
                .thenApply(found -> DescribeStreamConsumerResponse.newBuilder()
                        .setConsumerDescription(ConsumerDescription.newBuilder()
                                .setConsumerName(found.consumer())
                                .setConsumerArn(found.arn())
                                .setConsumerStatus(ACTIVE)
                                .setConsumerCreationTimestamp(found.createdMillis())
                                .setStreamArn(routing.arn(found.stream().name())))
                        .build());
    }

    CompletableFuture<ListStreamConsumersResponse> list(ApiCall call, ListStreamConsumersRequest request) {
        ResourceName name = routing.name(call, "", request.getStreamArn());
        int limit = StreamErrors.limit(request.hasMaxResults(), request.getMaxResults(), Limits.CONSUMERS_MAX);
        String from = request.getNextToken().isEmpty() ? "" : StreamErrors.position(request.getNextToken());
        return routing.shards(call, name)
                .thenCompose(map -> {
                    if (request.hasStreamCreationTimestamp()) {
                        StreamErrors.requireCreatedAt(request.getStreamCreationTimestamp(), name, map.definition());
                    }
                    return routing.consumers(call, map.stream())
                            .thenApply(all -> all.stream()
                                    .filter(one -> one.name().compareTo(from) >= 0)
                                    .map(one -> summary(map.stream(), one))
                                    .toList());
                })
                .thenApply(left -> ListStreamConsumersResponse.newBuilder()
                        .addAllConsumers(left.subList(0, Math.min(limit, left.size())))
                        .setNextToken(
                                left.size() > limit
                                        ? PageTokens.of(left.get(limit).getConsumerName())
                                        : "")
                        .build());
    }

    private ConsumerSummary summary(LocatedResource stream, RegisteredConsumer consumer) {
        return ConsumerSummary.newBuilder()
                .setConsumerName(consumer.name())
                .setConsumerArn(targets.of(stream, consumer).arn())
                .setConsumerStatus(ACTIVE)
                .setConsumerCreationTimestamp(consumer.createdMillis())
                .build();
    }
}
