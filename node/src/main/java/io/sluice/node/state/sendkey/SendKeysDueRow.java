package io.sluice.node.state.sendkey;

import java.util.List;

/** Idempotency keys that expire at the same time. */
public record SendKeysDueRow(List<String> keys) {
    public SendKeysDueRow {
        keys = List.copyOf(keys);
    }
}
