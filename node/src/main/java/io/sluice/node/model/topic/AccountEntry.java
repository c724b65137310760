package io.sluice.node.model.topic;

import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * One of an account's platform applications, device endpoints, phone numbers or SMS settings.
 *
 * @param key printable ASCII
 * @param attributes none if the entry is absent
 */
public record AccountEntry(String key, SortedMap<String, String> attributes) {
    public AccountEntry {
        attributes = new TreeMap<>(attributes);
    }

    public static AccountEntry absent(String key) {
        return new AccountEntry(key, new TreeMap<>());
    }

    public boolean exists() {
        return !attributes.isEmpty();
    }

    public String attribute(String name) {
        return attributes.getOrDefault(name, "");
    }

    public AccountEntry with(Map<String, String> changes) {
        SortedMap<String, String> changed = new TreeMap<>(attributes);
        changed.putAll(changes);
        return new AccountEntry(key, changed);
    }
}
