package io.sluice.node.worker.handler;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.api.v1.Message;
import io.sluice.api.v1.MessageAttributeValue;
import java.time.Instant;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The headers with which the daemon of Elastic Beanstalk's workers posts a message. */
final class SqsdHeaders {
    /** Common servers refuse a request whose headers exceed 8 KiB. */
    private static final int ATTRIBUTE_CHARS_MAX = 6 << 10;

    private static final String PREFIX = "x-aws-sqsd-";

    /** A JSON object with the attributes that no header of their own carries exactly. */
    private static final String FURTHER_ATTRIBUTES = "x-sluice-attributes";

    private static final Pattern NAME = Pattern.compile("[\\w.-]+");
    private static final Pattern VALUE = Pattern.compile("[!-~]([ -~]*[!-~])?");

    private SqsdHeaders() {}

    /** Throws if the attributes are too large: the handler must not take a part of a message for the whole. */
    static Map<String, String> of(Message message, String queue, String contentType) throws RequestFormat.UnfitItem {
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
        headers.putAll(ofAttributes(new TreeMap<>(message.getMessageAttributesMap())));
        return headers;
    }

    private static Map<String, String> ofAttributes(Map<String, MessageAttributeValue> attributes)
            throws RequestFormat.UnfitItem {
        Map<String, String> headers = new LinkedHashMap<>();
        List<String> folded =
                attributes.keySet().stream().map(SqsdHeaders::fold).toList();
        ObjectNode further = LambdaEvents.object();
        attributes.forEach((name, value) -> {
            boolean fits = NAME.matcher(name).matches()
                    && VALUE.matcher(value.getStringValue()).matches();
            if (fits) {
                headers.put(PREFIX + "attr-" + name, value.getStringValue());
            }
            if (!fits || Collections.frequency(folded, fold(name)) > 1) {
                LambdaEvents.write(value, further.putObject(name));
            }
        });
        if (!further.isEmpty()) {
            headers.put(FURTHER_ATTRIBUTES, inAscii(further.toString()));
        }
        if (headers.entrySet().stream()
                        .mapToInt(one -> one.getKey().length() + one.getValue().length())
                        .sum()
                > ATTRIBUTE_CHARS_MAX) {
            throw new RequestFormat.UnfitItem("its attributes do not fit into 6 KiB of headers; use the format lambda");
        }
        return headers;
    }

    /** Headers have no case, and CGI and its heirs turn their punctuation into underscores. */
    private static String fold(String name) {
        return name.toLowerCase(Locale.ROOT).replace('-', '_').replace('.', '_');
    }

    /** Outside its strings, JSON has no other characters. */
    private static String inAscii(String json) {
        StringBuilder ascii = new StringBuilder();
        for (int i = 0; i < json.length(); i++) {
            char one = json.charAt(i);
            if (one > '~') {
                ascii.append("\\u").append(HexFormat.of().toHexDigits(one));
            } else {
                ascii.append(one);
            }
        }
        return ascii.toString();
    }
}
