package io.sluice.node.model.queue;

import io.sluice.node.model.Output;
import java.util.List;

/**
 * A received message to delete, and what its deletion sends.
 *
 * @param refusal why the {@code edge} layer has refused the outputs; empty if it has not. A refused deletion still goes
 *     into the log, because an earlier attempt of the same call may have succeeded, and only the kept reply tells that.
 */
public record Deletion(Receipt receipt, List<Output> outputs, String refusal) {
    public Deletion {
        outputs = List.copyOf(outputs);
    }

    public static Deletion of(Receipt receipt, List<Output> outputs) {
        return new Deletion(receipt, outputs, "");
    }

    public static Deletion refused(String refusal) {
        return new Deletion(new Receipt(0, 0), List.of(), refusal);
    }
}
