package io.sluice.node.edge.streamqueue;

import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.command.Command;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.call.CallId;
import io.sluice.node.edge.queue.message.Receipts;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.edge.stream.group.GroupServices;
import io.sluice.node.model.RequestId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.stream.OwnedPipe;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** An authorized call on one of the two backing queues. */
record QueueCall(
        GroupServices services,
        QueueRouting routing,
        Receipts receipts,
        ApiCall call,
        OwnedPipe owned,
        BackingQueue backing,
        LocatedResource queue) {
    CallId id(String requestId, ApiOperation operation) {
        return services.routing().id(call, requestId, operation, queue.name());
    }

    <R extends Reply> CompletableFuture<R> execute(RequestId id, QueueCommand command, Class<R> type) {
        return routing.execute(call, queue, id, command).thenApply(reply -> expect(type, reply));
    }

    /** For a call on the dead letters that also changes the other queue. */
    CompletableFuture<Reply> executeOnRecords(RequestId id, Function<ResourceId, Command> command) {
        return BackingQueue.RECORDS
                .locate(routing, call, owned.id())
                .thenCompose(records -> routing.execute(call, records, id, command.apply(records.id())))
                .thenApply(reply -> expect(Reply.class, reply));
    }

    <R extends Reply> R expect(Class<R> type, Reply reply) {
        return StreamErrors.expect(type, reply, owned.id());
    }
}
