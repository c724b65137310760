package io.sluice.node.edge.queue.message;

import io.sluice.api.v1.TraceEntry;
import io.sluice.api.v1.TraceMessageRequest;
import io.sluice.api.v1.TraceMessageResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.message.MessageIds;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.edge.queue.routing.QueueErrors;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.model.queue.TraceEvent;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Returns the trace of a message, and validates the consumer names and reasons that traces contain. */
public final class TraceOperations {
    private static final int CONSUMER_CHARS_MAX = 80;
    private static final int REASON_CHARS_MAX = 256;

    private final QueueRouting routing;

    public TraceOperations(QueueRouting routing) {
        this.routing = routing;
    }

    /** The error for an invalid consumer name; null if it is valid. */
    public static @Nullable ApiError consumer(String name) {
        return name.length() <= CONSUMER_CHARS_MAX
                ? null
                : QueueErrors.value(name, "ConsumerName", "Must be at most 80 characters.");
    }

    /** The error for an invalid reason; null if it is valid. */
    public static @Nullable ApiError reason(String reason) {
        return reason.codePointCount(0, reason.length()) <= REASON_CHARS_MAX
                ? null
                : QueueErrors.value(reason, "Reason", "Must be at most 256 characters.");
    }

    public CompletableFuture<TraceMessageResponse> trace(ApiCall call, TraceMessageRequest request) {
        return routing.locate(call, request.getQueueUrl())
                .thenCompose(queue -> origin(request.getMessageId())
                        .compose(origin -> routing.query(
                                call,
                                queue.tablet(),
                                new QueueQuery.Trace(queue.id(), origin.queue(), origin.sequence())))
                        .thenApply(reply -> shown(QueueRouting.expect(QueueReply.Traced.class, reply, queue.name()))));
    }

    private Validated<MessageIds.Origin> origin(String messageId) {
        return routing.messageIds()
                .read(messageId)
                .map(Validated::good)
                .orElseGet(() -> Validated.bad(QueueErrors.value(
                        messageId, "MessageId", "It is the id that a send or a receive of the message has given.")));
    }

    private static TraceMessageResponse shown(QueueReply.Traced traced) {
        TraceMessageResponse.Builder shown = TraceMessageResponse.newBuilder().setKept(traced.kept());
        for (TraceEvent event : traced.events()) {
            shown.addEntries(TraceEntry.newBuilder()
                    .setEvent(event.kind().name())
                    .setTimestamp(event.millis())
                    .setReceiveNumber(event.lease())
                    .setHiddenUntilTimestamp(event.untilMillis())
                    .setWho(event.who()));
        }
        return shown.build();
    }
}
