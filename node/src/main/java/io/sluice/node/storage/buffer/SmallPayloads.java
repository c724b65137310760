package io.sluice.node.storage.buffer;

import io.sluice.node.model.ResourceId;
import java.util.HashSet;
import java.util.Set;

/**
 * Tells when the small batches of streams in a write buffer should go to disk. Unlike messages of queues, they gain
 * nothing by waiting there: each garbage collection would copy them, and their spill would come as one burst.
 */
public final class SmallPayloads {
    private final Set<ResourceId> resources = new HashSet<>();
    private long smallBytes;
    private long allBytes;

    void count(ResourceId resource, int rowBytes) {
        resources.add(resource);
        allBytes += rowBytes;
        smallBytes += rowBytes < LoggedRows.ROW_BYTES_MIN ? rowBytes : 0;
    }

    /** Whether they are enough for an append to each stream's segment file, and too many for a link to the log's. */
    public boolean areDue() {
        return smallBytes >= (long) resources.size() * Segment.RUN_BYTES_MIN && smallBytes > allBytes / 2;
    }
}
