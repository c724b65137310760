package io.sluice.node.model.queue;

import java.util.Optional;

/**
 * A message group in a listing.
 *
 * @param visible visible messages, including those behind a message in flight or in a parked group
 * @param head first remaining message; absent if all are delayed, and on standard queues
 * @param headReceives receive count of the head
 * @param sinceMillis log time at which the group was parked or its head last received; 0 if neither
 * @param untilMillis log time at which the lease of the head ends; 0 if it is not leased
 */
public record GroupEntry(
        String name,
        GroupState state,
        long visible,
        long inFlight,
        long delayed,
        Optional<MessageOrigin> head,
        long headReceives,
        long sinceMillis,
        long untilMillis) {}
