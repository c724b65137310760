package io.sluice.node.machine.queue;

import io.sluice.node.command.QueueReply.Received;
import io.sluice.node.command.QueueReply.ReceivedOne;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.state.Keys;
import io.sluice.node.state.View;
import io.sluice.node.state.queue.MessageRow;
import io.sluice.node.state.queue.QueueTables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Adds the payloads to leased messages. The rules lease by count, so that followers need not read payloads; therefore
 * the bytes of a reply are limited here.
 */
final class LeasedPayloads {
    private LeasedPayloads() {}

    /** Leaves out messages that were deleted since they were leased. */
    static Received read(View view, ResourceId queue, Received leased) {
        List<ReceivedOne> all = leased.messages();
        List<ReceivedOne> filled = new ArrayList<>(all.size());
        int next = 0;
        for (long bytes = 0; next < all.size() && bytes < Limits.RECEIVED_BYTES_MAX; next++) {
            ReceivedOne one = all.get(next);
            Optional<MessageRow> found = view.get(QueueTables.MESSAGES, new Keys.InResource(queue, one.sequence()));
            if (found.isPresent()) {
                MessageRow row = found.get();
                bytes += row.payload().size();
                filled.add(new ReceivedOne(
                        one.sequence(),
                        one.lease(),
                        one.firstReceivedMillis(),
                        row.sentMillis(),
                        row.payload(),
                        row.origin()));
            }
        }
        return new Received(filled, leased.reason(), all.subList(next, all.size()));
    }
}
