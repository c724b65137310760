package io.sluice.node.model.queue.browse;

import java.util.regex.Pattern;

/** Hides what differs between the reasons of one cause: numbers, ids and email addresses. */
public final class ReasonMask {
    private static final String MASK = "#";

    /** A word with its hyphens and underscores, or an email address. */
    private static final Pattern WORD = Pattern.compile("[\\w.+-]++@[\\w.-]++|[\\w-]++");

    private static final Pattern VARIES = Pattern.compile("[0-9@]");

    /** Such as S3Exception and Base64Error. */
    private static final Pattern NAME_WITH_NUMBER = Pattern.compile("[A-Za-z]+[0-9]{1,3}(?:[A-Z][a-z]{2,})+");

    /** Such as a decimal number, a time or an IP address. */
    private static final Pattern JOINED_MASKS = Pattern.compile("#(?:[.,:]#)+");

    private ReasonMask() {}

    public static String of(String reason) {
        String masked = WORD.matcher(reason).replaceAll(word -> varies(word.group()) ? MASK : "$0");
        return JOINED_MASKS.matcher(masked).replaceAll(MASK);
    }

    private static boolean varies(String word) {
        return VARIES.matcher(word).find() && !NAME_WITH_NUMBER.matcher(word).matches();
    }
}
