package io.sluice.node.worker.firehose;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.MoreCollectors;
import com.google.protobuf.ByteString;
import io.sluice.api.v1.BucketDestination;
import io.sluice.api.v1.BufferingHints;
import io.sluice.api.v1.DeliveryStreamDescription;
import io.sluice.api.v1.JsonDeserializer;
import io.sluice.api.v1.ProcessingStep;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.api.secret.SecretSeal;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.stream.BatchPlan;
import io.sluice.node.worker.firehose.format.RecordRules;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Compiles the settings of a delivery stream, and runs records through them. */
final class Deliveries {
    final BucketDestination.Builder settings = BucketDestination.newBuilder()
            .setBucketArn("arn:aws:s3:::lake")
            .setPrefix("data/")
            .setErrorOutputPrefix("errors/")
            .setCompressionFormat("UNCOMPRESSED")
            .setS3BackupMode("Disabled")
            .setBufferingHints(BufferingHints.newBuilder().setSizeInMBs(1).setIntervalInSeconds(5));

    RecordRules rules = RecordRules.STRICT;

    /** @param errors the lines under the error prefix */
    record Written(Map<String, ByteString> objects, List<JsonNode> errors) {
        ByteString onlyObject() {
            return objects.values().stream().collect(MoreCollectors.onlyElement());
        }

        List<String> reasons() {
            return errors.stream()
                    .map(line -> line.path("errorMessage").asText())
                    .toList();
        }
    }

    Deliveries withColumns(String columns) {
        settings.getDataFormatConversionConfigurationBuilder()
                .setEnabled(true)
                .getSchemaConfigurationBuilder()
                .setColumns(columns);
        return this;
    }

    JsonDeserializer.Builder deserializer() {
        return settings.getDataFormatConversionConfigurationBuilder()
                .getInputFormatConfigurationBuilder()
                .getDeserializerBuilder();
    }

    /** The query has the one key k. */
    Deliveries withQuery(String query) {
        settings.setPrefix("data/!{partitionKeyFromQuery:k}/")
                .getDynamicPartitioningConfigurationBuilder()
                .setEnabled(true);
        processor("MetadataExtraction")
                .addParametersBuilder()
                .setParameterName("MetadataExtractionQuery")
                .setParameterValue(query);
        return withNewlines();
    }

    Deliveries withNewlines() {
        var unused = processor("AppendDelimiterToRecord");
        return this;
    }

    private ProcessingStep.Builder processor(String type) {
        return settings.getProcessingConfigurationBuilder()
                .setEnabled(true)
                .addProcessorsBuilder()
                .setType(type);
    }

    Destination compile() {
        var description = DeliveryStreamDescription.newBuilder();
        description.addDestinationsBuilder().setExtendedS3DestinationDescription(settings);
        return new FirehoseDestinations(SecretSeal.none(), "us-east-1")
                .compile(new ResourceName(ResourceKind.DELIVERY_STREAM, "0", "d"), description.build(), 1, rules);
    }

    Written write(List<ShardRecord> records) throws IOException {
        BatchObjects batch =
                new BatchObjects(compile(), new BatchPlan(1, records.size() + 1, 0, 0, 1, "plan", rules.format()), 7);
        batch.add(records);
        Written written = new Written(new TreeMap<>(), new ArrayList<>());
        for (var next = batch.next(bytes -> {}); next.isPresent(); next = batch.next(bytes -> {})) {
            ByteString content = ByteString.copyFrom(next.get().content().array());
            if (next.get().key().startsWith("errors/")) {
                content.toStringUtf8().lines().map(JsonObjects::parseValue).forEach(written.errors()::add);
            } else {
                written.objects().put(next.get().key(), content);
            }
        }
        return written;
    }

    Written write(String... records) throws IOException {
        return write(Stream.of(records).map(Deliveries::record).toList());
    }

    /** Single quotes stand for double ones. */
    static ShardRecord record(String data) {
        return record(ByteString.copyFromUtf8(data.replace('\'', '"')));
    }

    static ShardRecord record(ByteString data) {
        return ShardRecord.newBuilder().setData(data).build();
    }
}
