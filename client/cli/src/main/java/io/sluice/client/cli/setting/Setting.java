package io.sluice.client.cli.setting;

import java.io.IOException;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * One setting of a {@code T}.
 *
 * @param key its name in resource files and descriptions
 * @param option its name on the command line
 */
public record Setting<T, V>(
        String key,
        String option,
        SettingType<V> type,
        String help,
        Function<T, V> getter,
        BiFunction<T, V, T> setter) {

    /** For a {@code T} that is changed in place. */
    public static <T, V> Setting<T, V> mutating(
            String key,
            String option,
            SettingType<V> type,
            String help,
            Function<T, V> getter,
            BiConsumer<T, V> setter) {
        return new Setting<>(key, option, type, help, getter, (subject, value) -> {
            setter.accept(subject, value);
            return subject;
        });
    }

    /** Its value, as a file has it. */
    public Object shown(T subject) {
        V value = getter.apply(subject);
        return value instanceof List<?> list && list.size() == 1 ? list.get(0) : value;
    }

    /** The change that these texts of a file ask for. */
    public UnaryOperator<T> fromFile(List<String> texts) {
        V value = type.inFile().apply(texts);
        return subject -> setter.apply(subject, value);
    }

    public UnaryOperator<T> fromOption(List<String> texts) throws IOException {
        V value = type.inOption().parse(texts);
        return subject -> setter.apply(subject, value);
    }
}
