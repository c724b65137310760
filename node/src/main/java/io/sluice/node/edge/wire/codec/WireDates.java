package io.sluice.node.edge.wire.codec;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * Formats the {@code Date} header of responses, by which AWS's SDKs correct their clocks. Armeria's own formatter, like
 * the JDK's, writes days before the tenth with one digit, which RFC 9110 (5.6.7) forbids and some clients cannot parse.
 * Thread-safe.
 */
public final class WireDates {
    private static final DateTimeFormatter FORMAT = DateTimeFormatter.ofPattern(
                    "EEE, dd MMM uuuu HH:mm:ss 'GMT'", Locale.ENGLISH)
            .withZone(ZoneOffset.UTC);

    private final Clock clock;
    /** Cached, because thousands of responses share a second. */
    private volatile Told last = new Told(Long.MIN_VALUE, "");

    private record Told(long second, String text) {}

    public WireDates(Clock clock) {
        this.clock = clock;
    }

    /** The current time, in whole seconds. */
    public String now() {
        long second = Math.floorDiv(clock.millis(), 1_000L);
        Told told = last;
        if (told.second() != second) {
            told = new Told(second, FORMAT.format(Instant.ofEpochSecond(second)));
            last = told;
        }
        return told.text();
    }
}
