package io.sluice.node.api.topic;

/** A text for one phone number in E.164 form. */
public record Sms(String id, String to, String from, String text) {
    /** What may be given as the sender. */
    public static final String SENDER = "\\+?[0-9]{1,15}|[A-Za-z0-9-]{1,11}";

    public static final int CHARS_MAX = 1600;

    public static final String ORIGINATION_NUMBER = "AWS.MM.SMS.OriginationNumber";
    public static final String UNKNOWN_ORIGIN = ORIGINATION_NUMBER + " is not one of topics.smsOriginationNumbers";

    /** Whether a tenant may send under this name. It needs a letter, because numbers belong to the operator. */
    public static boolean isSenderId(String text) {
        return text.matches(SENDER) && text.matches(".*[A-Za-z].*");
    }
}
