package io.sluice.node.worker.link;

import io.sluice.api.v1.SendMessageBatchRequestEntry;
import io.sluice.api.v1.SendMessageBatchResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The queue that a link sends to. */
interface LinkTarget {
    /** Whether a failed entry stops the later ones of its message group. Over AWS's protocols they pass it. */
    boolean stopsGroups();

    /** Takes up to ten. */
    CompletableFuture<SendMessageBatchResponse> send(List<SendMessageBatchRequestEntry> entries);
}
