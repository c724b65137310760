package io.sluice.node.edge.topic.settings;

import java.util.regex.Pattern;

/** The email addresses that Sluice can send to and from. */
public final class MailAddresses {
    private static final Pattern ADDRESS = Pattern.compile(
            "(?=.{3,254}$)[\\w#$&'*+/=?^`{|}~-]+(\\.[\\w#$&'*+/=?^`{|}~-]+)*@[A-Za-z0-9-]+(\\.[A-Za-z0-9-]+)*");

    private MailAddresses() {}

    public static boolean isValid(String text) {
        return ADDRESS.matcher(text).matches();
    }
}
