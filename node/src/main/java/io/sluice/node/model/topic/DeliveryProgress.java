package io.sluice.node.model.topic;

import java.util.List;

/**
 * How far a topic has delivered while some subscribers are behind and keep its journal from being trimmed. It lets a
 * new leader go on for the others. It stays true when deliveries go on, so an old one only causes repeats.
 *
 * @param next all other subscriptions have the messages below this number
 * @param behind the ids of the subscriptions that may lack any message of the journal
 */
public record DeliveryProgress(long next, List<Long> behind) {
    /** With more subscriptions behind, no progress is recorded. */
    public static final int BEHIND_MAX = 1_000;

    public DeliveryProgress {
        behind = List.copyOf(behind);
    }
}
