package io.sluice.node.worker.link;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import io.sluice.api.v1.Message;
import io.sluice.api.v1.MessageAttributeValue;
import io.sluice.api.v1.SendMessageBatchRequestEntry;
import io.sluice.api.v1.SendMessageBatchResponse;
import io.sluice.node.api.message.ReservedAttributes;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Converts messages to and from SQS's JSON protocol. */
final class SqsJson {
    static final int BATCH_MAX = 10;

    private SqsJson() {}

    static List<Message> messages(JsonNode response) {
        List<Message> messages = new ArrayList<>();
        for (JsonNode given : response.path("Messages")) {
            Message.Builder message = Message.newBuilder()
                    .setMessageId(required(given, "MessageId"))
                    .setReceiptHandle(required(given, "ReceiptHandle"))
                    .setBody(required(given, "Body"));
            given.path("Attributes")
                    .properties()
                    .forEach(one ->
                            message.putAttributes(one.getKey(), one.getValue().asText()));
            given.path("MessageAttributes")
                    .properties()
                    .forEach(one -> message.putMessageAttributes(one.getKey(), value(one.getValue())));
            messages.add(message.build());
        }
        return messages;
    }

    private static String required(JsonNode message, String field) {
        if (!message.path(field).isTextual() || message.path(field).asText().isEmpty()) {
            throw new LinkFailure("", "a received message has no " + field);
        }
        return message.path(field).asText();
    }

    private static MessageAttributeValue value(JsonNode given) {
        MessageAttributeValue.Builder value = MessageAttributeValue.newBuilder()
                .setDataType(given.path("DataType").asText());
        return (given.hasNonNull("BinaryValue")
                        ? value.setBinaryValue(ByteString.copyFrom(Base64.getDecoder()
                                .decode(given.path("BinaryValue").asText())))
                        : value.setStringValue(given.path("StringValue").asText()))
                .build();
    }

    /** @param withKey whether the server is a Sluice, which takes the idempotency key and the terms of a copy */
    static void write(SendMessageBatchRequestEntry given, boolean withKey, ObjectNode json) {
        SendMessageBatchRequestEntry entry = withKey ? given : MessageCopies.withoutTerms(given);
        json.put("Id", entry.getId()).put("MessageBody", entry.getMessageBody());
        if (entry.hasDelaySeconds()) {
            json.put("DelaySeconds", entry.getDelaySeconds());
        }
        if (!entry.getMessageGroupId().isEmpty()) {
            json.put("MessageGroupId", entry.getMessageGroupId());
        }
        if (!entry.getMessageDeduplicationId().isEmpty()) {
            json.put("MessageDeduplicationId", entry.getMessageDeduplicationId());
        }
        Map<String, MessageAttributeValue> attributes = new TreeMap<>(entry.getMessageAttributesMap());
        if (withKey) {
            attributes.put(ReservedAttributes.IDEMPOTENCY_KEY, MessageCopies.text(entry.getIdempotencyKey()));
        }
        attributes.forEach((name, value) ->
                write(value, json.withObjectProperty("MessageAttributes").putObject(name)));
        entry.getMessageSystemAttributesMap()
                .forEach((name, value) -> write(
                        value,
                        json.withObjectProperty("MessageSystemAttributes").putObject(name)));
    }

    private static void write(MessageAttributeValue value, ObjectNode json) {
        json.put("DataType", value.getDataType());
        if (value.hasBinaryValue()) {
            json.put("BinaryValue", value.getBinaryValue().toByteArray());
        } else {
            json.put("StringValue", value.getStringValue());
        }
    }

    static SendMessageBatchResponse sent(JsonNode response) {
        SendMessageBatchResponse.Builder sent = SendMessageBatchResponse.newBuilder();
        response.path("Successful")
                .forEach(entry ->
                        sent.addSuccessfulBuilder().setId(entry.path("Id").asText()));
        response.path("Failed")
                .forEach(entry -> sent.addFailedBuilder()
                        .setId(entry.path("Id").asText())
                        .setCode(entry.path("Code").asText())
                        .setSenderFault(entry.path("SenderFault").asBoolean())
                        .setMessage(entry.path("Message").asText("")));
        return sent.build();
    }
}
