package io.sluice.node.api.topic;

import java.util.regex.Pattern;

/** Phone numbers, and the keys of an account's entries about them. */
public final class PhoneNumbers {
    public static final String PROTOCOL = "sms";
    public static final String OPTED_OUT = "opted-out/";
    public static final String VERIFIED = "verified/";
    public static final String SETTINGS = "sms";
    public static final String SENDER_ID = "DefaultSenderID";

    private static final Pattern E164 = Pattern.compile("\\+?[1-9][0-9]{1,14}");

    private PhoneNumbers() {}

    public static boolean isValid(String number) {
        return E164.matcher(number).matches();
    }

    public static String normalized(String number) {
        return "+" + number.replaceAll("\\D", "");
    }

    public static String checked(String number) {
        TopicErrors.require(isValid(number), "PhoneNumber Reason: input incorrectly formatted");
        return normalized(number);
    }
}
