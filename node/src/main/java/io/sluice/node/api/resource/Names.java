package io.sluice.node.api.resource;

/** The rules for names and ids that SQS and SNS share. */
public final class Names {

    public static final String FIFO_SUFFIX = ".fifo";

    private static final int ID_CHARS_MAX = 128;

    private Names() {}

    /** Whether the name is that of a FIFO queue; the suffix alone decides. */
    public static boolean isFifo(String name) {
        return name.endsWith(FIFO_SUFFIX);
    }

    /** Whether the text has 1 to {@code charsMax} letters, digits, hyphens and underscores. */
    public static boolean isName(String text, int charsMax) {
        int length = text.length();
        if (length == 0 || length > charsMax) {
            return false;
        }
        for (int i = 0; i < length; i++) {
            char c = text.charAt(i);
            boolean legal =
                    (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' || c == '_';
            if (!legal) {
                return false;
            }
        }
        return true;
    }

    /** Whether a group id or deduplication id has at most 128 printable ASCII characters, and no space. */
    public static boolean isId(String id) {
        boolean legal = id.length() <= ID_CHARS_MAX;
        for (int i = 0; legal && i < id.length(); i++) {
            legal = id.charAt(i) > ' ' && id.charAt(i) <= '~';
        }
        return legal;
    }
}
