package io.sluice.node.edge.topic;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.api.v1.AddTopicPermissionRequest;
import io.sluice.api.v1.AddTopicPermissionResponse;
import io.sluice.api.v1.GetDataProtectionPolicyRequest;
import io.sluice.api.v1.GetDataProtectionPolicyResponse;
import io.sluice.api.v1.PutDataProtectionPolicyRequest;
import io.sluice.api.v1.PutDataProtectionPolicyResponse;
import io.sluice.api.v1.RemoveTopicPermissionRequest;
import io.sluice.api.v1.RemoveTopicPermissionResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.resource.CanonicalPolicy;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.resource.Names;
import io.sluice.node.api.topic.TopicAttributes;
import io.sluice.node.api.topic.TopicErrors;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.resource.PolicyStatements;
import io.sluice.node.edge.topic.settings.TopicRouting;
import io.sluice.node.model.topic.TopicSettings;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** Edits a topic's policy statement by statement, and stores its data protection policy. */
record TopicPolicyOperations(TopicRouting routing) {
    private static final int ATTEMPTS_MAX = 10;
    private static final int LABEL_CHARS_MAX = 100;
    private static final String ACTIONS =
            "(?i)(Add|Remove)Permission|DeleteTopic|(Get|Put)DataProtectionPolicy|[GS]etTopicAttributes"
                    + "|ListSubscriptionsByTopic|ListTagsForResource|Publish|Receive|Subscribe";

    CompletableFuture<AddTopicPermissionResponse> add(ApiCall call, AddTopicPermissionRequest request) {
        List<String> accounts = request.getAwsAccountIdList();
        List<String> actions = request.getActionNameList();
        TopicErrors.require(Names.isName(request.getLabel(), LABEL_CHARS_MAX), "Label");
        TopicErrors.require(
                !actions.isEmpty() && actions.stream().allMatch(action -> action.matches(ACTIONS)),
                "Policy statement action out of service scope!");
        TopicErrors.require(
                !accounts.isEmpty() && accounts.stream().allMatch(account -> account.matches("[0-9]{12}")),
                "A provided account ID is not valid");
        return routing.locate(call, request.getTopicArn())
                .thenCompose(topic -> {
                    ObjectNode statement = PolicyStatements.allow(
                            request.getLabel(),
                            accounts,
                            "SNS:",
                            actions,
                            routing.arns().of(topic.name()));
                    return edit(
                            call,
                            topic,
                            routing.id(call, request.getRequestId(), ApiOperation.ADD_TOPIC_PERMISSION, topic.name()),
                            statements -> {
                                if (PolicyStatements.position(statements, request.getLabel()) < 0) {
                                    statements.add(statement);
                                }
                            },
                            ATTEMPTS_MAX);
                })
                .thenApply(changed -> {
                    TopicErrors.require(changed, "Statement already exists");
                    return AddTopicPermissionResponse.getDefaultInstance();
                });
    }

    CompletableFuture<RemoveTopicPermissionResponse> remove(ApiCall call, RemoveTopicPermissionRequest request) {
        TopicErrors.require(!request.getLabel().isEmpty(), "Label");
        return routing.locate(call, request.getTopicArn())
                .thenCompose(topic -> edit(
                        call,
                        topic,
                        routing.id(call, request.getRequestId(), ApiOperation.REMOVE_TOPIC_PERMISSION, topic.name()),
                        statements -> statements.remove(PolicyStatements.position(statements, request.getLabel())),
                        ATTEMPTS_MAX))
                .thenApply(changed -> RemoveTopicPermissionResponse.getDefaultInstance());
    }

    /**
     * Completes with whether the policy changed. Even an edit without effect is proposed, so that a retry gets its
     * first answer.
     */
    private CompletableFuture<Boolean> edit(
            ApiCall call, LocatedResource topic, CallId id, Consumer<ArrayNode> edit, int attempts) {
        return routing.describe(call, topic)
                .thenCompose(described -> {
                    String stored = described.settings().attribute(TopicSettings.POLICY);
                    ObjectNode policy = CanonicalPolicy.read(
                            TopicAttributes.show(described, routing.arns().of(topic.name()))
                                    .getOrDefault(TopicSettings.POLICY, ""));
                    ArrayNode statements = PolicyStatements.statements(policy);
                    int before = statements.size();
                    edit.accept(statements);
                    String replacement = statements.size() == before
                            ? stored
                            : TopicAttributes.check(
                                    TopicSettings.POLICY, statements.isEmpty() ? "" : policy.toString(), false, "");
                    return routing.execute(
                            call, topic, id.only(), new TopicCommand.ReplacePolicy(topic.id(), stored, replacement));
                })
                .thenCompose(reply -> {
                    if (TopicErrors.is(reply, RejectionCode.POLICY_CHANGED) && attempts > 1) {
                        return edit(call, topic, id, edit, attempts - 1);
                    }
                    return CompletableFuture.completedFuture(!TopicErrors.is(reply, RejectionCode.POLICY_UNCHANGED)
                            && TopicErrors.expect(Reply.class, reply).equals(Reply.Done.DONE));
                });
    }

    CompletableFuture<PutDataProtectionPolicyResponse> putDataProtection(
            ApiCall call, PutDataProtectionPolicyRequest request) {
        String policy = TopicAttributes.dataProtection(request.getDataProtectionPolicy());
        return routing.locate(call, request.getResourceArn())
                .thenCompose(topic -> routing.change(
                        call,
                        topic,
                        request.getRequestId(),
                        ApiOperation.PUT_DATA_PROTECTION_POLICY,
                        new TopicCommand.Configure(topic.id(), TopicAttributes.DATA_PROTECTION, policy)))
                .thenApply(done -> PutDataProtectionPolicyResponse.getDefaultInstance());
    }

    CompletableFuture<GetDataProtectionPolicyResponse> getDataProtection(
            ApiCall call, GetDataProtectionPolicyRequest request) {
        return routing.locate(call, request.getResourceArn())
                .thenCompose(topic -> routing.describe(call, topic))
                .thenApply(topic -> GetDataProtectionPolicyResponse.newBuilder()
                        .setDataProtectionPolicy(topic.settings().attribute(TopicAttributes.DATA_PROTECTION))
                        .build());
    }
}
