package io.sluice.client.cli.firehose;

import io.sluice.api.v1.BucketDestination;
import io.sluice.api.v1.BufferingHints;
import io.sluice.api.v1.ConversionSchema;
import io.sluice.api.v1.CreateDeliveryStreamRequest;
import io.sluice.api.v1.DeliveryDestination;
import io.sluice.api.v1.DeliveryStreamDescription;
import io.sluice.api.v1.FormatConversion;
import io.sluice.api.v1.HttpDestination;
import io.sluice.api.v1.ProcessingParameter;
import io.sluice.api.v1.ProcessingStep;
import io.sluice.api.v1.RecordProcessing;
import io.sluice.client.cli.support.Fields;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A destination of Firehose as flat settings. What has no key here is left as it is. */
public final class DestinationSettings {
    public static final List<String> KEYS = List.of(
            "bucket",
            "prefix",
            "errorPrefix",
            "extension",
            "timeZone",
            "gzip",
            "sizeMib",
            "intervalSeconds",
            "newlines",
            "splitJson",
            "partitionBy",
            "schema",
            "columns",
            "url",
            "retrySeconds");

    private static final String BUCKET_ARN = "arn:aws:s3:::";
    private static final String APPEND = "AppendDelimiterToRecord";
    private static final String SPLIT = "RecordDeAggregation";
    private static final String EXTRACT = "MetadataExtraction";
    private static final String QUERY = "MetadataExtractionQuery";
    private static final String SPLIT_TYPE = "SubRecordType";

    private final DeliveryDestination.Builder destination;
    private final boolean http;

    public DestinationSettings(DeliveryDestination start) {
        this.destination = start.toBuilder();
        this.http = start.hasHttpEndpointDestinationDescription();
    }

    /** Unlike AWS's defaults, these give lines in a folder that holds nothing else. */
    public static DestinationSettings defaults(String name, boolean http) {
        DeliveryDestination.Builder empty = DeliveryDestination.newBuilder();
        DestinationSettings settings = new DestinationSettings(
                (http ? empty.setHttpEndpointDestinationDescription(HttpDestination.getDefaultInstance()) : empty)
                        .build());
        settings.set("prefix", name + "/")
                .set("errorPrefix", name + "-errors/")
                .set("sizeMib", "5")
                .set("intervalSeconds", "60");
        return http ? settings.set("retrySeconds", "300") : settings.set("newlines", "true");
    }

    public DeliveryDestination build() {
        return destination.build();
    }

    /** The request that creates it. {@code streamArn} is empty for direct puts. */
    public CreateDeliveryStreamRequest.Builder creation(String name, String streamArn) {
        var request = CreateDeliveryStreamRequest.newBuilder().setDeliveryStreamName(name);
        if (!streamArn.isEmpty()) {
            request.setDeliveryStreamType("KinesisStreamAsSource")
                    .getKinesisStreamSourceConfigurationBuilder()
                    .setKinesisStreamArn(streamArn);
        }
        bucket().setRoleArn(bucket().getRoleArn());
        return http
                ? request.setHttpEndpointDestinationConfiguration(endpoint())
                : request.setExtendedS3DestinationConfiguration(bucket());
    }

    /** Empty for direct puts. */
    public static String streamOf(DeliveryStreamDescription found) {
        return found.getSource()
                .getKinesisStreamSourceDescription()
                .getKinesisStreamArn()
                .replaceFirst(".*/", "");
    }

    /** Throws {@link IllegalArgumentException} for a value of the wrong type. The node checks the rest. */
    public DestinationSettings set(String key, String value) {
        switch (key) {
            case "bucket" -> bucket().setBucketArn(value.startsWith("arn:") ? value : BUCKET_ARN + value);
            case "prefix" -> bucket().setPrefix(value);
            case "errorPrefix" -> bucket().setErrorOutputPrefix(value);
            case "extension" -> bucket().setFileExtension(value);
            case "timeZone" -> bucket().setCustomTimeZone(value);
            case "gzip" -> setGzip(flag(value));
            case "sizeMib" -> buffering().setSizeInMBs(number(value));
            case "intervalSeconds" -> buffering().setIntervalInSeconds(number(value));
            case "newlines" -> setProcessor(APPEND, flag(value), Map.of());
            case "splitJson" -> setProcessor(SPLIT, flag(value), Map.of(SPLIT_TYPE, "JSON"));
            case "partitionBy" -> {
                setProcessor(
                        EXTRACT,
                        !value.isEmpty(),
                        Map.of(QUERY, value.strip().replaceAll("\\R", " "), "JsonParsingEngine", "JQ-1.6"));
                bucket().getDynamicPartitioningConfigurationBuilder().setEnabled(!value.isEmpty());
            }
            case "schema" -> setSchema(value, "");
            case "columns" -> setSchema("", value);
            case "url" -> endpoint().getEndpointConfigurationBuilder().setUrl(value);
            case "accessKey" -> endpoint().getEndpointConfigurationBuilder().setAccessKey(value);
            case "retrySeconds" -> endpoint().getRetryOptionsBuilder().setDurationInSeconds(number(value));
            default -> throw new IllegalArgumentException("there is no setting " + key);
        }
        return this;
    }

    /** Without a name and columns, records are not converted. */
    public void setSchema(String name, String columns) {
        require(name.matches("|[^.]+\\.[^.]+"), "a schema's name has the form DATABASE.TABLE");
        bucket().getDataFormatConversionConfigurationBuilder()
                .setEnabled(!(name + columns).isEmpty())
                .getSchemaConfigurationBuilder()
                .setDatabaseName(name.replaceFirst("\\..*", ""))
                .setTableName(name.replaceFirst(".*\\.", ""))
                .setColumns(columns);
    }

    /** The value of each key. */
    public Map<String, Object> values() {
        BucketDestination bucket = bucket().build();
        HttpDestination endpoint = destination.getHttpEndpointDestinationDescription();
        FormatConversion conversion = bucket.getDataFormatConversionConfiguration();
        ConversionSchema schema =
                conversion.getEnabled() ? conversion.getSchemaConfiguration() : ConversionSchema.getDefaultInstance();
        boolean named = !schema.getTableName().isEmpty();
        Map<String, Object> values =
                Fields.of("bucket", bucket.getBucketArn().replace(BUCKET_ARN, ""), "prefix", bucket.getPrefix());
        values.put("errorPrefix", bucket.getErrorOutputPrefix());
        values.put("extension", bucket.getFileExtension());
        values.put("timeZone", bucket.getCustomTimeZone());
        values.put(
                "gzip",
                (http ? endpoint.getRequestConfiguration().getContentEncoding() : bucket.getCompressionFormat())
                        .equals("GZIP"));
        values.put("sizeMib", buffering().getSizeInMBs());
        values.put("intervalSeconds", buffering().getIntervalInSeconds());
        values.put("newlines", processors().anyMatch(step -> step.getType().equals(APPEND)));
        values.put("splitJson", parameter(SPLIT_TYPE).equals("JSON"));
        values.put("partitionBy", parameter(QUERY));
        values.put("schema", named ? schema.getDatabaseName() + "." + schema.getTableName() : "");
        values.put("columns", named ? "" : schema.getColumns());
        values.put("url", endpoint.getEndpointConfiguration().getUrl());
        values.put("retrySeconds", endpoint.getRetryOptions().getDurationInSeconds());
        return values;
    }

    /** The values that a file must name. */
    public Map<String, Object> withoutDefaults(String name) {
        Map<String, Object> values = values();
        defaults(name, http).values().forEach(values::remove);
        return values;
    }

    /** Whether it may have settings that take effect and have no key. An endpoint's access key is never shown. */
    public boolean hasOtherSettings() {
        FormatConversion conversion = bucket().getDataFormatConversionConfiguration();
        return http
                || parameter(SPLIT_TYPE).equals("DELIMITED")
                || conversion.hasInputFormatConfiguration()
                || conversion.hasOutputFormatConfiguration();
    }

    private void setGzip(boolean gzip) {
        if (http) {
            endpoint().getRequestConfigurationBuilder().setContentEncoding(gzip ? "GZIP" : "NONE");
        } else {
            bucket().setCompressionFormat(gzip ? "GZIP" : "UNCOMPRESSED");
        }
    }

    private void setProcessor(String type, boolean wanted, Map<String, String> parameters) {
        RecordProcessing.Builder processing = RecordProcessing.newBuilder()
                .addAllProcessors(processors()
                        .filter(step -> !step.getType().equals(type))
                        .toList());
        if (wanted) {
            ProcessingStep.Builder step = processing.addProcessorsBuilder().setType(type);
            new TreeMap<>(parameters)
                    .forEach((name, value) ->
                            step.addParametersBuilder().setParameterName(name).setParameterValue(value));
        }
        bucket().setProcessingConfiguration(processing.setEnabled(processing.getProcessorsCount() > 0));
    }

    private Stream<ProcessingStep> processors() {
        RecordProcessing processing = bucket().getProcessingConfiguration();
        return processing.getEnabled() ? processing.getProcessorsList().stream() : Stream.empty();
    }

    private String parameter(String name) {
        return processors()
                .flatMap(step -> step.getParametersList().stream())
                .filter(one -> one.getParameterName().equals(name))
                .map(ProcessingParameter::getParameterValue)
                .findFirst()
                .orElse("");
    }

    private BucketDestination.Builder bucket() {
        return http ? endpoint().getS3ConfigurationBuilder() : destination.getExtendedS3DestinationDescriptionBuilder();
    }

    private BufferingHints.Builder buffering() {
        return http ? endpoint().getBufferingHintsBuilder() : bucket().getBufferingHintsBuilder();
    }

    private HttpDestination.Builder endpoint() {
        require(http, "only a delivery stream that was created with a URL has this setting");
        return destination.getHttpEndpointDestinationDescriptionBuilder();
    }

    private static boolean flag(String value) {
        require(value.matches("(?i)true|false"), "must be true or false");
        return Boolean.parseBoolean(value);
    }

    private static int number(String value) {
        require(value.matches("\\d{1,9}"), "must be a whole number");
        return Integer.parseInt(value);
    }

    private static void require(boolean condition, String cause) {
        if (!condition) {
            throw new IllegalArgumentException(cause);
        }
    }
}
