package io.sluice.node.worker.handler;

import io.sluice.api.v1.Message;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The headers with which the daemon of Elastic Beanstalk's workers posts a message. */
final class SqsdHeaders {
    /** Common servers refuse a request whose headers exceed 8 KiB. */
    private static final int ATTRIBUTE_CHARS_MAX = 6 << 10;

    private static final String PREFIX = "x-aws-sqsd-";
    private static final Pattern NAME = Pattern.compile("[\\w.-]+");
    private static final Pattern VALUE = Pattern.compile("[!-~]([ -~]*[!-~])?");

    private SqsdHeaders() {}

    /** Leaves out the attributes that are binary, too long, or no valid header. */
    static Map<String, String> of(Message message, String queue, String contentType) {
        long firstMillis = Long.parseLong(message.getAttributesOrThrow("ApproximateFirstReceiveTimestamp"));
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("content-type", contentType);
        headers.put("user-agent", "aws-sqsd/1.1");
        headers.put(PREFIX + "msgid", message.getMessageId());
        headers.put(PREFIX + "queue", queue);
        headers.put(
                PREFIX + "first-received-at",
                Instant.ofEpochSecond(firstMillis / 1000).toString());
        headers.put(PREFIX + "receive-count", message.getAttributesOrThrow("ApproximateReceiveCount"));
        headers.put(PREFIX + "sender-id", message.getAttributesOrThrow("SenderId"));
        int charsLeft = ATTRIBUTE_CHARS_MAX;
        for (var attribute : new TreeMap<>(message.getMessageAttributesMap()).entrySet()) {
            String name = PREFIX + "attr-" + attribute.getKey();
            String value = attribute.getValue().getStringValue();
            int chars = name.length() + value.length();
            if (chars <= charsLeft
                    && NAME.matcher(name).matches()
                    && VALUE.matcher(value).matches()) {
                headers.put(name, value);
                charsLeft -= chars;
            }
        }
        return headers;
    }
}
