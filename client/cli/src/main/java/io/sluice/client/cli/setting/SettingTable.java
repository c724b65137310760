package io.sluice.client.cli.setting;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The settings of a {@code T}, in the order in which they are applied and shown. */
public record SettingTable<T>(List<Setting<T, ?>> rows) {
    public List<String> keys() {
        return rows.stream().map(Setting::key).toList();
    }

    public SettingTable<T> without(String key) {
        return new SettingTable<>(
                rows.stream().filter(row -> !row.key().equals(key)).toList());
    }

    public Setting<T, ?> byKey(String key) {
        return rows.stream()
                .filter(row -> row.key().equals(key))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no setting " + key));
    }

    public Map<String, Object> values(T subject) {
        Map<String, Object> values = new LinkedHashMap<>();
        rows.forEach(row -> values.put(row.key(), row.shown(subject)));
        return values;
    }

    /** The values of {@code subject} that {@code other} does not have. */
    public Map<String, Object> differences(T subject, T other) {
        Map<String, Object> values = values(subject);
        values(other).forEach(values::remove);
        return values;
    }
}
