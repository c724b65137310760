package io.sluice.node.state.queue;

import io.sluice.node.model.queue.Receipt;
import java.util.List;

/**
 * A send, by deduplication id, or a receive, by attempt id, that a FIFO queue remembers for five minutes.
 *
 * @param log number of the {@link FifoTables#MEMORY_LOG} row with which it expires
 * @param millis log time of the send or receive
 * @param sequence sequence of the sent message; 0 for a receive
 * @param receipts received messages; empty for a send
 * @param dueMillis log time at which the leases of the receive end; 0 for a send
 */
public record FifoMemoryRow(long log, long millis, long sequence, List<Receipt> receipts, long dueMillis) {
    public FifoMemoryRow {
        receipts = List.copyOf(receipts);
    }
}
