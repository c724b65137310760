package io.sluice.node.worker.firehose;

import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.model.stream.BatchPlan;
import io.sluice.node.worker.firehose.bucket.KeyRules;
import io.sluice.node.worker.firehose.format.BadRecord;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Makes the keys of objects: a text with expressions in {@code !{...}}, then a UUID and an extension. */
public final class KeyTemplate {
    private static final Pattern PART = Pattern.compile("(?s)!\\{([^{}]*)}|!\\{|!|[^!]+");

    /** A Wednesday in September, so that names and numbers in a time are at their longest. */
    private static final long LONGEST_MILLIS =
            Instant.parse("2027-09-29T10:59:59.999Z").toEpochMilli();

    private final List<Function<Values, String>> parts = new ArrayList<>();
    private final String extension;

    /** All that a key may depend on. The error type is empty for delivered records. */
    public record Values(BatchPlan plan, String errorType, Map<String, String> partitionKeys) {}

    /**
     * Throws if the text is malformed, or would give a key that may not be written.
     *
     * @param setting names the text in errors
     * @param expressions compiles what is between the braces
     */
    public KeyTemplate(
            String setting, String text, Function<String, Function<Values, String>> expressions, String extension) {
        this.extension = extension;
        PART.matcher(text).results().forEach(part -> {
            StreamErrors.require(!part.group().equals("!{"), setting + " has an expression without its closing brace.");
            parts.add(part.group(1) == null ? values -> part.group() : expressions.apply(part.group(1)));
        });
        try {
            var unused = keyOf(example(LONGEST_MILLIS));
        } catch (BadRecord | DateTimeException e) {
            throw StreamErrors.invalid(setting + " is invalid. " + e.getMessage());
        }
    }

    private static Values example(long oldestMillis) {
        return new Values(
                new BatchPlan(0, 0, 0, oldestMillis, 0, new UUID(0, 0).toString(), 0),
                ErrorType.CONVERSION.text(),
                Map.of());
    }

    /** Whether batches that begin at these times go to the same folders. */
    boolean hasSameFolder(long oneMillis, long otherMillis) {
        return folderAt(oneMillis).equals(folderAt(otherMillis));
    }

    private String folderAt(long millis) {
        String start = start(example(millis));
        return start.substring(0, start.lastIndexOf('/') + 1);
    }

    private String start(Values values) {
        return parts.stream().map(part -> part.apply(values)).collect(Collectors.joining());
    }

    /** The arrival of a batch's oldest record, by a pattern of Java. */
    public static Function<Values, String> time(String pattern, ZoneId zone) {
        try {
            DateTimeFormatter format =
                    DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH).withZone(zone);
            return values -> format.format(Instant.ofEpochMilli(values.plan().oldestMillis()));
        } catch (IllegalArgumentException e) {
            throw StreamErrors.invalid("The timestamp pattern " + pattern + " is invalid: " + e.getMessage());
        }
    }

    /**
     * Throws {@link BadRecord} if partition keys make it unsafe. The UUID covers the rest of the key, so two objects of
     * a plan stay apart even on a file system that ignores case.
     */
    String keyOf(Values values) {
        String start = start(values);
        String seed = values.plan().id() + " " + values.errorType() + " " + start;
        String key = start + "-" + UUID.nameUUIDFromBytes(seed.getBytes(StandardCharsets.UTF_8)) + extension;
        KeyRules.problem(key).ifPresent(problem -> {
            throw new BadRecord("The object's key " + problem + ".");
        });
        return key;
    }
}
