package io.sluice.node.edge.protection;

import com.google.protobuf.Message;
import io.sluice.api.v1.BucketDestination;
import io.sluice.api.v1.BucketEncryption;
import io.sluice.api.v1.ChannelResponse;
import io.sluice.api.v1.DeleteTableResponse;
import io.sluice.api.v1.DeliveryDestination;
import io.sluice.api.v1.DeliveryStreamEncryption;
import io.sluice.api.v1.DescribeDeliveryStreamResponse;
import io.sluice.api.v1.DescribeStreamResponse;
import io.sluice.api.v1.DescribeStreamSummaryResponse;
import io.sluice.api.v1.DescribeTableResponse;
import io.sluice.api.v1.GetDataProtectionPolicyResponse;
import io.sluice.api.v1.GetQueueAttributesResponse;
import io.sluice.api.v1.GetSMSAttributesResponse;
import io.sluice.api.v1.GetTopicAttributesResponse;
import io.sluice.api.v1.PutDeliveryRecordResponse;
import io.sluice.api.v1.PutRecordBatchResponse;
import io.sluice.api.v1.PutRecordResponse;
import io.sluice.api.v1.PutRecordsResponse;
import io.sluice.api.v1.TableDescription;
import io.sluice.api.v1.TableRecovery;
import io.sluice.api.v1.UpdateContinuousBackupsResponse;
import io.sluice.api.v1.UpdateTableResponse;

/**
 * Removes from an answer the protections that are stored but do not exist. An earlier release or development mode may
 * have taken them. Records say for themselves whether they were encrypted.
 */
final class ShownProtections {
    static final String KMS_KEY = "KmsMasterKeyId";
    static final String MANAGED_ENCRYPTION = "SqsManagedSseEnabled";
    static final String SPEND_LIMIT = "MonthlySpendLimit";
    private static final String DISABLED = "DISABLED";
    private static final String NONE = "NONE";

    private ShownProtections() {}

    /**
     * Returns a message of the same type.
     *
     * @param encrypts whether the cluster encrypts at rest
     */
    static Message corrected(Message answer, boolean encrypts) {
        return withoutUnavailable(encrypts ? answer : withoutEncryption(answer));
    }

    private static Message withoutEncryption(Message answer) {
        return switch (answer) {
            case PutRecordResponse put
            when !put.getEncryptionType().isEmpty() ->
                put.toBuilder().clearEncryptionType().build();
            case PutRecordsResponse put
            when !put.getEncryptionType().isEmpty() ->
                put.toBuilder().clearEncryptionType().build();
            case PutDeliveryRecordResponse put
            when put.getEncrypted() -> put.toBuilder().setEncrypted(false).build();
            case PutRecordBatchResponse put
            when put.getEncrypted() -> put.toBuilder().setEncrypted(false).build();
            case GetQueueAttributesResponse queue -> {
                var shown = queue.toBuilder().removeAttributes(KMS_KEY);
                if (shown.containsAttributes(MANAGED_ENCRYPTION)) {
                    shown.putAttributes(MANAGED_ENCRYPTION, "false");
                }
                yield shown.build();
            }
            case GetTopicAttributesResponse topic ->
                topic.toBuilder().removeAttributes(KMS_KEY).build();
            case DescribeStreamResponse stream -> {
                var shown = stream.toBuilder();
                shown.getStreamDescriptionBuilder().setEncryptionType(NONE).clearKeyId();
                yield shown.build();
            }
            case DescribeStreamSummaryResponse stream -> {
                var shown = stream.toBuilder();
                shown.getStreamDescriptionSummaryBuilder()
                        .setEncryptionType(NONE)
                        .clearKeyId();
                yield shown.build();
            }
            case DescribeDeliveryStreamResponse stream -> {
                var shown = stream.toBuilder();
                shown.getDeliveryStreamDescriptionBuilder()
                        .setDeliveryStreamEncryptionConfiguration(
                                DeliveryStreamEncryption.newBuilder().setStatus(DISABLED));
                yield shown.build();
            }
            default -> answer;
        };
    }

    /** Removes those that no cluster has. */
    private static Message withoutUnavailable(Message answer) {
        return switch (answer) {
            case GetDataProtectionPolicyResponse topic -> GetDataProtectionPolicyResponse.getDefaultInstance();
            case GetSMSAttributesResponse sms ->
                sms.toBuilder().removeAttributes(SPEND_LIMIT).build();
            case DescribeDeliveryStreamResponse stream -> {
                var shown = stream.toBuilder();
                shown.getDeliveryStreamDescriptionBuilder()
                        .getDestinationsBuilderList()
                        .forEach(ShownProtections::clearBucketKeys);
                yield shown.build();
            }
            case ChannelResponse channel -> {
                var shown = channel.toBuilder();
                shown.getChannelDescriptionBuilder().clearEncryptionConfiguration();
                yield shown.build();
            }
            case DescribeTableResponse table ->
                table.toBuilder().setTable(plain(table.getTable())).build();
            case UpdateTableResponse table ->
                table.toBuilder()
                        .setTableDescription(plain(table.getTableDescription()))
                        .build();
            case DeleteTableResponse table ->
                table.toBuilder()
                        .setTableDescription(plain(table.getTableDescription()))
                        .build();
            case UpdateContinuousBackupsResponse table -> {
                var shown = table.toBuilder();
                shown.getContinuousBackupsDescriptionBuilder()
                        .setPointInTimeRecoveryDescription(
                                TableRecovery.newBuilder().setPointInTimeRecoveryStatus(DISABLED));
                yield shown.build();
            }
            default -> answer;
        };
    }

    private static TableDescription.Builder plain(TableDescription table) {
        return table.toBuilder().clearSseDescription();
    }

    private static void clearBucketKeys(DeliveryDestination.Builder destination) {
        if (destination.hasS3DestinationDescription()) {
            clearKey(destination.getS3DestinationDescriptionBuilder());
        }
        if (destination.hasExtendedS3DestinationDescription()) {
            clearKey(destination.getExtendedS3DestinationDescriptionBuilder());
        }
        if (destination.hasHttpEndpointDestinationDescription()) {
            clearKey(destination.getHttpEndpointDestinationDescriptionBuilder().getS3ConfigurationBuilder());
        }
    }

    private static void clearKey(BucketDestination.Builder bucket) {
        bucket.setEncryptionConfiguration(BucketEncryption.newBuilder().setNoEncryptionConfig("NoEncryption"));
    }
}
