package io.sluice.client.consumer;

import io.sluice.client.Output;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** The messages of one request that deletes them and sends their outputs, within the limits of the protocol. */
final class OutputBatch {
    private static final int OUTPUTS_MAX = 100;

    private final SequencedMap<String, List<Output>> byReceipt = new LinkedHashMap<>();
    private int outputs;
    private int bytes;

    /** Returns false if the message does not fit. The first always does. */
    boolean add(String receipt, PendingOutputs pending) {
        int count = pending.outputs().size();
        if (outputs > 0 && (outputs + count > OUTPUTS_MAX || bytes + pending.bytes() > Delivery.BYTES_MAX)) {
            return false;
        }
        outputs += count;
        bytes += pending.bytes();
        byReceipt.put(receipt, pending.outputs());
        return true;
    }

    SequencedMap<String, List<Output>> byReceipt() {
        return byReceipt;
    }

    List<String> receipts() {
        return List.copyOf(byReceipt.keySet());
    }
}
