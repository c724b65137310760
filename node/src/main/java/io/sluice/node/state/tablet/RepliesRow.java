package io.sluice.node.state.tablet;

import io.sluice.codegen.Proto;
import io.sluice.node.command.Reply;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import java.util.List;
import java.util.Optional;

/** Replies of one log entry, kept for retries. */
public record RepliesRow(long millis, List<Kept> replies) {
    /** Approximate heap size of a kept reply in bytes: that of a batch of ten. */
    private static final int REPLY_BYTES = 768;

    public RepliesRow {
        replies = List.copyOf(replies);
    }

    /**
     * A reply and the id of its request.
     *
     * @param addressee that of the command, whose relocation takes the reply along; absent in earlier formats
     */
    public record Kept(
            @Proto(value = "request_", inline = true) RequestId requestId,
            Reply reply,
            Optional<ResourceId> addressee) {}

    int heapBytes() {
        int bytes = 64;
        for (Kept kept : replies) {
            bytes += REPLY_BYTES + kept.reply().carriedBytes();
        }
        return bytes;
    }
}
