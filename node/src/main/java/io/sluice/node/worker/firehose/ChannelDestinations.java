package io.sluice.node.worker.firehose;

import com.google.protobuf.ByteString;
import io.sluice.api.v1.ChannelDeadLetters;
import io.sluice.api.v1.ChannelDescription;
import io.sluice.api.v1.ChannelDestination;
import io.sluice.api.v1.ChannelRecords;
import io.sluice.api.v1.ChannelStorage;
import io.sluice.node.api.stream.ChannelDefaults;
import io.sluice.node.api.stream.ResourceSettings;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.model.stream.PipeResource;
import io.sluice.node.worker.firehose.bucket.Buckets;
import io.sluice.node.worker.firehose.format.BadRecord;
import io.sluice.node.worker.firehose.format.PlainFormat;
import io.sluice.node.worker.firehose.format.RecordJson;
import io.sluice.node.worker.firehose.format.RecordRules;
import io.sluice.node.worker.firehose.format.RecordSplitter;
import io.sluice.node.worker.firehose.query.PartitionQuery;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compiles the settings of channels. */
public final class ChannelDestinations {
    private static final Pattern EXTENSION = Pattern.compile("!\\{extension(?::(\\.[\\w.]{1,64}))?}$");
    private static final int FRESHNESS_SECONDS_MAX = 900;

    private ChannelDestinations() {}

    public static Destination compile(PipeResource.Version version, RecordRules rules) {
        return compile(ResourceSettings.decode(ChannelDescription.parser(), version), rules);
    }

    static Destination compile(ChannelDescription channel, RecordRules rules) {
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
                !records.getRecordFormatType().equals("BYTE_ARRAY"),
                rules);
        RecordSplitter splitter = records.getRecordFormatType().equals("JSON")
                ? RecordSplitter.NONE.afterByteOrderMark(rules)
                : RecordSplitter.NONE;
        Matcher ending = EXTENSION.matcher(storage.getOutputKeyTemplate());
        String extension = ending.find() ? Objects.requireNonNullElse(ending.group(1), format.extension()) : "";
        ChannelDeadLetters errors = given.getDeadLetterQueueS3Configuration();
        return new Destination(
                Long.MAX_VALUE,
                Duration.ofSeconds(seconds),
                new Processing(true, splitter, check(records.getRecordFormatType()), PartitionQuery.NONE),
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
                                errors.getErrorOutputPrefix() + ChannelDefaults.DATED_NAME,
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
