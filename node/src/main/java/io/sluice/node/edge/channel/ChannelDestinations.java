package io.sluice.node.edge.channel;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.ChannelDeadLetters;
import io.sluice.api.v1.ChannelDescription;
import io.sluice.api.v1.ChannelDestination;
import io.sluice.api.v1.ChannelRecords;
import io.sluice.api.v1.ChannelStorage;
import io.sluice.node.edge.delivery.Destination;
import io.sluice.node.edge.delivery.KeyTemplate;
import io.sluice.node.edge.delivery.PartitionQuery;
import io.sluice.node.edge.delivery.Processing;
import io.sluice.node.edge.delivery.bucket.Buckets;
import io.sluice.node.edge.delivery.format.BadRecord;
import io.sluice.node.edge.delivery.format.PlainFormat;
import io.sluice.node.edge.delivery.format.RecordJson;
import io.sluice.node.edge.delivery.format.RecordSplitter;
import io.sluice.node.edge.stream.shard.PipeResources;
import io.sluice.node.edge.stream.shard.StreamErrors;
import io.sluice.node.model.stream.PipeResource;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Completes and compiles the settings of channels. */
public final class ChannelDestinations {
    private static final String DATED_NAME =
            "!{yyyy}/!{MM}/!{dd}/!{HH}/!{channel-name}-!{channel-id}-!{yyyy}-!{MM}-!{dd}-!{HH}-!{mm}";
    private static final Pattern EXTENSION = Pattern.compile("!\\{extension(?::(\\.[\\w.]{1,64}))?}$");
    private static final int FRESHNESS_SECONDS_MAX = 900;

    private ChannelDestinations() {}

    static ChannelDestination withDefaults(ChannelDestination given, String name, String id) {
        ChannelDestination.Builder defaults = ChannelDestination.newBuilder().setDataFreshnessInSeconds(300);
        defaults.getStorageConfigurationBuilder()
                .setStorageClass("STANDARD")
                .setOutputKeyTemplate("kinesis-channel/!{channel-name}/!{channel-id}/" + DATED_NAME + "!{extension}");
        defaults.getDeadLetterQueueS3ConfigurationBuilder()
                .setBucketArn(given.getStorageConfiguration().getBucketArn())
                .setExpectedBucketOwner(given.getStorageConfiguration().getExpectedBucketOwner())
                .setErrorOutputPrefix("kinesis-channel/errors/" + name + "/" + id + "/");
        return defaults.mergeFrom(given).build();
    }

    public static Destination compile(PipeResource.Version version) {
        return compile(PipeResources.decode(ChannelDescription.parser(), version));
    }

    static Destination compile(ChannelDescription channel) {
        ChannelDestination given = channel.getS3DestinationConfiguration();
        int seconds = given.getDataFreshnessInSeconds();
        StreamErrors.require(
                seconds >= 0 && seconds <= FRESHNESS_SECONDS_MAX,
                "DataFreshnessInSeconds must be from 0 to " + FRESHNESS_SECONDS_MAX + ".");
        ChannelRecords records = channel.getStreamConfigurationList(0).getRecordConfiguration();
        StreamErrors.require(records.getGsrSchemaArn().isEmpty(), "Sluice does not support GSRSchemaARN.");
        ChannelStorage storage = given.getStorageConfiguration();
        var format = new PlainFormat(
                PlainFormat.Compression.valueOf(storage.getCompressionType()),
                !records.getRecordFormatType().equals("BYTE_ARRAY"));
        Matcher ending = EXTENSION.matcher(storage.getOutputKeyTemplate());
        String extension = ending.find() ? Objects.requireNonNullElse(ending.group(1), format.extension()) : "";
        ChannelDeadLetters errors = given.getDeadLetterQueueS3Configuration();
        return new Destination(
                Long.MAX_VALUE,
                Duration.ofSeconds(seconds),
                new Processing(true, RecordSplitter.NONE, check(records.getRecordFormatType()), PartitionQuery.NONE),
                format,
                new Destination.Place(
                        Buckets.nameIn(storage.getBucketArn()),
                        new KeyTemplate(
                                "The OutputKeyTemplate",
                                ending.replaceFirst(""),
                                text -> variable(text, channel),
                                extension)),
                new Destination.Place(
                        Buckets.nameIn(errors.getBucketArn()),
                        new KeyTemplate(
                                "The ErrorOutputPrefix",
                                errors.getErrorOutputPrefix() + DATED_NAME,
                                text -> variable(text, channel),
                                "")),
                Optional.empty());
    }

    private static Consumer<ByteString> check(String format) {
        return switch (format) {
            case "JSON" -> RecordJson::validate;
            case "STRING" ->
                data -> {
                    if (!data.isValidUtf8()) {
                        throw new BadRecord("The record is not valid UTF-8.");
                    }
                };
            case "BYTE_ARRAY" -> any -> {};
            default -> throw StreamErrors.invalid("Sluice does not support the RecordFormatType " + format + ".");
        };
    }

    private static Function<KeyTemplate.Values, String> variable(String name, ChannelDescription channel) {
        String streamArn = channel.getStreamConfigurationList(0).getStreamArn();
        return switch (name) {
            case "channel-name" -> any -> channel.getChannelName();
            case "channel-id" -> any -> channel.getChannelId();
            case "stream-name" -> any -> streamArn.substring(streamArn.indexOf('/') + 1);
            case "yyyy", "yy", "MM", "dd", "HH", "mm" -> KeyTemplate.time(name, ZoneOffset.UTC);
            default -> throw StreamErrors.invalid("The OutputKeyTemplate cannot have !{" + name + "} at that place.");
        };
    }
}
