package io.sluice.node.edge.stream.group;

import io.sluice.api.v1.GroupJoin;
import io.sluice.api.v1.ShardCheckpoint;
import io.sluice.node.api.access.Caller;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.SequenceNumber;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.edge.stream.read.ReadOperations;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The first request of ConsumeStream, checked, and what is done under the caller's permissions. */
record JoinRequest(GroupServices services, Supplier<CompletableFuture<Caller>> caller, GroupJoin given) {
    private static final int TIMEOUT_SECONDS_MAX = 300;
    private static final int RECORDS_DEFAULT = 1_000;

    JoinRequest {
        GroupServices.checked("groupName", given.getGroupName());
        GroupServices.checked("memberName", given.getMemberName());
        range(
                "timeoutSeconds",
                given.getTimeoutSeconds(),
                GroupSession.TIMEOUT_MILLIS_MIN / 1_000,
                TIMEOUT_SECONDS_MAX);
        range("maxRecords", given.getMaxRecords(), 1, ReadOperations.RECORDS_MAX);
    }

    private static void range(String field, int value, int min, int max) {
        if (value != 0 && (value < min || value > max)) {
            throw StreamErrors.violation(field, "have value between " + min + " and " + max);
        }
    }

    int timeoutMillis() {
        return Math.max(GroupSession.TIMEOUT_MILLIS_MIN, given.getTimeoutSeconds() * 1_000);
    }

    int recordsMax() {
        return given.getMaxRecords() == 0 ? RECORDS_DEFAULT : given.getMaxRecords();
    }

    /** Repeated while the call lasts, because keys and policies change. */
    CompletableFuture<LocatedResource> authorize() {
        return caller.get().thenCompose(known -> services.stream(services.step(known), given.getStreamName()));
    }

    /** Creates the group if it is missing. */
    CompletableFuture<Reply> join(LocatedResource stream, ConsumerCommand.Join join) {
        CompletableFuture<?> checked =
                given.getDeadLetterQueue().isEmpty() ? CompletableFuture.allOf() : deadLetterQueue();
        return checked.thenCompose(allowed -> services.execute(join))
                .thenCompose(reply -> StreamErrors.isRejected(reply, RejectionCode.CONSUMER_GROUP_MISSING)
                        ? create(stream).thenCompose(created -> services.execute(join))
                        : CompletableFuture.completedFuture(reply))
                .thenApply(reply -> StreamErrors.expect(Reply.class, reply, stream.name()));
    }

    private CompletableFuture<Reply> create(LocatedResource stream) {
        return services.beginning(services.step(), stream, given.getStartingPosition())
                .thenCompose(positions ->
                        services.execute(new ConsumerCommand.Create(stream.id(), given.getGroupName(), positions)))
                .thenApply(reply -> StreamErrors.isRejected(reply, RejectionCode.CONSUMER_GROUP_EXISTS)
                        ? reply
                        : StreamErrors.expect(Reply.class, reply, stream.name()));
    }

    /** Sends the record of a checkpoint to the dead-letter queue, if it has failed and not expired. */
    CompletableFuture<?> deadLetter(LocatedResource stream, ShardCheckpoint checkpoint) {
        if (checkpoint.getFailure().isEmpty()) {
            return CompletableFuture.allOf();
        }
        StreamErrors.require(!given.getDeadLetterQueue().isEmpty(), "A failure needs a dead-letter queue.");
        SequenceNumber failed =
                SequenceNumber.parse(checkpoint.getSequenceNumber()).orElseThrow();
        return deadLetterQueue()
                .thenCompose(
                        queue -> new DeadLetterSender(services, stream, queue).send(failed, checkpoint.getFailure()));
    }

    private CompletableFuture<LocatedResource> deadLetterQueue() {
        return caller.get().thenCompose(known -> services.queue(services.step(known), given.getDeadLetterQueue()));
    }
}
