package io.sluice.node.worker.firehose;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import io.sluice.node.edge.stream.shard.StreamErrors;
import io.sluice.node.worker.firehose.format.BadRecord;
import io.sluice.node.worker.firehose.format.JsonTimes;
import io.sluice.node.worker.firehose.format.RecordJson;
import java.time.DateTimeException;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Extracts partition keys from JSON. It takes the jq that AWS's guide shows, an object of paths with an optional {@code
 * strftime}: a whole jq would let a tenant loop for ever.
 */
public final class PartitionQuery {
    public static final PartitionQuery NONE = new PartitionQuery(Map.of());

    private static final int VALUES_CHARS_MAX = 512;
    private static final String QUOTED = "\"[^\"\\\\]*+\"";
    private static final Pattern STEP = Pattern.compile("\\.(\\w++|" + QUOTED + ")|\\.?\\[(" + QUOTED + "|\\d{1,6})]");
    private static final Pattern MEMBER = Pattern.compile(
            "\\G\\s*+(?<key>\\w++|" + QUOTED + ")\\s*+(?::\\s*+(?<path>(?=\\.)(?:" + STEP + "){1,32})\\s*+"
                    + "(?:\\|\\s*+strftime\\(\\s*+(?<time>" + QUOTED + ")\\s*+\\)\\s*+)?)?(?:,\\s*+|$)");
    private static final Pattern TIME_PART = Pattern.compile("(?s)%.?|[^%]+");
    private static final Map<String, String> TIME_PATTERNS = Map.of(
            "%Y",
            "uuuu",
            "%y",
            "uu",
            "%m",
            "MM",
            "%d",
            "dd",
            "%j",
            "DDD",
            "%H",
            "HH",
            "%M",
            "mm",
            "%S",
            "ss",
            "%F",
            "uuuu-MM-dd");
    private static final JsonTimes TIMES = JsonTimes.of(List.of());

    private final Map<String, Extraction> extractions;

    private record Extraction(JsonPointer path, Optional<DateTimeFormatter> time) {}

    private PartitionQuery(Map<String, Extraction> extractions) {
        this.extractions = extractions;
    }

    public static PartitionQuery parse(String query) {
        String text = query.strip();
        String members = text.startsWith("{") && text.endsWith("}") ? text.substring(1, text.length() - 1) : "";
        Map<String, Extraction> extractions = new TreeMap<>();
        int end = -1;
        for (Matcher member = MEMBER.matcher(members); member.find(); end = member.end()) {
            String key = member.group("key");
            extractions.put(
                    unquoted(key),
                    new Extraction(
                            pointer(Objects.requireNonNullElse(member.group("path"), "." + key)),
                            Optional.ofNullable(member.group("time")).map(PartitionQuery::formatter)));
        }
        StreamErrors.require(
                end == members.length(),
                "Sluice's MetadataExtractionQuery is an object of paths, each with an optional strftime,"
                        + " such as {user: .user.id, year: .time | strftime(\"%Y\")}.");
        return new PartitionQuery(extractions);
    }

    /** Without the keys that the prefix does not use. */
    public PartitionQuery only(Set<String> keys) {
        keys.forEach(key -> StreamErrors.require(
                extractions.containsKey(key),
                "The prefix has the partition key " + key + ", which no MetadataExtractionQuery has."));
        return new PartitionQuery(new TreeMap<>(Maps.filterKeys(extractions, keys::contains)));
    }

    /** Throws {@link BadRecord} if one is missing. */
    Map<String, String> keysOf(ByteString data) {
        if (extractions.isEmpty()) {
            return Map.of();
        }
        JsonNode record = RecordJson.object(data);
        Map<String, String> values = new TreeMap<>();
        extractions.forEach((key, extraction) -> values.put(key, value(key, extraction, record)));
        if (values.values().stream().mapToLong(String::length).sum() > VALUES_CHARS_MAX) {
            throw new BadRecord("The partition keys have more than " + VALUES_CHARS_MAX + " characters.");
        }
        return values;
    }

    private static String value(String key, Extraction extraction, JsonNode record) {
        JsonNode found = record.at(extraction.path());
        if (found.isNull() || found.asText().isEmpty()) {
            throw new BadRecord("The partition key " + key + " is missing, empty, or not a single value.");
        }
        try {
            return extraction
                    .time()
                    .map(format -> format.format(TIMES.read(found.asText())))
                    .orElse(found.asText());
        } catch (DateTimeException e) {
            throw new BadRecord("The partition key " + key + " is not a time.");
        }
    }

    private static JsonPointer pointer(String path) {
        JsonPointer pointer = JsonPointer.empty();
        for (Matcher step = STEP.matcher(path); step.find(); ) {
            pointer = pointer.appendProperty(unquoted(step.group(1) != null ? step.group(1) : step.group(2)));
        }
        return pointer;
    }

    private static DateTimeFormatter formatter(String quoted) {
        DateTimeFormatterBuilder format = new DateTimeFormatterBuilder();
        TIME_PART.matcher(unquoted(quoted)).results().map(MatchResult::group).forEach(part -> {
            String pattern = TIME_PATTERNS.get(part);
            StreamErrors.require(
                    pattern != null || !part.startsWith("%"),
                    "Sluice's strftime has no " + part + ", only " + new TreeSet<>(TIME_PATTERNS.keySet()) + ".");
            var unused = pattern == null ? format.appendLiteral(part) : format.appendPattern(pattern);
        });
        return format.toFormatter(Locale.ROOT).withZone(ZoneOffset.UTC);
    }

    private static String unquoted(String token) {
        return token.replace("\"", "");
    }
}
