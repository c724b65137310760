package io.sluice.cluster.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What a handler must have seen of keys that each have the numbers from 1: all of them, and none before its turn. */
public final class HandledOrder {
    private final Map<String, Integer> highest = new TreeMap<>();
    private final List<String> early = new ArrayList<>();

    /** Call it when an item has been processed with success. Repeats are allowed. */
    public synchronized void note(String key, int number) {
        int before = highest.getOrDefault(key, 0);
        if (number > before + 1) {
            early.add(key + " got " + number + " after " + before);
        }
        highest.put(key, Math.max(before, number));
    }

    /** Empty if all keys have reached the last number in order. */
    public synchronized List<String> faults(List<String> keys, int last) {
        return Stream.concat(
                        early.stream(),
                        keys.stream()
                                .filter(key -> highest.getOrDefault(key, 0) != last)
                                .map(key -> key + " ends at " + highest.get(key) + " instead of " + last))
                .toList();
    }
}
