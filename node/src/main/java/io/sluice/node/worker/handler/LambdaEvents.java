package io.sluice.node.worker.handler;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import io.sluice.api.v1.Message;
import io.sluice.api.v1.MessageAttributeValue;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Writes the list of {@code Records} that all of Lambda's events have. */
final class LambdaEvents {
    /** Lambda's limit for a request. */
    static final int BYTES_MAX = 6 << 20;

    private static final byte[] BEGIN = "{\"Records\":[".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] END = "]}".getBytes(StandardCharsets.US_ASCII);

    private LambdaEvents() {}

    /** An event with as many items as fit. */
    static <T> RequestFormat.Request of(List<T> items, Function<T, ObjectNode> record) throws RequestFormat.UnfitItem {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.writeBytes(BEGIN);
        int count = 0;
        for (; count < items.size(); count++) {
            byte[] json = record.apply(items.get(count)).toString().getBytes(StandardCharsets.UTF_8);
            if (body.size() + 1 + json.length + END.length > BYTES_MAX) {
                break;
            }
            if (count > 0) {
                body.write(',');
            }
            body.writeBytes(json);
        }
        if (count == 0) {
            throw new RequestFormat.UnfitItem("it does not fit into an event of 6 MiB");
        }
        body.writeBytes(END);
        return new RequestFormat.Request(Map.of("content-type", "application/json"), body.toByteArray(), count);
    }

    /** Adds the attributes of a queue's message to a record, as the event of SQS has them. */
    static ObjectNode withAttributes(ObjectNode record, Message message) {
        ObjectNode attributes = record.putObject("messageAttributes");
        message.getMessageAttributesMap().forEach((name, value) -> {
            ObjectNode json = attributes.putObject(name);
            write(value, json);
            json.putArray("stringListValues");
            json.putArray("binaryListValues");
        });
        return record;
    }

    static void write(MessageAttributeValue value, ObjectNode json) {
        if (value.hasBinaryValue()) {
            json.put("binaryValue", base64(value.getBinaryValue()));
        } else {
            json.put("stringValue", value.getStringValue());
        }
        json.put("dataType", value.getDataType());
    }

    static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    static String base64(ByteString bytes) {
        return Base64.getEncoder().encodeToString(bytes.toByteArray());
    }
}
