package io.sluice.node.edge.stream.group;

import io.sluice.api.v1.ShardRecord;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.RecordMessages;
import io.sluice.node.api.stream.SequenceNumber;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.stream.ShardPosition;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** Sends the failed records of a stream to a queue. */
public record DeadLetterSender(GroupServices services, LocatedResource stream, LocatedResource queue) {
    /** Reads the record again, and sends it. Completes with false if the shard's leader says that it has expired. */
    public CompletableFuture<Boolean> send(SequenceNumber failed, String failure) {
        ApiCall call = services.step();
        return services.read(call, stream, new ShardPosition(failed.shard(), failed.number()), 1)
                .thenCompose(read -> read.stream()
                        .flatMap(page -> page.getRecordsList().stream())
                        .filter(record -> SequenceNumber.of(record).equals(failed))
                        .findFirst()
                        .map(record -> send(record, failure).thenApply(sent -> true))
                        .orElseGet(() -> requireExpired(failed).thenApply(gone -> false)))
                .whenComplete((sent, thrown) -> call.end());
    }

    /** The replica that was read may be behind. */
    private CompletableFuture<Void> requireExpired(SequenceNumber failed) {
        return new RecordRanges(services, stream).oldest(failed.shard()).thenAccept(oldest -> {
            if (oldest <= failed.number()) {
                throw new ApiFailure(GroupSession.unavailable("The failed record cannot be read at the moment."));
            }
        });
    }

    private CompletableFuture<Void> send(ShardRecord record, String failure) {
        var messages = new RecordMessages(
                stream.name(), queue.name().name(), services.parts().cipher(), /* splits= */ true);
        return Futures.inOrder(messages.deadLetters(record, failure), this::send)
                .thenRun(() -> services.meters().deadLetters().increment());
    }

    private CompletableFuture<Void> send(DeliveryItem item) {
        // Each failure is a message: the same record may fail in another group, or again after a reset.
        CallId id = services.parts().ids().fresh(ApiOperation.CONSUME_STREAM);
        Outgoing message = new Outgoing(
                item.payload(),
                0,
                OptionalLong.empty(),
                item.groupId(),
                item.groupId().isEmpty() ? "" : Long.toHexString(id.number(0)),
                false);
        return services.queues()
                .execute(
                        services.step(),
                        queue,
                        id.only(),
                        new QueueCommand.Send(queue.id(), List.of(message), false, true))
                .thenAccept(reply -> {
                    if (!(reply instanceof QueueReply.Sent sent)
                            || sent.messages().get(0) instanceof Reply.Rejected) {
                        throw new ApiFailure(GroupSession.unavailable("The dead-letter queue refused a record."));
                    }
                });
    }
}
