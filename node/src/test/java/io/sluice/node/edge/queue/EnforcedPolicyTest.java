package io.sluice.node.edge.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.api.v1.CreateQueueRequest;
import io.sluice.api.v1.GetQueueAttributesRequest;
import io.sluice.api.v1.PurgeQueueRequest;
import io.sluice.api.v1.SetQueueAttributesRequest;
import io.sluice.api.v1.TagQueueRequest;
import io.sluice.api.v1.UntagQueueRequest;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.access.Identity;
import io.sluice.node.api.access.Scope;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** With access keys, a queue's policy is enforced or refused. */
final class EnforcedPolicyTest {
    private static final Caller SHOP =
            new Caller(new Identity(QueueApi.ACCOUNT, "shop", "KEY", Scope.EVERYTHING, false), Optional.empty(), true);
    private static final Map<String, String> BY_NETWORK =
            denial("sqs:PurgeQueue", "'StringEquals':{'aws:SourceVpc':'vpc-1'}");
    private static final PurgeQueueRequest PURGE =
            PurgeQueueRequest.newBuilder().setQueueUrl("jobs").build();

    private static Map<String, String> denial(String action, String condition) {
        return Map.of(
                "Policy",
                ("{'Statement':[{'Effect':'Deny','Principal':'*','Action':'" + action + "','Condition':{" + condition
                                + "}}]}")
                        .replace('\'', '"'));
    }

    private static void untag(QueueApi api, String key) {
        api.queues.untagQueue(UntagQueueRequest.newBuilder()
                .setQueueUrl("jobs")
                .addTagKeys(key)
                .build());
    }

    private static void tag(QueueApi api, String key, String value) {
        api.queues.tagQueue(TagQueueRequest.newBuilder()
                .setQueueUrl("jobs")
                .putTags(key, value)
                .build());
    }

    @Test
    void aDenialFollowsTheTagsOfItsQueue() {
        try (QueueApi api = new QueueApi(SHOP)) {
            api.queues.createQueue(CreateQueueRequest.newBuilder()
                    .setQueueName("jobs")
                    .putTags("stage", "production")
                    .putAllAttributes(denial("sqs:PurgeQueue", "'StringEquals':{'aws:ResourceTag/stage':'production'}"))
                    .build());

            assertThatThrownBy(() -> api.queues.purgeQueue(PURGE)).hasMessageContaining("explicit deny");
            untag(api, "stage");
            await().ignoreExceptions().untilAsserted(() -> api.queues.purgeQueue(PURGE));
        }
    }

    @Test
    void aPolicyCanProtectATag() {
        try (QueueApi api = new QueueApi(SHOP)) {
            api.create("jobs", denial("sqs:*agQueue", "'ForAnyValue:StringEquals':{'aws:TagKeys':'stage'}"));

            tag(api, "team", "shop");
            untag(api, "team");
            assertThatThrownBy(() -> tag(api, "stage", "test")).hasMessageContaining("explicit deny");
            assertThatThrownBy(() -> untag(api, "stage")).hasMessageContaining("explicit deny");
        }
    }

    @Test
    void aConditionThatCannotBeEvaluatedIsRefusedByName() {
        try (QueueApi api = new QueueApi(SHOP)) {
            api.create("jobs");
            SetQueueAttributesRequest set = SetQueueAttributesRequest.newBuilder()
                    .setQueueUrl("jobs")
                    .putAllAttributes(BY_NETWORK)
                    .build();

            assertThatThrownBy(() -> api.create("other", BY_NETWORK)).hasMessageContaining("aws:SourceVpc");
            assertThatThrownBy(() -> api.queues.setQueueAttributes(set)).hasMessageContaining("aws:SourceVpc");
        }
    }

    @Test
    void aQueueClaimsNoEncryptionAndCanBeCreatedAgainAsItIsShown() {
        try (QueueApi api = new QueueApi(SHOP)) {
            api.create("jobs");
            Map<String, String> shown = api.queues
                    .getQueueAttributes(GetQueueAttributesRequest.newBuilder()
                            .setQueueUrl("jobs")
                            .addAttributeNames("SqsManagedSseEnabled")
                            .build())
                    .getAttributesMap();

            assertThat(shown).containsEntry("SqsManagedSseEnabled", "false");
            api.create("jobs", shown);
            assertThatThrownBy(() -> api.create("other", Map.of("SqsManagedSseEnabled", "true")))
                    .hasMessageContaining("sluice encryption activate");
        }
    }

    @Test
    void onceStoredItDeniesAndSaysWhy() {
        try (QueueApi development = new QueueApi();
                QueueApi api = new QueueApi(SHOP, development.router)) {
            development.create("jobs", BY_NETWORK);

            assertThatThrownBy(() -> api.queues.purgeQueue(PURGE))
                    .hasMessageContainingAll("explicit deny", "cannot evaluate the condition key aws:SourceVpc");
        }
    }
}
