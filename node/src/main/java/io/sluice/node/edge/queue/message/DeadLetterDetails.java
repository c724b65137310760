package io.sluice.node.edge.queue.message;

import io.sluice.api.v1.DeadLetterStory;
import io.sluice.api.v1.FailedReceive;
import io.sluice.node.model.queue.MessageOrigin;
import io.sluice.node.model.queue.ReceiveFailure;
import java.util.List;
import java.util.Optional;

/** Converts the history of dead letters into API responses. */
public final class DeadLetterDetails {
    private DeadLetterDetails() {}

    /** Why and when a message became a dead letter; empty for other messages and if it is not known. */
    public static Optional<DeadLetterStory> of(Optional<MessageOrigin> origin) {
        return origin.flatMap(one -> one.deadLetter()
                .map(deadLetter -> DeadLetterStory.newBuilder()
                        .setReason(deadLetter.reason())
                        .setTimestamp(deadLetter.millis())
                        .setSourceQueue(one.sourceName())
                        .addAllFailedReceives(of(deadLetter.failed()))
                        .build()));
    }

    public static List<FailedReceive> of(List<ReceiveFailure> failures) {
        return failures.stream()
                .map(failure -> FailedReceive.newBuilder()
                        .setReceiveNumber(failure.receive())
                        .setConsumerName(failure.consumer())
                        .setReceivedTimestamp(failure.receivedMillis())
                        .setFailedTimestamp(failure.endedMillis())
                        .setReason(failure.reason())
                        .build())
                .toList();
    }
}
