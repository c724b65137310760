package io.sluice.client.cli.firehose;

import io.sluice.api.v1.BucketDestination;
import io.sluice.api.v1.BufferingHints;
import io.sluice.api.v1.ConversionSchema;
import io.sluice.api.v1.CreateDeliveryStreamRequest;
import io.sluice.api.v1.DeliveryDestination;
import io.sluice.api.v1.DeliveryStreamDescription;
import io.sluice.api.v1.FormatConversion;
import io.sluice.api.v1.HttpDestination;
import io.sluice.api.v1.JsonDeserializer;
import io.sluice.api.v1.ProcessingParameter;
import io.sluice.api.v1.ProcessingStep;
import io.sluice.api.v1.RecordProcessing;
import io.sluice.client.cli.setting.Setting;
import io.sluice.client.cli.setting.SettingTable;
import io.sluice.client.cli.setting.SettingType;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A destination of Firehose as flat settings. What has no key here is left as it is. */
public final class DestinationSettings {
    public static final String TIME_FORMATS = "timeFormats";

    private static final String BUCKET_ARN = "arn:aws:s3:::";
    private static final String APPEND = "AppendDelimiterToRecord";
    private static final String SPLIT = "RecordDeAggregation";
    private static final String EXTRACT = "MetadataExtraction";
    private static final String QUERY = "MetadataExtractionQuery";
    private static final String SPLIT_TYPE = "SubRecordType";

    /** The node checks the values. */
    static final SettingTable<DestinationSettings> OPTIONS = new SettingTable<>(List.of(
            Setting.mutating(
                    "bucket",
                    "--bucket",
                    SettingType.text("BUCKET"),
                    "One that the operator has configured; on this machine, any name.",
                    all -> all.bucket().getBucketArn().replace(BUCKET_ARN, ""),
                    (all, name) -> all.bucket().setBucketArn(name.startsWith("arn:") ? name : BUCKET_ARN + name)),
            Setting.mutating(
                    "prefix",
                    "--prefix",
                    SettingType.text("PREFIX"),
                    "Of the keys, with the expressions of Firehose (default: NAME/).",
                    all -> all.bucket().getPrefix(),
                    (all, prefix) -> all.bucket().setPrefix(prefix)),
            Setting.mutating(
                    "errorPrefix",
                    "--error-prefix",
                    SettingType.text("PREFIX"),
                    "For records that cannot be processed (default: NAME-errors/).",
                    all -> all.bucket().getErrorOutputPrefix(),
                    (all, prefix) -> all.bucket().setErrorOutputPrefix(prefix)),
            Setting.mutating(
                    "extension",
                    "--extension",
                    SettingType.text(".EXT"),
                    "Of the files.",
                    all -> all.bucket().getFileExtension(),
                    (all, extension) -> all.bucket().setFileExtension(extension)),
            Setting.mutating(
                    "timeZone",
                    "--time-zone",
                    SettingType.text("ZONE"),
                    "Of the times in keys (default: UTC).",
                    all -> all.bucket().getCustomTimeZone(),
                    (all, zone) -> all.bucket().setCustomTimeZone(zone)),
            Setting.mutating(
                    "gzip",
                    "--gzip",
                    SettingType.FLAG,
                    "Compress each file or request.",
                    DestinationSettings::isGzip,
                    DestinationSettings::setGzip),
            Setting.mutating(
                    "sizeMib",
                    "--size-mib",
                    SettingType.number(1, 128),
                    "A batch ends at this size (default: 5).",
                    all -> all.buffering().getSizeInMBs(),
                    (all, size) -> all.buffering().setSizeInMBs(size)),
            Setting.mutating(
                    "intervalSeconds",
                    "--interval",
                    SettingType.seconds("TIME", 0, 900),
                    "A batch also ends at this age, up to 15m (default: 60s).",
                    all -> all.buffering().getIntervalInSeconds(),
                    (all, seconds) -> all.buffering().setIntervalInSeconds(seconds)),
            Setting.mutating(
                    "newlines",
                    "--newlines",
                    SettingType.FLAG,
                    "End each record with a newline (default: true).",
                    all -> all.processors().anyMatch(step -> step.getType().equals(APPEND)),
                    (all, wanted) -> all.setProcessor(APPEND, wanted, Map.of())),
            Setting.mutating(
                    "splitJson",
                    "--split-json",
                    SettingType.FLAG,
                    "A record may hold several JSON objects.",
                    all -> all.parameter(SPLIT_TYPE).equals("JSON"),
                    (all, wanted) -> all.setProcessor(SPLIT, wanted, Map.of(SPLIT_TYPE, "JSON"))),
            Setting.mutating(
                    "partitionBy",
                    "--partition-by",
                    SettingType.text("JQ"),
                    "The prefix's partition keys, such as '{page: .page}'.",
                    all -> all.parameter(QUERY),
                    DestinationSettings::setPartitionQuery),
            Setting.mutating(
                    "schema",
                    "--schema",
                    SettingType.text("DATABASE.TABLE"),
                    "Write Parquet with the columns of this schema.",
                    DestinationSettings::schemaName,
                    (all, name) -> all.setSchema(name, "")),
            Setting.mutating(
                    "columns",
                    "--columns",
                    SettingType.textOrFile("COLUMNS"),
                    "Write Parquet with these, such as 'id bigint, page string', or @FILE.",
                    all -> all.schemaName().isEmpty() ? all.schema().getColumns() : "",
                    (all, columns) -> all.setSchema("", columns)),
            Setting.mutating(
                    TIME_FORMATS,
                    "--time-format",
                    SettingType.texts("PATTERN"),
                    "Of the times for Parquet, such as yyyyMMdd, seconds or millis; repeatable.",
                    DestinationSettings::timeFormats,
                    DestinationSettings::setTimeFormats),
            Setting.mutating(
                    "url",
                    "--url",
                    SettingType.textOrFile("URL"),
                    "Post the batches to this URL, or that in @FILE; the bucket gets those that fail.",
                    all -> all.shownEndpoint().getEndpointConfiguration().getUrl(),
                    (all, url) ->
                            all.endpoint().getEndpointConfigurationBuilder().setUrl(url)),
            Setting.mutating(
                    "accessKey",
                    "--access-key",
                    SettingType.textOrFile("KEY"),
                    "Sent to the URL: a text or @FILE.",
                    all -> "",
                    (all, key) ->
                            all.endpoint().getEndpointConfigurationBuilder().setAccessKey(key)),
            Setting.mutating(
                    "retrySeconds",
                    "--retry",
                    SettingType.seconds("TIME", 0, 7_200),
                    "How long the URL is tried (default: 300s).",
                    all -> all.shownEndpoint().getRetryOptions().getDurationInSeconds(),
                    (all, seconds) -> all.endpoint().getRetryOptionsBuilder().setDurationInSeconds(seconds))));

    /** The cluster never shows an access key, so a file could not be compared with it. */
    public static final SettingTable<DestinationSettings> IN_FILES = OPTIONS.without("accessKey");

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
        return OPTIONS.byKey(key).fromFile(List.of(value)).apply(this);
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
        return IN_FILES.values(this);
    }

    /** The values that a file must name. */
    public Map<String, Object> withoutDefaults(String name) {
        return IN_FILES.differences(this, defaults(name, http));
    }

    /** Whether its records are split or converted by settings that have no key. */
    public boolean hasOtherSettings() {
        FormatConversion conversion = bucket().getDataFormatConversionConfiguration();
        return parameter(SPLIT_TYPE).equals("DELIMITED")
                || deserializer().getOpenXJsonSerDe().getSerializedSize() > 0
                || conversion.hasOutputFormatConfiguration();
    }

    public List<String> timeFormats() {
        return List.copyOf(deserializer().getHiveJsonSerDe().getTimestampFormatsList());
    }

    /** An empty text is no pattern, so that an option can remove all. */
    public void setTimeFormats(List<String> patterns) {
        List<String> given = patterns.stream().filter(one -> !one.isEmpty()).toList();
        if (!given.equals(timeFormats())) {
            FormatConversion.Builder conversion = bucket().getDataFormatConversionConfigurationBuilder();
            // A node enables a conversion that does not say.
            boolean enabled = conversion.getEnabled();
            conversion
                    .setEnabled(enabled)
                    .getInputFormatConfigurationBuilder()
                    .getDeserializerBuilder()
                    .getHiveJsonSerDeBuilder()
                    .clearTimestampFormats()
                    .addAllTimestampFormats(given);
        }
    }

    private JsonDeserializer deserializer() {
        return bucket().getDataFormatConversionConfiguration()
                .getInputFormatConfiguration()
                .getDeserializer();
    }

    private ConversionSchema schema() {
        FormatConversion conversion = bucket().getDataFormatConversionConfiguration();
        return conversion.getEnabled() ? conversion.getSchemaConfiguration() : ConversionSchema.getDefaultInstance();
    }

    private String schemaName() {
        return schema().getTableName().isEmpty() ? "" : schema().getDatabaseName() + "." + schema().getTableName();
    }

    private void setPartitionQuery(String query) {
        setProcessor(
                EXTRACT,
                !query.isEmpty(),
                Map.of(QUERY, query.strip().replaceAll("\\R", " "), "JsonParsingEngine", "JQ-1.6"));
        bucket().getDynamicPartitioningConfigurationBuilder().setEnabled(!query.isEmpty());
    }

    /** Empty for a bucket. */
    private HttpDestination shownEndpoint() {
        return destination.getHttpEndpointDestinationDescription();
    }

    private boolean isGzip() {
        return (http ? shownEndpoint().getRequestConfiguration().getContentEncoding() : bucket().getCompressionFormat())
                .equals("GZIP");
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

    private static void require(boolean condition, String cause) {
        if (!condition) {
            throw new IllegalArgumentException(cause);
        }
    }
}
