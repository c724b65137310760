package io.sluice.node.edge.topic;

import io.sluice.api.v1.CreateTopicRequest;
import io.sluice.api.v1.CreateTopicResponse;
import io.sluice.api.v1.DeleteTopicRequest;
import io.sluice.api.v1.DeleteTopicResponse;
import io.sluice.api.v1.GetTopicAttributesRequest;
import io.sluice.api.v1.GetTopicAttributesResponse;
import io.sluice.api.v1.ListTopicTagsRequest;
import io.sluice.api.v1.ListTopicTagsResponse;
import io.sluice.api.v1.ListTopicsRequest;
import io.sluice.api.v1.ListTopicsResponse;
import io.sluice.api.v1.SetTopicAttributesRequest;
import io.sluice.api.v1.SetTopicAttributesResponse;
import io.sluice.api.v1.TagTopicRequest;
import io.sluice.api.v1.TagTopicResponse;
import io.sluice.api.v1.TopicTag;
import io.sluice.api.v1.UntagTopicRequest;
import io.sluice.api.v1.UntagTopicResponse;
import io.sluice.node.api.access.RequestContext;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.resource.Names;
import io.sluice.node.api.resource.PageTokens;
import io.sluice.node.api.resource.PolicySyntax;
import io.sluice.node.api.topic.TopicArns;
import io.sluice.node.api.topic.TopicAttributes;
import io.sluice.node.api.topic.TopicErrors;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.Command;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicQuery;
import io.sluice.node.command.TopicReply;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.protection.Protections;
import io.sluice.node.edge.resource.DedicatedTag;
import io.sluice.node.edge.resource.Deletions;
import io.sluice.node.edge.resource.TagRules;
import io.sluice.node.edge.topic.settings.TopicRouting;
import io.sluice.node.model.Limits;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.quota.ResourceSize;
import io.sluice.node.model.topic.TopicSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Creates, deletes and lists topics, and reads and changes their attributes and tags. */
final class TopicOperations {
    private final TopicRouting routing;
    private final TopicArns arns;

    TopicOperations(TopicRouting routing) {
        this.routing = routing;
        this.arns = routing.arns();
    }

    CompletableFuture<CreateTopicResponse> create(ApiCall call, CreateTopicRequest request) {
        ResourceName name = new ResourceName(ResourceKind.TOPIC, call.account(), request.getName());
        SortedMap<String, String> attributes = attributes(call, request);

        TopicSettings settings = new TopicSettings(name.account(), name.name(), attributes);
        SortedMap<String, String> tags = checked(request.getTagsList());
        CallId id = routing.id(call, request.getRequestId(), ApiOperation.CREATE_TOPIC, name);
        return routing.reserve(call, name, DedicatedTag.tablets(tags, 1, ErrorShape.INVALID_PARAMETER), id)
                .thenApply(reply -> TopicErrors.expect(CatalogReply.Placed.class, reply))
                .thenCompose(placed ->
                        createAt(call, id, placed, new TopicCommand.Create(placed.resource(), settings, tags)))
                .thenApply(reply -> TopicErrors.expect(Reply.class, reply))
                .thenCompose(created -> call.caller().identity().trusted() && !call.isGrpc()
                        ? noteRegion(call, name, call.caller().region().orElse(""))
                        : CompletableFuture.completedFuture(created))
                .thenApply(done -> CreateTopicResponse.newBuilder()
                        .setTopicArn(arns.of(name))
                        .build());
    }

    /** Apart from the creation, which fails if the topic exists with other attributes. */
    private CompletableFuture<Reply> noteRegion(ApiCall call, ResourceName name, String region) {
        return routing.locate(call, arns.of(name))
                .thenCompose(topic -> routing.describe(call, topic)
                        .thenCompose(found -> found.settings()
                                        .attribute(TopicAttributes.REGION)
                                        .equals(region)
                                ? CompletableFuture.completedFuture(found)
                                : routing.execute(
                                        call,
                                        topic,
                                        RequestId.NONE,
                                        new TopicCommand.Configure(topic.id(), TopicAttributes.REGION, region))));
    }

    /** Activates the name even if the attributes differ: an interrupted call may have created the topic. */
    private CompletableFuture<Reply> createAt(
            ApiCall call, CallId id, CatalogReply.Placed placed, TopicCommand.Create create) {
        CompletableFuture<Reply> created = routing.execute(call, placed.tablet(), id.step(1), create);
        if (placed.active()) {
            return created;
        }
        Command activate = new CatalogCommand.Activate(placed.resource());
        return created.thenCompose(reply -> routing.execute(call, TabletId.CATALOG, id.step(2), activate)
                .thenApply(activated -> activated instanceof Reply.Rejected ? activated : reply));
    }

    CompletableFuture<DeleteTopicResponse> delete(ApiCall call, DeleteTopicRequest request) {
        ResourceName name = arns.topic(call, request.getTopicArn(), "TopicArn");
        CallId id = routing.id(call, request.getRequestId(), ApiOperation.DELETE_TOPIC, name);
        return routing.find(call, call.action(), name)
                .thenCompose(
                        found -> Futures.each(found.stream().toList(), topic -> deleteUnlessArchived(call, topic, id)))
                .thenApply(deleted -> DeleteTopicResponse.getDefaultInstance());
    }

    private CompletableFuture<Reply> deleteUnlessArchived(ApiCall call, LocatedResource topic, CallId id) {
        return routing.query(call, topic.tablet(), new TopicQuery.Describe(topic.id()))
                .thenCompose(reply -> {
                    if (reply instanceof TopicReply.Described described
                            && described.settings().archiveMillis() > 0) {
                        throw new ApiFailure(
                                ErrorShape.INVALID_STATE, "Invalid state: Cannot delete a topic with an ArchivePolicy");
                    }
                    return new Deletions(routing).delete(call, topic, id);
                });
    }

    CompletableFuture<ListTopicsResponse> list(ApiCall call, ListTopicsRequest request) {
        String after = TopicRouting.position(request.getNextToken());
        return routing.names(call, ResourceKind.TOPIC, after, TopicRouting.PAGE_MAX)
                .thenApply(page -> {
                    ListTopicsResponse.Builder response = ListTopicsResponse.newBuilder();
                    page.names().forEach(name -> response.addTopicsBuilder().setTopicArn(arns.of(name)));
                    return response.setNextToken(PageTokens.next(page)).build();
                });
    }

    CompletableFuture<GetTopicAttributesResponse> get(ApiCall call, GetTopicAttributesRequest request) {
        return routing.locate(call, request.getTopicArn())
                .thenCompose(topic -> routing.describe(call, topic)
                        .thenCombine(
                                call.isGrpc()
                                        ? routing.size(call, topic.tablet(), topic.id())
                                        : CompletableFuture.completedFuture(ResourceSize.EMPTY),
                                (described, size) -> GetTopicAttributesResponse.newBuilder()
                                        .putAllAttributes(TopicAttributes.show(
                                                described,
                                                call.caller()
                                                        .region()
                                                        .map(TopicArns::new)
                                                        .orElse(arns)
                                                        .of(topic.name())))
                                        .setUndeliveredMessages(described.undelivered())
                                        .setStoredBytes(size.bytes())
                                        .build()));
    }

    CompletableFuture<SetTopicAttributesResponse> set(ApiCall call, SetTopicAttributesRequest request) {
        String name = request.getAttributeName();
        explainPolicy(call, Map.of(name, request.getAttributeValue()));
        return routing.locate(call, request.getTopicArn())
                .thenCompose(topic -> {
                    String value =
                            TopicAttributes.check(name, request.getAttributeValue(), topic.isFifo(), "AttributeName");
                    requireEffect(call, Map.of(name, request.getAttributeValue()));
                    return routing.change(
                            call,
                            topic,
                            request.getRequestId(),
                            ApiOperation.SET_TOPIC_ATTRIBUTES,
                            new TopicCommand.Configure(topic.id(), name, value));
                })
                .thenApply(done -> SetTopicAttributesResponse.getDefaultInstance());
    }

    CompletableFuture<TagTopicResponse> tag(ApiCall call, TagTopicRequest request) {
        SortedMap<String, String> tags = checked(request.getTagsList());
        call.setConditionKeys(RequestContext.keysOfTagging(tags, List.of()));
        return tagged(call, request.getResourceArn())
                .thenCompose(topic -> routing.change(
                        call,
                        topic,
                        request.getRequestId(),
                        ApiOperation.TAG_TOPIC,
                        new TopicCommand.ChangeTags(topic.id(), tags, List.of())))
                .thenApply(done -> TagTopicResponse.getDefaultInstance());
    }

    CompletableFuture<UntagTopicResponse> untag(ApiCall call, UntagTopicRequest request) {
        List<String> keys = request.getTagKeysList();
        TopicErrors.require(
                keys.size() <= Limits.TAGS_MAX && keys.stream().allMatch(TagRules::isKey),
                "TagKeys Reason: at most 50 keys of 1 to 128 characters are allowed");
        call.setConditionKeys(RequestContext.keysOfTagging(Map.of(), keys));
        return tagged(call, request.getResourceArn())
                .thenCompose(topic -> routing.change(
                        call,
                        topic,
                        request.getRequestId(),
                        ApiOperation.UNTAG_TOPIC,
                        new TopicCommand.ChangeTags(topic.id(), new TreeMap<>(), keys)))
                .thenApply(done -> UntagTopicResponse.getDefaultInstance());
    }

    CompletableFuture<ListTopicTagsResponse> tags(ApiCall call, ListTopicTagsRequest request) {
        return tagged(call, request.getResourceArn())
                .thenCompose(topic -> routing.describe(call, topic))
                .thenApply(topic -> {
                    ListTopicTagsResponse.Builder response = ListTopicTagsResponse.newBuilder();
                    topic.tags()
                            .forEach((key, value) ->
                                    response.addTagsBuilder().setKey(key).setValue(value));
                    return response.build();
                });
    }

    private CompletableFuture<LocatedResource> tagged(ApiCall call, String arn) {
        return routing.locate(
                call,
                arns.topic(call, arn, "ResourceArn"),
                () -> new ApiFailure(ErrorShape.RESOURCE_NOT_FOUND, "Resource does not exist"));
    }

    static SortedMap<String, String> checked(List<TopicTag> given) {
        Map<String, String> tags = new HashMap<>();
        for (TopicTag tag : given) {
            TopicErrors.require(tags.put(tag.getKey(), tag.getValue()) == null, "Duplicated keys are not allowed.");
            TopicErrors.require(!tag.getKey().startsWith("aws:"), "Tags Reason: keys must not start with 'aws:'");
        }
        ApiFailure malformed =
                TopicErrors.invalid("Tags Reason: keys have 1 to 128 printable characters, values at most 256");
        return TagRules.check(
                        tags,
                        problem -> (problem == TagRules.Problem.COUNT ? TopicErrors.tooManyTags() : malformed).error())
                .orThrow();
    }

    /** Validates the name and the attributes of a new topic. */
    static SortedMap<String, String> attributes(ApiCall call, CreateTopicRequest request) {
        boolean fifo = Boolean.parseBoolean(request.getAttributesOrDefault(TopicSettings.FIFO, ""));
        TopicErrors.require(
                TopicArns.isName(request.getName(), TopicArns.NAME_CHARS_MAX)
                        && Names.isFifo(request.getName()) == fifo,
                "Topic Name");
        explainPolicy(call, request.getAttributesMap());
        SortedMap<String, String> attributes = TopicAttributes.forCreate(request.getAttributesMap(), fifo);
        requireEffect(call, request.getAttributesMap());
        if (!request.getDataProtectionPolicy().isEmpty()) {
            attributes.put(
                    TopicAttributes.DATA_PROTECTION, TopicAttributes.dataProtection(request.getDataProtectionPolicy()));
        }
        return attributes;
    }

    /** Refuses valid attributes that promise a protection which would not exist. */
    private static void requireEffect(ApiCall call, Map<String, String> given) {
        Protections.requireEnforced(call, ErrorShape.INVALID_PARAMETER, given.getOrDefault(TopicAttributes.POLICY, ""));
    }

    /** SNS's own text names no cause, and callers of gRPC do not expect that text. */
    private static void explainPolicy(ApiCall call, Map<String, String> attributes) {
        String policy = attributes.getOrDefault(TopicAttributes.POLICY, "");
        if (call.isGrpc() && !policy.isEmpty() && policy.length() <= TopicAttributes.VALUE_BYTES_MAX) {
            Optional<String> problem = PolicySyntax.problem(JsonObjects.parseValue(policy));
            if (problem.isPresent()) {
                throw TopicErrors.invalid("Policy Error: " + problem.get());
            }
        }
    }
}
