package io.sluice.client.cli.support;

import java.time.Duration;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a number of seconds with an optional unit, such as {@code 90}, {@code 90s} or {@code 2m}. */
public final class Seconds implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
        try {
            Duration span = text.matches("-?[0-9]+") ? Duration.ofSeconds(Long.parseLong(text)) : Spans.parse(text);
            return Math.toIntExact(span.toSeconds());
        } catch (IllegalArgumentException | ArithmeticException none) {
            throw new TypeConversionException("'" + text + "' is not a duration such as 90 (seconds), 90s or 2m");
        }
    }
}
