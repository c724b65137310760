package io.sluice.node.edge.streamqueue;

import io.sluice.api.v1.StreamQueueAttributes;
import io.sluice.api.v1.StreamQueueDeadLetters;
import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueReply;
import io.sluice.node.model.QueueAttribute;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * After how many receives a record becomes a dead letter; 0 for never. It is stored only as the redrive policy of the
 * backing queue, whose rules apply it.
 */
record DeadLetterLimit(int receives) {
    static final DeadLetterLimit NEVER = new DeadLetterLimit(0);
    static final DeadLetterLimit DEFAULT = new DeadLetterLimit(6);
    private static final String BUILT_IN = "BUILT_IN";
    private static final String COUNT = "maxReceiveCount";

    static Optional<DeadLetterLimit> givenIn(StreamQueueAttributes attributes) {
        StreamQueueDeadLetters given = attributes.getDeadLetterConfiguration();
        if (!given.getTargetType().equals(BUILT_IN)) {
            return Optional.of(NEVER).filter(any -> attributes.hasDeadLetterConfiguration());
        }
        if (!given.hasMaxReceiveCount()) {
            throw StreamErrors.violation(COUNT, "not be null if targetType is " + BUILT_IN);
        }
        return Optional.of(new DeadLetterLimit(given.getMaxReceiveCount()));
    }

    static StreamQueueDeadLetters shown(QueueReply.QueueDescribed queue) {
        int stored = JsonObjects.parseValue(QueueAttribute.REDRIVE_POLICY.in(queue.attributes()))
                .path(COUNT)
                .asInt();
        StreamQueueDeadLetters.Builder shown = StreamQueueDeadLetters.newBuilder();
        return (stored == 0
                        ? shown.setTargetType("NONE")
                        : shown.setTargetType(BUILT_IN).setMaxReceiveCount(stored))
                .build();
    }

    QueueCommand.Configure command(LocatedResource queue, LocatedResource deadLetters) {
        Optional<QueueCommand.Redrive> redrive = Optional.of(new QueueCommand.Redrive(
                        deadLetters.id(),
                        deadLetters.tablet(),
                        receives,
                        deadLetters.name().name()))
                .filter(any -> receives > 0);
        String policy = receives > 0 ? "{\"" + COUNT + "\":" + receives + "}" : "";
        return new QueueCommand.Configure(
                queue.id(),
                new TreeMap<>(Map.of(
                        QueueAttribute.REDRIVE_POLICY.awsName(), policy, QueueAttribute.SWEEPS_DEAD_LETTERS, "true")),
                redrive);
    }
}
