package io.sluice.node.api.message;

/** Checks that a text has only characters that XML 1.0 allows, as AWS requires. */
public final class MessageText {
    private static final char NONCHARACTER_FIRST = '\uFFFE';

    private MessageText() {}

    /**
     * Whether every character is one of {@code #x9 #xA #xD #x20-#xD7FF #xE000-#xFFFD #x10000-#x10FFFF}. Unpaired
     * surrogates are not: JSON can escape them, but UTF-8 cannot encode them, and they would be stored as question
     * marks.
     */
    public static boolean isLegal(String text) {
        char[] chars = text.toCharArray(); // faster than a call of charAt for each
        for (int i = 0; i < chars.length; i++) {
            char c = chars[i];
            if (c >= ' ' && c < Character.MIN_SURROGATE) {
                continue;
            }
            if (c < ' ' ? c != '\t' && c != '\n' && c != '\r' : c >= NONCHARACTER_FIRST) {
                return false;
            }
            if (Character.isSurrogate(c)) {
                i++;
                if (i == chars.length || !Character.isSurrogatePair(c, chars[i])) {
                    return false;
                }
            }
        }
        return true;
    }
}
