package io.sluice.node.raft.propose;

import io.sluice.node.command.Command;
import io.sluice.node.command.Entry;
import io.sluice.node.command.Reply;
import io.sluice.node.model.RequestId;
import java.util.concurrent.CompletableFuture;

/** A command that waits to be logged; as a future, it holds the reply. */
final class Proposal extends CompletableFuture<Reply> {
    /** Estimated heap overhead of a waiting command, in bytes. */
    private static final int OVERHEAD_BYTES = 256;

    private final Entry.Item item;
    private final byte[] encodedItem;

    Proposal(RequestId requestId, Command command, byte[] encodedItem) {
        this.item = new Entry.Item(requestId, command);
        this.encodedItem = encodedItem;
    }

    Entry.Item item() {
        return item;
    }

    byte[] encodedItem() {
        return encodedItem;
    }

    /** Bytes that count against the limit on waiting commands. */
    int weightBytes() {
        return weightBytes(encodedItem);
    }

    static int weightBytes(byte[] encodedItem) {
        return encodedItem.length + OVERHEAD_BYTES;
    }
}
