package io.sluice.node.command;

import io.sluice.codegen.Proto;
import io.sluice.node.model.RequestId;
import java.util.List;

/**
 * One entry of a tablet's log: the commands that waited together, with one timestamp (group commit).
 *
 * @param stampMillis log time of the proposing leader in epoch milliseconds
 */
public record Entry(long stampMillis, List<Item> items) {
    public Entry {
        items = List.copyOf(items);
    }

    /** Whether it has records for a shard. */
    public boolean putsRecords() {
        for (Item item : items) {
            if (item.command() instanceof StreamCommand.Put) {
                return true;
            }
        }
        return false;
    }

    /** A command and the id of the call that sent it. */
    public record Item(
            @Proto(value = "request_", inline = true) RequestId requestId, Command command) {}
}
