package io.sluice.node.worker.link;

import io.sluice.api.v1.SendMessageBatchRequest;
import io.sluice.api.v1.SendMessageBatchRequestEntry;
import io.sluice.api.v1.SendMessageBatchResponse;
import io.sluice.node.api.access.Action;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.edge.queue.message.SendOperations;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.stream.PipeLink;
import io.sluice.node.worker.pipe.PipeContext;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The queue of this cluster that a link pulls into. The permission was checked when the link was created. */
record LocalTarget(PipeContext context, SendOperations sends, PipeLink link) implements LinkTarget {
    /** A queue keeps ten million keys, so this allows 2,700 messages a second. */
    private static final int KEY_WINDOW_SECONDS = 3_600;

    private static final Action SEND = Action.of(ResourceKind.QUEUE, "SendMessage");

    @Override
    public boolean stopsGroups() {
        return true;
    }

    @Override
    public CompletableFuture<SendMessageBatchResponse> send(List<SendMessageBatchRequestEntry> entries) {
        int window = link.keyWindowSeconds() == 0 ? KEY_WINDOW_SECONDS : link.keyWindowSeconds();
        var request = SendMessageBatchRequest.newBuilder()
                .setQueueUrl(context.pipe().sourceName())
                .setStopGroupAtFailure(true);
        entries.forEach(entry -> request.addEntries(entry.toBuilder().setIdempotencyWindowSeconds(window)));
        ApiCall call = context.services()
                .step(Caller.development(context.pipe().account()))
                .as(SEND);
        return sends.sendBatch(call, request.build()).whenComplete((response, thrown) -> call.end());
    }
}
