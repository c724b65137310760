package io.sluice.node.app.config;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Binds a YAML tree to a record, with defaults for missing keys. An unknown key, a value of the wrong type, and any
 * value that the record's constructor rejects cause a {@link ConfigException} with the full path of the key.
 */
final class RecordBinder {
    private RecordBinder() {}

    /** Takes missing values from {@code defaults}; if that is null, every key without {@link Default} is required. */
    static <T extends Section> T bind(Class<T> type, JsonNode tree, @Nullable Section defaults) {
        RangeCheck.holds(tree.isObject(), "", "must be a map of keys, was " + shown(tree));
        RecordComponent[] components = type.getRecordComponents();
        List<String> keys =
                Arrays.stream(components).map(RecordComponent::getName).toList();
        tree.fieldNames()
                .forEachRemaining(key -> RangeCheck.holds(keys.contains(key), key, KeySuggestion.complaint(keys, key)));
        Object[] values = new Object[components.length];
        for (int at = 0; at < components.length; at++) {
            values[at] = value(components[at], tree.get(keys.get(at)), defaults);
        }
        return construct(type, components, values);
    }

    /** Reads the value of a component from a record. */
    static Object read(RecordComponent component, Section from) {
        try {
            return component.getAccessor().invoke(from);
        } catch (IllegalAccessException | InvocationTargetException broken) {
            throw new IllegalStateException("cannot read " + component, broken);
        }
    }

    private static Object value(RecordComponent component, @Nullable JsonNode tree, @Nullable Section defaults) {
        String key = component.getName();
        if (tree == null) {
            Default annotated = component.getAnnotation(Default.class);
            if (annotated != null) {
                return component.getType() == List.class
                        ? List.of()
                        : ValueParser.parse(component.getType(), annotated.value());
            }
            if (defaults == null) {
                throw new ConfigException(key, "is required");
            }
            return read(component, defaults);
        }
        try {
            return bound(component, tree, defaults);
        } catch (ConfigException inner) {
            throw inner.within(key);
        } catch (IllegalArgumentException refused) {
            throw new ConfigException(key, String.valueOf(refused.getMessage()));
        }
    }

    private static Object bound(RecordComponent component, JsonNode tree, @Nullable Section defaults) {
        Class<?> type = component.getType();
        if (type == List.class) {
            return elements(component, tree);
        }
        if (Section.class.isAssignableFrom(type)) {
            Section inner = defaults == null ? null : (Section) read(component, defaults);
            return bind(type.asSubclass(Section.class), tree, inner);
        }
        return leaf(type, tree);
    }

    private static List<Object> elements(RecordComponent component, JsonNode tree) {
        RangeCheck.holds(tree.isArray(), "", "must be a list, was " + shown(tree));
        Class<?> element = (Class<?>) ((ParameterizedType) component.getGenericType()).getActualTypeArguments()[0];
        List<Object> elements = new ArrayList<>();
        for (int at = 0; at < tree.size(); at++) {
            try {
                elements.add(element(element, tree.get(at)));
            } catch (ConfigException inner) {
                throw inner.within(String.valueOf(at));
            }
        }
        return elements;
    }

    private static Object element(Class<?> type, JsonNode tree) {
        return Section.class.isAssignableFrom(type)
                ? bind(type.asSubclass(Section.class), tree, null)
                : leaf(type, tree);
    }

    private static Object leaf(Class<?> type, JsonNode tree) {
        RangeCheck.holds(tree.isValueNode() && !tree.isNull(), "", "must be one value, was " + shown(tree));
        return ValueParser.parse(type, tree.asText());
    }

    /** Without the quotes that the tree adds, so about as the user wrote it. */
    private static String shown(JsonNode tree) {
        return tree.toString().replace("\"", "");
    }

    private static <T extends Section> T construct(Class<T> type, RecordComponent[] components, Object[] values) {
        Class<?>[] types =
                Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        try {
            return type.getDeclaredConstructor(types).newInstance(values);
        } catch (InvocationTargetException refused) {
            if (refused.getCause() instanceof ConfigException complaint) {
                throw complaint;
            }
            throw new IllegalStateException("broken rules of " + type, refused.getCause());
        } catch (ReflectiveOperationException broken) {
            throw new IllegalStateException("cannot construct " + type, broken);
        }
    }
}
