package io.sluice.node.worker.pipe;

import io.sluice.api.v1.ShardRecord;
import io.sluice.node.edge.filter.Field;
import io.sluice.node.edge.filter.FilterPolicy;
import io.sluice.node.model.stream.Pipe;
import java.util.Optional;

/** The filter of a pipe, which passes only JSON objects; empty passes all records. */
public record RecordFilter(Optional<FilterPolicy> policy) {
    public static RecordFilter of(Pipe pipe) {
        return new RecordFilter(
                Optional.of(pipe.filterPolicy()).filter(text -> !text.isEmpty()).map(FilterPolicy::parseForPipe));
    }

    public boolean passes(ShardRecord record) {
        return policy.isEmpty() || passes(record.getData().toStringUtf8());
    }

    public boolean passes(String body) {
        return policy.isEmpty()
                || Field.ofBody(body).filter(policy.get()::matches).isPresent();
    }

    /** For a target that gets aggregates whole: one passes if any of its user records does. */
    public boolean passesWhole(ShardRecord record) {
        return passes(record) || KplAggregates.unpack(record).stream().anyMatch(this::passes);
    }
}
