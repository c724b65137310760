package io.sluice.client.cli.template;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates the delivery streams of Firehose. One whose files would differ from AWS's is skipped as a whole. */
record DeliveryStreams(Resources resources) {
    private static final String ENDPOINT = "HttpEndpointDestinationConfiguration";
    private static final List<String> DESTINATIONS =
            List.of("ExtendedS3DestinationConfiguration", "S3DestinationConfiguration", ENDPOINT);

    /** Returns false if it is skipped. */
    boolean add(Value resource) {
        Value properties = resource.member("Properties");
        Optional<Value> found = DESTINATIONS.stream()
                .map(properties::member)
                .filter(Value::isGiven)
                .findFirst();
        Optional<String> obstacle = found.isEmpty()
                ? Optional.of("its destination is no bucket or HTTP endpoint")
                : obstacle(properties, found.get());
        if (obstacle.isPresent()) {
            resources.omit(resource, obstacle.get());
            resources.skippedDeliveryStreams.add(resources.stack.nameOf(resource, Kind.DELIVERY_STREAM));
            return false;
        }
        Draft added = resources.declare(resource, Kind.DELIVERY_STREAM);
        added.copyTags(properties.member("Tags"));
        Value stream = properties.member("KinesisStreamSourceConfiguration").member("KinesisStreamARN");
        if (stream.isGiven()) {
            var unused = resources.find(Kind.STREAM, stream);
            added.set("stream", stream, resources.nameIn(Kind.STREAM, stream)).set("from", stream, "latest");
        }
        addDestination(added, found.orElseThrow());
        addAccessKey(added, found.orElseThrow(), resources.stack.nameOf(resource, Kind.DELIVERY_STREAM));
        // To ask for no encryption drops no protection.
        Stream.of(found.orElseThrow(), found.orElseThrow().member("S3Configuration"))
                .forEach(bucket -> bucket.member("EncryptionConfiguration")
                        .member("NoEncryptionConfig")
                        .isGiven());
        Value backup = found.orElseThrow().member("S3BackupMode");
        if (backup.textOr("").equals("Enabled")) {
            resources.omit(backup, "Sluice writes no second copy of the records");
        }
        return true;
    }

    private void addAccessKey(Draft added, Value destination, String name) {
        Value key = destination.member("EndpointConfiguration").member("AccessKey");
        if (isEnabled(destination.member("SecretsManagerConfiguration"), false)
                || Stack.ifResolved(() -> added.copy("accessKey", key)).isEmpty()) {
            resources.omit(
                    key,
                    "cannot be resolved; give it as a parameter, or afterwards by: sluice firehose set " + name
                            + " --access-key @FILE");
        }
    }

    private static Optional<String> obstacle(Value properties, Value destination) {
        if (!properties.member("DeliveryStreamType").textOr("DirectPut").matches("DirectPut|KinesisStreamAsSource")) {
            return Optional.of("its source is no stream");
        }
        if (!destination.member("CompressionFormat").textOr("GZIP").matches("UNCOMPRESSED|GZIP")) {
            return Optional.of("Sluice compresses only with GZIP");
        }
        Value conversion = destination.member("DataFormatConversionConfiguration");
        if (isEnabled(conversion, true)) {
            if (!conversion
                    .member("OutputFormatConfiguration")
                    .member("Serializer")
                    .member("ParquetSerDe")
                    .isGiven()) {
                return Optional.of("Sluice converts only to Parquet");
            }
            if (!readsByDefault(conversion.member("InputFormatConfiguration").member("Deserializer"))) {
                return Optional.of("only Firehose's API takes the options of its Deserializer");
            }
        }
        if (destination.name().equals(ENDPOINT)
                && (destination.member("S3BackupMode").textOr("").equals("AllData")
                        || !destination
                                .member("RequestConfiguration")
                                .member("CommonAttributes")
                                .positions()
                                .isEmpty())) {
            return Optional.of("only Firehose's API takes CommonAttributes and the S3BackupMode AllData");
        }
        for (Value processor : processors(destination)) {
            String type = processor.member("Type").text();
            boolean known = switch (type) {
                case "AppendDelimiterToRecord" -> !destination.name().equals(ENDPOINT);
                case "MetadataExtraction" -> true;
                case "RecordDeAggregation" ->
                    parameter(processor, "SubRecordType").textOr("").equals("JSON");
                default -> false;
            };
            if (!known) {
                return Optional.of("its processor " + type + " is not supported");
            }
        }
        return Optional.empty();
    }

    private static boolean readsByDefault(Value deserializer) {
        Value openX = deserializer.member("OpenXJsonSerDe");
        return openX.member("CaseInsensitive").flagOr(true)
                && !openX.member("ConvertDotsInJsonKeysToUnderscores").flagOr(false)
                && openX.member("ColumnToJsonKeyMappings").members().isEmpty();
    }

    /** A resource file has other defaults than AWS, so all are named. */
    private void addDestination(Draft added, Value destination) {
        boolean http = destination.name().equals(ENDPOINT);
        Value bucket = http ? destination.member("S3Configuration") : destination;
        Value hints = destination.member("BufferingHints");
        added.set(
                        "bucket",
                        bucket.member("BucketARN"),
                        bucket.member("BucketARN").text())
                .set("prefix", bucket.member("Prefix"), bucket.member("Prefix").textOr(""))
                .set(
                        "errorPrefix",
                        bucket.member("ErrorOutputPrefix"),
                        bucket.member("ErrorOutputPrefix").textOr(""))
                .set("sizeMib", hints, hints.member("SizeInMBs").numberOr(5))
                .set("intervalSeconds", hints, hints.member("IntervalInSeconds").numberOr(300));
        Value compression = http
                ? destination.member("RequestConfiguration").member("ContentEncoding")
                : destination.member("CompressionFormat");
        added.set("gzip", compression, compression.textOr("").equals("GZIP"));
        if (http) {
            added.copy("url", destination.member("EndpointConfiguration").member("Url"))
                    .copy("retrySeconds", destination.member("RetryOptions").member("DurationInSeconds"));
            return;
        }
        added.set("newlines", destination, false)
                .copy("extension", destination.member("FileExtension"))
                .copy("timeZone", destination.member("CustomTimeZone"));
        for (Value processor : processors(destination)) {
            switch (processor.member("Type").text()) {
                case "MetadataExtraction" -> added.copy("partitionBy", parameter(processor, "MetadataExtractionQuery"));
                case "RecordDeAggregation" -> added.set("splitJson", processor, true);
                default -> added.set("newlines", processor, true);
            }
        }
        // It follows from the query.
        var unused = isEnabled(destination.member("DynamicPartitioningConfiguration"), false);
        Value conversion = destination.member("DataFormatConversionConfiguration");
        if (isEnabled(conversion, true)) {
            addSchema(added, conversion.member("SchemaConfiguration"));
            Value hive = conversion
                    .member("InputFormatConfiguration")
                    .member("Deserializer")
                    .member("HiveJsonSerDe");
            added.copy("timeFormats", hive.member("TimestampFormats"));
        }
    }

    /** Takes the columns of a table that the template declares. Any other must be a schema of the cluster. */
    private void addSchema(Draft added, Value schema) {
        String database = schema.member("DatabaseName").text();
        String table = schema.member("TableName").text();
        for (Value resource : resources.stack.resources().members()) {
            if (Stack.typeOf(resource).equals("AWS::Glue::Table") && resources.stack.isEnabled(resource)) {
                Value input = resource.member("Properties").member("TableInput");
                if (resources.stack.glueName(resource, input).equals(table)
                        && resource.member("Properties")
                                .member("DatabaseName")
                                .text()
                                .equals(database)) {
                    Value columns = input.member("StorageDescriptor").member("Columns");
                    columns.require(columns.isGiven(), "is missing");
                    added.set(
                            "columns",
                            columns,
                            columns.elements().stream()
                                    .map(column -> "`" + column.member("Name").text() + "` "
                                            + column.member("Type").text())
                                    .collect(Collectors.joining(", ")));
                    return;
                }
            }
        }
        added.set("schema", schema, database + "." + table);
    }

    private static List<Value> processors(Value destination) {
        Value processing = destination.member("ProcessingConfiguration");
        return isEnabled(processing, false) ? processing.member("Processors").elements() : List.of();
    }

    private static boolean isEnabled(Value configuration, boolean byDefault) {
        return configuration.isGiven() && configuration.member("Enabled").flagOr(byDefault);
    }

    private static Value parameter(Value processor, String name) {
        return processor.member("Parameters").elements().stream()
                .filter(parameter -> parameter.member("ParameterName").text().equals(name))
                .map(parameter -> parameter.member("ParameterValue"))
                .findFirst()
                .orElse(processor.member(name));
    }
}
