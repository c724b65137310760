package io.sluice.node.worker.pipe;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.api.filter.Field;
import io.sluice.node.api.filter.FilterPolicy;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.model.stream.Pipe;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The filter of a pipe; empty passes all. What it refuses is never delivered, so it refuses only JSON that does not
 * match, and data that is no JSON at all. What it cannot read passes.
 */
public record RecordFilter(Optional<FilterPolicy> policy) {
    /** An object, or a list that begins with one. Its producer has meant JSON, even if it has written NaN. */
    private static final Pattern MEANT_AS_JSON = Pattern.compile("[\\uFEFF\\s\\[]*+\\{");

    public static RecordFilter of(Pipe pipe) {
        return new RecordFilter(Optional.of(pipe.target().filterPolicy())
                .filter(text -> !text.isEmpty())
                .map(FilterPolicy::parseForPipe));
    }

    /** For a record that is not unpacked. */
    public boolean passes(ShardRecord record) {
        return policy.isEmpty()
                || KplAggregates.resemblesOne(record)
                || passes(record.getData().toStringUtf8());
    }

    public boolean passes(String body) {
        if (policy.isEmpty()) {
            return true;
        }
        try (JsonParser tokens = JsonObjects.tokens(body)) {
            // AWS's matcher sees all values of a repeated key, and a tree would keep only the last.
            JsonNode json =
                    tokens.enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION).readValueAsTree();
            return json != null && policy.get().matches(Field.of(json));
        } catch (StreamConstraintsException | NumberFormatException beyondOurLimits) {
            return true;
        } catch (IOException malformed) {
            return MEANT_AS_JSON.matcher(body).lookingAt();
        }
    }

    /** For a target that gets aggregates whole: one passes if any of its user records does. */
    public boolean passesWhole(ShardRecord record) {
        List<ShardRecord> users = policy.isEmpty() ? List.of() : KplAggregates.unpack(record);
        return users.isEmpty() ? passes(record) : users.stream().anyMatch(this::passes);
    }
}
