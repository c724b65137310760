package io.sluice.node.edge.protection;

import static io.sluice.node.edge.protection.ShownProtections.KMS_KEY;
import static io.sluice.node.edge.protection.ShownProtections.MANAGED_ENCRYPTION;
import static io.sluice.node.edge.protection.ShownProtections.SPEND_LIMIT;

import com.google.protobuf.Message;
import io.sluice.api.v1.BucketDestination;
import io.sluice.api.v1.ChannelDestination;
import io.sluice.api.v1.CheckDefinitionRequest;
import io.sluice.api.v1.ConfirmSubscriptionRequest;
import io.sluice.api.v1.CreateChannelRequest;
import io.sluice.api.v1.CreateDeliveryStreamRequest;
import io.sluice.api.v1.CreateQueueRequest;
import io.sluice.api.v1.CreateTableRequest;
import io.sluice.api.v1.CreateTopicRequest;
import io.sluice.api.v1.PutDataProtectionPolicyRequest;
import io.sluice.api.v1.SetQueueAttributesRequest;
import io.sluice.api.v1.SetSMSAttributesRequest;
import io.sluice.api.v1.SetTopicAttributesRequest;
import io.sluice.api.v1.StartDeliveryStreamEncryptionRequest;
import io.sluice.api.v1.StartStreamEncryptionRequest;
import io.sluice.api.v1.TableEncryption;
import io.sluice.api.v1.UpdateContinuousBackupsRequest;
import io.sluice.api.v1.UpdateDestinationRequest;
import io.sluice.api.v1.UpdateTableRequest;
import io.sluice.node.api.access.Policy;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.edge.call.UnaryCalls;
import java.util.List;
import java.util.Map;

/**
 * With access keys, refuses a request for a protection that would not happen, and says what to do. Development mode
 * takes it, so that tests run unchanged.
 */
public record Protections(PayloadCipher cipher) {

    /** The operation, with its requests checked and its answers corrected. */
    @SuppressWarnings("unchecked") // a corrected answer keeps its type
    public <Q, R> UnaryCalls.Operation<Q, R> guard(UnaryCalls.Operation<Q, R> operation) {
        return (call, request) -> {
            if (call.caller().identity().trusted()) {
                return operation.run(call, request);
            }
            check(call, (Message) request);
            return operation.run(call, request).thenApply(answer ->
                    (R) ShownProtections.corrected((Message) answer, cipher.hasKey()));
        };
    }

    /**
     * Refuses a policy with a part that Sluice cannot evaluate.
     *
     * @param policy well-formed, as the caller wrote it; empty for none
     */
    public static void requireEnforced(ApiCall call, ErrorShape shape, String policy) {
        if (!call.caller().identity().trusted() && !policy.isEmpty()) {
            Policy.problemOf(policy).ifPresent(problem -> {
                throw new ApiFailure(
                        shape,
                        "Sluice cannot evaluate " + problem + ", so it could not enforce this policy. Remove or"
                                + " rewrite that part.");
            });
        }
    }

    private void check(ApiCall call, Message request) {
        switch (request) {
            case CreateQueueRequest queue -> checkQueue(queue.getAttributesMap());
            case SetQueueAttributesRequest queue -> checkQueue(queue.getAttributesMap());
            case CreateTopicRequest topic -> {
                checkTopic(topic.getAttributesMap());
                checkDataProtection(topic.getDataProtectionPolicy());
            }
            case SetTopicAttributesRequest topic ->
                checkTopic(Map.of(topic.getAttributeName(), topic.getAttributeValue()));
            case PutDataProtectionPolicyRequest topic -> checkDataProtection(topic.getDataProtectionPolicy());
            case SetSMSAttributesRequest sms ->
                refuseIf(
                        !sms.getAttributesOrDefault(SPEND_LIMIT, "").isEmpty(),
                        ErrorShape.INVALID_PARAMETER,
                        SPEND_LIMIT,
                        "Sluice knows no prices. Set a limit at the provider of your SMS");
            case ConfirmSubscriptionRequest confirmation ->
                refuseIf(
                        call.caller().identity().isAnonymous()
                                && Boolean.parseBoolean(confirmation.getAuthenticateOnUnsubscribe()),
                        ErrorShape.ACCESS_DENIED,
                        "AuthenticateOnUnsubscribe",
                        "this request is not signed. Confirm with an access key");
            case StartStreamEncryptionRequest stream ->
                requireEncryption(true, ErrorShape.INVALID_ARGUMENT, "StartStreamEncryption");
            case StartDeliveryStreamEncryptionRequest stream ->
                requireEncryption(true, ErrorShape.INVALID_ARGUMENT, "StartDeliveryStreamEncryption");
            case CreateDeliveryStreamRequest stream -> checkDeliveryStream(stream);
            case UpdateDestinationRequest update ->
                checkBuckets(
                        update.getS3DestinationUpdate(),
                        update.getExtendedS3DestinationUpdate(),
                        update.getHttpEndpointDestinationUpdate().getS3Configuration());
            case CreateChannelRequest channel -> checkChannel(call, channel);
            case CreateTableRequest table -> checkTable(table.getSseSpecification());
            case UpdateTableRequest table -> checkTable(table.getSseSpecification());
            case UpdateContinuousBackupsRequest table ->
                refuseIf(
                        table.getPointInTimeRecoverySpecification().getPointInTimeRecoveryEnabled(),
                        ErrorShape.VALIDATION,
                        "PointInTimeRecoveryEnabled",
                        "a table cannot be restored by itself. Back up the cluster with 'sluice backup create'");
            case CheckDefinitionRequest definition -> {
                check(call, definition.getQueue());
                check(call, definition.getTopic());
            }
            default -> {}
        }
    }

    private void checkQueue(Map<String, String> attributes) {
        // Flags are case-insensitive, and any value may begin with a byte-order mark.
        String managed = attributes.getOrDefault(MANAGED_ENCRYPTION, "").replace("\uFEFF", "");
        requireEncryption(Boolean.parseBoolean(managed), ErrorShape.INVALID_ATTRIBUTE_VALUE, MANAGED_ENCRYPTION);
        requireEncryption(!attributes.getOrDefault(KMS_KEY, "").isEmpty(), ErrorShape.INVALID_ATTRIBUTE_VALUE, KMS_KEY);
    }

    private void checkTopic(Map<String, String> attributes) {
        requireEncryption(!attributes.getOrDefault(KMS_KEY, "").isEmpty(), ErrorShape.INVALID_PARAMETER, KMS_KEY);
    }

    private static void checkDataProtection(String policy) {
        refuseIf(
                !policy.isEmpty(),
                ErrorShape.INVALID_PARAMETER,
                "DataProtectionPolicy",
                "Sluice inspects and masks no message. Remove sensitive data before you publish");
    }

    private void checkDeliveryStream(CreateDeliveryStreamRequest stream) {
        requireEncryption(
                stream.hasDeliveryStreamEncryptionConfigurationInput(),
                ErrorShape.INVALID_ARGUMENT,
                "DeliveryStreamEncryptionConfigurationInput");
        checkBuckets(
                stream.getS3DestinationConfiguration(),
                stream.getExtendedS3DestinationConfiguration(),
                stream.getHttpEndpointDestinationConfiguration().getS3Configuration());
    }

    private static void checkBuckets(BucketDestination... buckets) {
        for (BucketDestination bucket : buckets) {
            refuseEncryptedObjects(bucket.getEncryptionConfiguration().hasKmsEncryptionConfig(), "KMSEncryptionConfig");
        }
    }

    /** AWS demands an expected owner. Here a bucket belongs to the accounts that the operator lets write to it. */
    private static void checkChannel(ApiCall call, CreateChannelRequest channel) {
        refuseEncryptedObjects(channel.hasEncryptionConfiguration(), "EncryptionConfiguration");
        ChannelDestination destination = channel.getS3DestinationConfiguration();
        for (String owner : List.of(
                destination.getStorageConfiguration().getExpectedBucketOwner(),
                destination.getDeadLetterQueueS3Configuration().getExpectedBucketOwner())) {
            refuseIf(
                    !owner.isEmpty() && !owner.equals(call.account()),
                    ErrorShape.INVALID_ARGUMENT,
                    "ExpectedBucketOwner",
                    "Sluice checks only that your account may write to the bucket. Name " + call.account());
        }
    }

    private static void refuseEncryptedObjects(boolean asked, String setting) {
        refuseIf(
                asked,
                ErrorShape.INVALID_ARGUMENT,
                setting,
                "Sluice does not encrypt the objects that it delivers. Use the bucket's own encryption");
    }

    private static void checkTable(TableEncryption encryption) {
        refuseIf(
                encryption.getEnabled(),
                ErrorShape.VALIDATION,
                "SSESpecification",
                "Sluice does not encrypt tables. Encrypt the nodes' disks and backups");
    }

    private void requireEncryption(boolean asked, ErrorShape shape, String setting) {
        refuseIf(
                asked && !cipher.isActive(),
                shape,
                setting,
                "this cluster does not encrypt at rest. Have its operator run 'sluice encryption activate'");
    }

    private static void refuseIf(boolean refused, ErrorShape shape, String setting, String why) {
        if (refused) {
            throw new ApiFailure(shape, setting + " would have no effect: " + why + ", or go without this setting.");
        }
    }
}
