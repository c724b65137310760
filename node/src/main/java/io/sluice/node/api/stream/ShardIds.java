package io.sluice.node.api.stream;

import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The ids of shards. */
public final class ShardIds {
    private static final int DIGITS = 12;
    private static final Pattern ID = Pattern.compile("(?:[^-]*-)?0{0,12}([0-9]{1,10})");

    private ShardIds() {}

    public static String of(int index) {
        return "shardId-" + padded(index, DIGITS);
    }

    /** Like AWS, accepts ids without their zeros, and with any prefix or none. */
    public static OptionalInt parse(String id) {
        Matcher matcher = ID.matcher(id);
        return matcher.matches() && Long.parseLong(matcher.group(1)) <= Integer.MAX_VALUE
                ? OptionalInt.of(Integer.parseInt(matcher.group(1)))
                : OptionalInt.empty();
    }

    static String padded(long number, int digits) {
        String text = Long.toString(number);
        return "0".repeat(digits - text.length()) + text;
    }
}
