package io.sluice.client;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The message groups of a sender that take no further message, because it would overtake a failed one. Thread-safe. */
final class FailedGroups {
    /** With more, all message groups count as failed. */
    private static final int GROUPS_MAX = 100_000;

    private final Map<String, String> causes = new HashMap<>();
    private @Nullable String causeOfAll;

    synchronized void add(String group, RuntimeException cause) {
        if (causes.size() >= GROUPS_MAX) {
            causeOfAll = String.valueOf(cause.getMessage());
        } else if (!group.isEmpty()) {
            causes.putIfAbsent(group, String.valueOf(cause.getMessage()));
        }
    }

    synchronized Optional<RuntimeException> refusal(String group) {
        return Optional.ofNullable(causes.getOrDefault(group, causeOfAll))
                .map(cause -> new SluiceException.Rejected(
                        "EarlierMessageFailed",
                        "message group " + group + " takes no message until it is resumed; it failed with: " + cause));
    }

    synchronized void resume(String group) {
        causes.remove(group);
    }

    synchronized void resumeAll() {
        causes.clear();
        causeOfAll = null;
    }
}
