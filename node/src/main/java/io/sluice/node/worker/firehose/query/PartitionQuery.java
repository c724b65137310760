package io.sluice.node.worker.firehose.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.worker.firehose.format.BadRecord;
import io.sluice.node.worker.firehose.format.RecordJson;
import io.sluice.node.worker.firehose.format.RecordRules;
import java.time.DateTimeException;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Extracts partition keys from JSON. Thread-safe. */
public final class PartitionQuery {
    public static final PartitionQuery NONE = new PartitionQuery(Map.of());

    private static final int VALUES_CHARS_MAX = 512;
    private static final String QUOTED = "\"[^\"\\\\]*+\"";
    private static final String STEP = "\\.(\\w++|" + QUOTED + ")|\\.?\\[(" + QUOTED + "|\\d{1,6})]";

    /** All that nodes before format 14 can parse: paths, each with an optional {@code strftime}. */
    private static final Pattern LOOSE_MEMBER =
            Pattern.compile("\\G\\s*+(\\w++|" + QUOTED + ")\\s*+(?::\\s*+(?=\\.)(?:" + STEP + "){1,32}\\s*+"
                    + "(?:\\|\\s*+strftime\\(\\s*+\"(?:[^\"\\\\%]|%[YymdjHMSF])*+\"\\s*+\\)\\s*+)?)?(?:,\\s*+|$)");

    private final Map<String, UnaryOperator<JsonNode>> filters;

    private PartitionQuery(Map<String, UnaryOperator<JsonNode>> filters) {
        this.filters = filters;
    }

    /** Throws an error that says what is wrong. */
    public static PartitionQuery parse(String query, RecordRules rules) {
        String text = query.strip();
        var filters = new QueryParser(text, new QueryFunctions(rules.timesOfQueries())).object();
        StreamErrors.require(
                rules != RecordRules.LOOSE
                        || LOOSE_MEMBER
                                .matcher(text.substring(1, text.length() - 1))
                                .replaceAll("")
                                .isEmpty(),
                "The MetadataExtractionQuery has more than paths and strftime.");
        return new PartitionQuery(filters);
    }

    /** Without the keys that the prefix does not use. */
    public PartitionQuery only(Set<String> keys) {
        keys.forEach(key -> StreamErrors.require(
                filters.containsKey(key),
                "The prefix has the partition key " + key + ", which no MetadataExtractionQuery has."));
        return new PartitionQuery(new TreeMap<>(Maps.filterKeys(filters, keys::contains)));
    }

    /** Throws {@link BadRecord} if one is missing. */
    public Map<String, String> keysOf(ByteString data) {
        if (filters.isEmpty()) {
            return Map.of();
        }
        JsonNode record = RecordJson.object(data);
        Map<String, String> values = new TreeMap<>();
        filters.forEach((key, filter) -> values.put(key, value(key, filter, record)));
        if (values.values().stream().mapToLong(String::length).sum() > VALUES_CHARS_MAX) {
            throw new BadRecord("The partition keys have more than " + VALUES_CHARS_MAX + " characters.");
        }
        return values;
    }

    private static String value(String key, UnaryOperator<JsonNode> filter, JsonNode record) {
        JsonNode found;
        try {
            found = filter.apply(record);
        } catch (DateTimeException e) {
            throw new BadRecord("The partition key " + key + " is not a time: " + e.getMessage() + ".");
        } catch (BadRecord e) {
            throw new BadRecord("The partition key " + key + " cannot be computed: " + e.reason() + ".");
        }
        if (found.isNull() || found.asText().isEmpty()) {
            throw new BadRecord("The partition key " + key + " is missing, empty, or not a single value.");
        }
        return found.asText();
    }
}
