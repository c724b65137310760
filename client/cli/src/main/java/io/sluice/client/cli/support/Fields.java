package io.sluice.client.cli.support;

import java.util.LinkedHashMap;
import java.util.Map;

/** Creates maps for JSON output that keep the order of their fields. */
public final class Fields {
    private Fields() {}

    public static Map<String, Object> of(String name, Object value, String second, Object secondValue) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put(name, value);
        fields.put(second, secondValue);
        return fields;
    }

    public static Map<String, Object> of(
            String name, Object value, String second, Object secondValue, String third, Object thirdValue) {
        Map<String, Object> fields = of(name, value, second, secondValue);
        fields.put(third, thirdValue);
        return fields;
    }
}
