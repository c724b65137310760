package io.sluice.client.consumer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Preserves the order of message groups across several handler threads. Only one message of a group is handled at a
 * time, and when it fails, the later ones return to the queue unhandled and are delivered again after it. Applies to
 * messages of FIFO queues that have the group and sequence number among their system attributes, because these or
 * {@code All} were requested. Not thread-safe.
 */
final class GroupBacklogs {
    private static final String GROUP = "MessageGroupId";
    private static final String SEQUENCE = "SequenceNumber";

    private final Map<String, Deque<LeasedMessage>> lines = new HashMap<>();

    /** By message group, the messages whose return to the queue is not confirmed yet. */
    private final Map<String, Set<LeasedMessage>> returning = new HashMap<>();

    /** The messages in all lines but their first. */
    private int blocked;

    int blocked() {
        return blocked;
    }

    void returning(LeasedMessage item) {
        @Nullable String group = group(item);
        if (group != null) {
            returning.computeIfAbsent(group, unused -> new HashSet<>()).add(item);
        }
    }

    void settled(LeasedMessage item) {
        @Nullable String group = group(item);
        if (group != null) {
            returning.computeIfPresent(group, (same, items) -> items.remove(item) && items.isEmpty() ? null : items);
        }
    }

    /** Whether a message may have been in transit while an earlier one of its message group was returned. */
    boolean mayOvertake(LeasedMessage item) {
        @Nullable String group = group(item);
        return group != null && returning.containsKey(group);
    }

    /** Adds a message; returns true when it is the first of its group and can be handled now. */
    boolean enter(LeasedMessage item) {
        @Nullable String group = group(item);
        if (group == null) {
            return true;
        }
        Deque<LeasedMessage> line = lines.computeIfAbsent(group, unused -> new ArrayDeque<>());
        line.add(item);
        blocked += line.size() == 1 ? 0 : 1;
        return line.size() == 1;
    }

    /** Removes a handled message; returns the next one of its group, which can be handled now, or null. */
    @Nullable
    LeasedMessage succeeded(LeasedMessage item) {
        @Nullable String group = group(item);
        if (group == null) {
            return null;
        }
        @Nullable Deque<LeasedMessage> line = lines.get(group);
        if (line == null) {
            return null;
        }
        if (line.remove(item) && !line.isEmpty()) {
            blocked--;
        }
        if (line.isEmpty()) {
            lines.remove(group);
        }
        return line.peek();
    }

    /** Removes a failed message; returns the later ones of its group, which must not be handled before it. */
    List<LeasedMessage> failed(LeasedMessage item) {
        @Nullable String group = group(item);
        if (group == null) {
            return List.of();
        }
        @Nullable Deque<LeasedMessage> line = lines.get(group);
        if (line == null) {
            return List.of();
        }
        if (line.getFirst().sending()) {
            return withdraw(item); // the first cannot be given back, and later ones must still wait for its outputs
        }
        lines.remove(group);
        blocked -= line.size() - 1;
        line.remove(item);
        return new ArrayList<>(line);
    }

    /** Removes a message that no handler saw; returns the later ones of its group. The earlier ones stay. */
    List<LeasedMessage> withdraw(LeasedMessage item) {
        @Nullable Deque<LeasedMessage> line = lines.get(group(item));
        if (line == null || !line.contains(item)) {
            return List.of();
        }
        if (line.getFirst() == item) {
            return failed(item);
        }
        Deque<LeasedMessage> later = new ArrayDeque<>();
        for (LeasedMessage last = line.removeLast(); last != item; last = line.removeLast()) {
            later.addFirst(last);
        }
        blocked -= later.size() + 1;
        return List.copyOf(later);
    }

    private static @Nullable String group(LeasedMessage item) {
        Map<String, String> attributes = item.message().systemAttributes();
        return attributes.containsKey(SEQUENCE) ? attributes.get(GROUP) : null;
    }
}
