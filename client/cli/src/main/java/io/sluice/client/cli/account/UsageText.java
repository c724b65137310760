package io.sluice.client.cli.account;

import io.sluice.client.cli.support.Sizes;

/** The cells and notes that the tables of accounts and of resources share. */
final class UsageText {
    private UsageText() {}

    /** Marks a size that leaves messages out; {@link #withoutSize} explains the mark. */
    static String size(long bytes, long messagesWithoutSize) {
        return Sizes.rounded(bytes) + (messagesWithoutSize > 0 ? "+" : "");
    }

    /** A note on a line of its own; empty for 0. */
    static String withoutSize(long messages) {
        return messages == 0
                ? ""
                : "\n+ leaves out " + messages + (messages == 1 ? " message" : " messages")
                        + " from before the upgrade that began to count sizes";
    }

    /** Follows a limit; empty if that is 0. Rounds down, so that 100 % means that the limit is reached. */
    static String share(long used, long limit) {
        return limit == 0 ? "" : " (" + (long) (100.0 * used / limit) + " %)";
    }
}
