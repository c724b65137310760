package io.sluice.node.worker.firehose;

import io.sluice.api.v1.BucketDestination;
import io.sluice.node.api.stream.StreamErrors;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The keys of a delivery stream's objects, by the rules of Firehose. */
final class FirehosePrefixes {
    private static final String HOUR = "!{timestamp:yyyy/MM/dd/HH/}";
    private static final String ERROR_TYPE = "!{firehose:error-output-type}";
    private static final Pattern PARTITION = Pattern.compile("!\\{partitionKeyFromQuery:([^{}]*)}");
    private static final int RANDOM_CHARS = 11;

    private final String prefix;
    private final String errorPrefix;
    private final String objectName;
    private final ZoneId zone;

    FirehosePrefixes(BucketDestination bucket, String name, long version) {
        this.prefix = bucket.getPrefix();
        this.errorPrefix = bucket.getErrorOutputPrefix();
        this.objectName = name + "-" + version + "-!{timestamp:yyyy-MM-dd-HH-mm-ss}";
        try {
            this.zone = bucket.getCustomTimeZone().isEmpty() ? ZoneOffset.UTC : ZoneId.of(bucket.getCustomTimeZone());
        } catch (DateTimeException e) {
            throw StreamErrors.invalid("CustomTimeZone is invalid: " + e.getMessage());
        }
        StreamErrors.require(!prefix.contains(ERROR_TYPE), "Only the ErrorOutputPrefix can have " + ERROR_TYPE + ".");
        StreamErrors.require(
                !prefix.contains("!{") || !errorPrefix.isEmpty(),
                "A Prefix with expressions needs an ErrorOutputPrefix.");
        StreamErrors.require(
                !errorPrefix.contains("!{") || errorPrefix.contains(ERROR_TYPE),
                "An ErrorOutputPrefix with expressions must have " + ERROR_TYPE + ".");
        StreamErrors.require(
                !PARTITION.matcher(errorPrefix).find(), "An ErrorOutputPrefix cannot have partition keys.");
    }

    Set<String> partitionKeys() {
        return PARTITION.matcher(prefix).results().map(found -> found.group(1)).collect(Collectors.toSet());
    }

    KeyTemplate objects(String extension) {
        return new KeyTemplate(
                "The Prefix",
                (partitionKeys().isEmpty() ? dated(prefix) : prefix) + objectName,
                this::expression,
                extension);
    }

    KeyTemplate errors() {
        String start = errorPrefix.isEmpty() ? prefix : errorPrefix;
        return new KeyTemplate(
                "The ErrorOutputPrefix",
                dated(start.contains(ERROR_TYPE) ? start : start + ERROR_TYPE + "/") + objectName,
                this::expression,
                "");
    }

    private static String dated(String start) {
        return start.contains("!{timestamp:") ? start : start + HOUR;
    }

    private Function<KeyTemplate.Values, String> expression(String text) {
        String value = text.substring(text.indexOf(':') + 1);
        if (text.startsWith("timestamp:")) {
            return KeyTemplate.time(value, zone);
        }
        if (text.startsWith("partitionKeyFromQuery:")) {
            return values -> values.partitionKeys().getOrDefault(value, "example");
        }
        return switch (text) {
            case "firehose:error-output-type" -> KeyTemplate.Values::errorType;
            case "firehose:random-string" -> values -> values.plan().id().substring(0, RANDOM_CHARS);
            default -> throw StreamErrors.invalid("Sluice does not support !{" + text + "} in a prefix.");
        };
    }
}
