package io.sluice.node.edge.topic;

import java.util.regex.Pattern;

/** Phone numbers, and the keys of an account's entries about them. */
final class PhoneNumbers {
    static final String PROTOCOL = "sms";
    static final String OPTED_OUT = "opted-out/";
    static final String VERIFIED = "verified/";
    static final String SETTINGS = "sms";
    static final String SENDER_ID = "DefaultSenderID";

    private static final Pattern E164 = Pattern.compile("\\+?[1-9][0-9]{1,14}");

    private PhoneNumbers() {}

    static boolean isValid(String number) {
        return E164.matcher(number).matches();
    }

    static String normalized(String number) {
        return "+" + number.replaceAll("\\D", "");
    }

    static String checked(String number) {
        TopicErrors.require(isValid(number), "PhoneNumber Reason: input incorrectly formatted");
        return normalized(number);
    }
}
