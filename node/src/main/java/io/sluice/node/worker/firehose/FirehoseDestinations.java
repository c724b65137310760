package io.sluice.node.worker.firehose;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.sluice.api.v1.BucketDestination;
import io.sluice.api.v1.BufferingHints;
import io.sluice.api.v1.DeliveryDestination;
import io.sluice.api.v1.DeliveryStreamDescription;
import io.sluice.api.v1.HttpDestination;
import io.sluice.node.api.resource.Arn;
import io.sluice.node.api.secret.SecretSeal;
import io.sluice.node.api.secret.StoredSecrets;
import io.sluice.node.api.stream.EndpointKeys;
import io.sluice.node.api.stream.ResourceSettings;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.stream.OwnedPipe;
import io.sluice.node.model.stream.PipeResource;
import io.sluice.node.worker.firehose.bucket.Buckets;
import io.sluice.node.worker.firehose.format.ObjectFormat;
import io.sluice.node.worker.firehose.format.ParquetFormat;
import io.sluice.node.worker.firehose.format.PlainFormat;
import io.sluice.node.worker.firehose.format.RecordRules;
import io.sluice.node.worker.firehose.format.RecordSplitter;
import java.net.URI;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Compiles the settings of delivery streams, and refuses by name what Sluice lacks. */
public record FirehoseDestinations(SecretSeal seal, String region) {
    private static final ObjectMapper ASCII_JSON =
            JsonMapper.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();

    public Destination compile(OwnedPipe owned, PipeResource.Version version, RecordRules rules) {
        return compile(
                owned.id(),
                ResourceSettings.decode(DeliveryStreamDescription.parser(), version),
                version.version(),
                rules);
    }

    Destination compile(ResourceName name, DeliveryStreamDescription settings, long version, RecordRules rules) {
        DeliveryDestination given = settings.getDestinations(0);
        Optional<HttpDestination> http = Optional.of(given.getHttpEndpointDestinationDescription())
                .filter(any -> given.hasHttpEndpointDestinationDescription());
        BucketDestination bucket =
                http.map(HttpDestination::getS3Configuration).orElse(given.getExtendedS3DestinationDescription());
        StreamErrors.require(
                bucket.getS3BackupMode().equals("Disabled"),
                "Sluice does not support S3BackupMode for a bucket. Create a second delivery stream.");
        ProcessorSettings processors = new ProcessorSettings(bucket.getProcessingConfiguration());
        FirehosePrefixes prefixes = new FirehosePrefixes(bucket, name.name(), version);
        StreamErrors.require(
                bucket.getDynamicPartitioningConfiguration().getEnabled()
                        != prefixes.partitionKeys().isEmpty(),
                "Dynamic partitioning and a Prefix with !{partitionKeyFromQuery:KEY} need each other.");
        ObjectFormat format = format(bucket, processors, rules);
        boolean converts = bucket.getDataFormatConversionConfiguration().getEnabled();
        RecordSplitter splitter = processors.splitter(converts);
        BufferingHints hints = http.map(HttpDestination::getBufferingHints).orElse(bucket.getBufferingHints());
        String bucketName = Buckets.nameIn(bucket.getBucketArn());
        return new Destination(
                (long) hints.getSizeInMBs() << 20,
                Duration.ofSeconds(hints.getIntervalInSeconds()),
                new Processing(
                        settings.getSource().hasKinesisStreamSourceDescription(),
                        converts || processors.readsJson() ? splitter.afterByteOrderMark(rules) : splitter,
                        any -> {},
                        processors.partitions(rules).only(prefixes.partitionKeys())),
                format,
                new Destination.Place(
                        bucketName,
                        prefixes.objects(
                                bucket.getFileExtension().isEmpty() ? format.extension() : bucket.getFileExtension())),
                new Destination.Place(bucketName, prefixes.errors()),
                http.map(endpoint -> target(name, endpoint)));
    }

    private static ObjectFormat format(BucketDestination bucket, ProcessorSettings processors, RecordRules rules) {
        String compression = bucket.getCompressionFormat();
        boolean gzip = compression.equals("GZIP");
        StreamErrors.require(
                gzip || compression.equals("UNCOMPRESSED"),
                "Sluice does not support the CompressionFormat " + compression + ".");
        if (!bucket.getDataFormatConversionConfiguration().getEnabled()) {
            return new PlainFormat(
                    gzip ? PlainFormat.Compression.GZIP : PlainFormat.Compression.NONE,
                    processors.appendsNewlines(),
                    rules);
        }
        StreamErrors.require(!gzip, "Parquet has its own compression, so the CompressionFormat must be UNCOMPRESSED.");
        return new ParquetFormat(bucket.getDataFormatConversionConfiguration(), rules);
    }

    private HttpTarget target(ResourceName name, HttpDestination given) {
        StreamErrors.require(
                !given.getSecretsManagerConfiguration().getEnabled(),
                "Sluice does not support SecretsManagerConfiguration.");
        StreamErrors.require(
                new ProcessorSettings(given.getProcessingConfiguration()).isEmpty()
                        && !given.getS3Configuration().hasProcessingConfiguration()
                        && !given.getS3Configuration().hasDataFormatConversionConfiguration(),
                "Sluice does not support processors or Parquet for an HTTP endpoint.");
        String stored = given.getEndpointConfiguration().getUrl();
        Optional<String> url = new StoredSecrets(seal, name.account()).openUrl(stored);
        return new HttpTarget(
                URI.create(url.orElseGet(() -> StoredSecrets.shownUrl(stored))),
                () -> url.map(opened -> headers(name, given)).orElseThrow(StoredSecrets::unreadable),
                given.getRequestConfiguration().getContentEncoding().equals("GZIP")
                        ? PlainFormat.Compression.GZIP
                        : PlainFormat.Compression.NONE,
                Duration.ofSeconds(given.getRetryOptions().getDurationInSeconds()),
                given.getS3BackupMode().equals("AllData"));
    }

    private Map<String, String> headers(ResourceName name, HttpDestination given) {
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("X-Amz-Firehose-Source-Arn", Arn.of(region, name));
        String key = given.getEndpointConfiguration().getAccessKey();
        if (!key.isEmpty()) {
            headers.put("X-Amz-Firehose-Access-Key", new EndpointKeys(seal, name).open(key));
        }
        Map<String, String> attributes = new LinkedHashMap<>();
        given.getRequestConfiguration()
                .getCommonAttributesList()
                .forEach(one -> attributes.put(one.getAttributeName(), one.getAttributeValue()));
        try {
            if (!attributes.isEmpty()) {
                headers.put(
                        "X-Amz-Firehose-Common-Attributes",
                        ASCII_JSON.writeValueAsString(Map.of("commonAttributes", attributes)));
            }
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("texts can always be written", e);
        }
        return headers;
    }
}
