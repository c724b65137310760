package io.sluice.node.worker.handler;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.api.v1.Message;
import io.sluice.node.api.message.JsonObjects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Turns the envelope that a topic has sent to a queue into the record of Lambda's event, which spells it otherwise. */
final class SnsRecords {
    private static final Pattern SUBSCRIPTION = Pattern.compile("[?&]SubscriptionArn=([^&]*)");

    private SnsRecords() {}

    static ObjectNode of(Message message) throws RequestFormat.UnfitItem {
        ObjectNode envelope = JsonObjects.parse(message.getBody())
                .filter(json -> json.path("TopicArn").isTextual()
                        && json.path("Message").isTextual())
                .orElseThrow(() -> new RequestFormat.UnfitItem(
                        "it is no envelope of a topic; the format lambda-sns needs RawMessageDelivery=false"));
        String unsubscribeUrl = envelope.path("UnsubscribeURL").asText();
        Matcher subscription = SUBSCRIPTION.matcher(unsubscribeUrl);
        ObjectNode record = LambdaEvents.object()
                .put("EventSource", "aws:sns")
                .put("EventVersion", "1.0")
                .put(
                        "EventSubscriptionArn",
                        subscription.find() ? subscription.group(1).replace("%3A", ":") : "");
        rename(envelope, "SigningCertURL", "SigningCertUrl");
        rename(envelope, "UnsubscribeURL", "UnsubscribeUrl");
        envelope.putIfAbsent("Subject", envelope.nullNode());
        envelope.putIfAbsent("MessageAttributes", envelope.objectNode());
        record.set("Sns", envelope);
        // Those of the publisher are in the envelope. Whoever has sent the envelope may have added others.
        return message.getMessageAttributesCount() == 0 ? record : LambdaEvents.withAttributes(record, message);
    }

    private static void rename(ObjectNode json, String from, String to) {
        if (json.has(from)) {
            json.set(to, json.remove(from));
        }
    }
}
