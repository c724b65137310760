package io.sluice.node.leader.topic;

import io.sluice.node.model.DeliveryItem;
import io.sluice.node.model.ResourceName;
import java.util.List;
import java.util.Optional;

/**
 * The messages that one route brings to one place.
 *
 * @param resource a queue or a stream; empty for the backlog of an outside endpoint
 */
record Transfer(
        Fanout.Route route, Optional<ResourceName> resource, boolean deadLetters, List<Fanout.Message> messages) {
    /**
     * A transfer whose messages become dead letters.
     *
     * @param hold makes the subscriber wait if no dead-letter queue takes them; empty if they are refused for good
     */
    record Refusal(Transfer transfer, String reason, Optional<Runnable> hold) {}

    /** Without the messages before a number. */
    Transfer from(long number) {
        return new Transfer(
                route,
                resource,
                deadLetters,
                messages.stream().filter(message -> message.number() >= number).toList());
    }

    List<DeliveryItem> items() {
        return messages.stream().map(message -> message.item(route)).toList();
    }
}
