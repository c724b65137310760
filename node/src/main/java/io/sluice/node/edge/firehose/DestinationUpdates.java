package io.sluice.node.edge.firehose;

import com.google.protobuf.Message;
import io.sluice.api.v1.BucketDestination;
import io.sluice.api.v1.BucketEncryption;
import io.sluice.api.v1.BufferingHints;
import io.sluice.api.v1.CloudWatchOptions;
import io.sluice.api.v1.DeliveryDestination;
import io.sluice.api.v1.DeliveryRetries;
import io.sluice.api.v1.FormatConversion;
import io.sluice.api.v1.HttpDestination;
import io.sluice.api.v1.HttpDestinationOptions;
import io.sluice.node.api.stream.StreamErrors;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Applies given settings to stored ones, or to AWS's defaults. Terraform sees a change wherever those differ. */
final class DestinationUpdates {
    static final String ID = "destinationId-000000000001";

    /** An update merges these field by field, and replaces all other messages. */
    private static final Set<Class<?>> MERGED =
            Set.of(BucketDestination.class, BufferingHints.class, DeliveryRetries.class, FormatConversion.class);

    private static final BufferingHints BUFFERING = BufferingHints.newBuilder()
            .setSizeInMBs(5)
            .setIntervalInSeconds(300)
            .build();
    private static final DeliveryRetries RETRIES =
            DeliveryRetries.newBuilder().setDurationInSeconds(300).build();
    private static final BucketDestination BUCKET = BucketDestination.newBuilder()
            .setRoleArn("")
            .setBufferingHints(BUFFERING)
            .setCompressionFormat("UNCOMPRESSED")
            .setEncryptionConfiguration(BucketEncryption.newBuilder().setNoEncryptionConfig("NoEncryption"))
            .setCloudWatchLoggingOptions(CloudWatchOptions.getDefaultInstance())
            .setS3BackupMode("Disabled")
            .build();
    private static final HttpDestination ENDPOINT = HttpDestination.newBuilder()
            .setBufferingHints(BUFFERING)
            .setCloudWatchLoggingOptions(CloudWatchOptions.getDefaultInstance())
            .setRequestConfiguration(HttpDestinationOptions.newBuilder().setContentEncoding("NONE"))
            .setRetryOptions(RETRIES)
            .setS3BackupMode("FailedDataOnly")
            .setS3Configuration(BUCKET)
            .build();

    private DestinationUpdates() {}

    /** The one destination among the fields of a request. */
    static Message givenIn(Message request) {
        List<Object> given = request.getAllFields().values().stream()
                .filter(value -> value instanceof BucketDestination || value instanceof HttpDestination)
                .toList();
        StreamErrors.require(given.size() == 1, "Exactly one destination configuration is supported for a Firehose");
        return (Message) given.get(0);
    }

    /** A destination of another type starts from the defaults. */
    static DeliveryDestination apply(DeliveryDestination stored, Message given) {
        DeliveryDestination.Builder result = DeliveryDestination.newBuilder().setDestinationId(ID);
        if (given instanceof HttpDestination) {
            return result.setHttpEndpointDestinationDescription((HttpDestination) merge(
                            stored.hasHttpEndpointDestinationDescription()
                                    ? stored.getHttpEndpointDestinationDescription()
                                    : ENDPOINT,
                            given))
                    .build();
        }
        return result.setExtendedS3DestinationDescription(completed((BucketDestination) merge(
                        stored.hasExtendedS3DestinationDescription()
                                ? stored.getExtendedS3DestinationDescription()
                                : BUCKET,
                        given)))
                .build();
    }

    /** As callers see it. */
    static DeliveryDestination shown(DeliveryDestination stored, UnaryOperator<String> shownUrl) {
        DeliveryDestination.Builder shown = stored.toBuilder();
        if (stored.hasHttpEndpointDestinationDescription()) {
            var endpoint = shown.getHttpEndpointDestinationDescriptionBuilder().getEndpointConfigurationBuilder();
            endpoint.setUrl(shownUrl.apply(endpoint.getUrl())).clearAccessKey();
        } else {
            shown.setS3DestinationDescription(stored.getExtendedS3DestinationDescription());
        }
        return shown.build();
    }

    private static BucketDestination completed(BucketDestination bucket) {
        BucketDestination.Builder result = bucket.toBuilder();
        if (bucket.hasDataFormatConversionConfiguration()
                && !bucket.getDataFormatConversionConfiguration().hasEnabled()) {
            result.getDataFormatConversionConfigurationBuilder().setEnabled(true);
        }
        if (bucket.hasDynamicPartitioningConfiguration()
                && !bucket.getDynamicPartitioningConfiguration().hasRetryOptions()) {
            result.getDynamicPartitioningConfigurationBuilder().setRetryOptions(RETRIES);
        }
        return result.build();
    }

    private static Message merge(Message stored, Message given) {
        Message.Builder result = stored.toBuilder();
        given.getAllFields()
                .forEach((field, value) -> result.setField(
                        field,
                        MERGED.contains(value.getClass())
                                ? merge((Message) stored.getField(field), (Message) value)
                                : value));
        return result.build();
    }
}
