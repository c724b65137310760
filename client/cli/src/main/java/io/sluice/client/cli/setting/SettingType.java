package io.sluice.client.cli.setting;

import io.sluice.client.cli.support.BodyText;
import io.sluice.client.cli.support.Seconds;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import picocli.CommandLine.TypeConversionException;

/**
 * How the value of a setting is written. Its parsers throw {@link IllegalArgumentException}.
 *
 * @param label stands for the value in help texts; empty for a flag
 * @param repeatable whether its parsers take more than one text
 */
public record SettingType<V>(
        String label, boolean repeatable, Parser<List<String>, V> inOption, Function<List<String>, V> inFile) {
    public static final SettingType<Boolean> FLAG = of("", SettingType::flag, SettingType::flag);

    /** May read a file. */
    public interface Parser<A, V> {
        V parse(A written) throws IOException;
    }

    public static <V> SettingType<V> of(String label, Parser<String, V> inOption, Function<String, V> inFile) {
        return new SettingType<>(
                label, false, texts -> inOption.parse(texts.get(0)), texts -> inFile.apply(texts.get(0)));
    }

    public static SettingType<String> text(String label) {
        return of(label, text -> text, text -> text);
    }

    /** An option may name a file, as {@code @FILE}. */
    public static SettingType<String> textOrFile(String label) {
        return of(label, text -> BodyText.setting(text).strip(), text -> text);
    }

    /** Each option may name a file, as {@code @FILE}. */
    public static SettingType<List<String>> textsOrFiles(String label) {
        return new SettingType<>(label, true, SettingType::readFiles, List::copyOf);
    }

    private static List<String> readFiles(List<String> written) throws IOException {
        List<String> texts = new ArrayList<>();
        for (String text : written) {
            texts.add(BodyText.setting(text));
        }
        return texts;
    }

    public static SettingType<List<String>> texts(String label) {
        return new SettingType<>(label, true, List::copyOf, List::copyOf);
    }

    /** The range is for files, which are checked before any change. The cluster checks an option. */
    public static SettingType<Integer> number(int min, int max) {
        return of("N", SettingType::number, text -> number(text, min, max));
    }

    /** An option may have a unit. */
    public static SettingType<Integer> seconds(String label, int min, int max) {
        return of(label, SettingType::seconds, text -> number(text, min, max));
    }

    public static int number(String text, int min, int max) {
        int number = text.matches("\\d{1,9}") ? Integer.parseInt(text) : -1;
        require(number >= min && number <= max, "must be a whole number from " + min + " to " + max);
        return number;
    }

    private static int number(String text) {
        require(text.matches("[-+]?\\d{1,9}"), "must be a number");
        return Integer.parseInt(text);
    }

    private static int seconds(String text) {
        try {
            return new Seconds().convert(text);
        } catch (TypeConversionException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static boolean flag(String text) {
        require(text.matches("(?i)true|false"), "must be true or false");
        return Boolean.parseBoolean(text);
    }

    private static void require(boolean condition, String cause) {
        if (!condition) {
            throw new IllegalArgumentException(cause);
        }
    }
}
