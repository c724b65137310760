package io.sluice.node.worker.topic;

import com.google.protobuf.ByteString;
import io.sluice.node.api.message.Notifications;
import io.sluice.node.api.message.Payloads;
import io.sluice.node.api.secret.StoredSecrets;
import io.sluice.node.api.topic.SubscriptionSecrets;
import io.sluice.node.api.topic.TopicArns;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.topic.DeliveryKind;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.record.v1.NotificationRecord;
import io.sluice.record.v1.PayloadRecord;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A notification or a confirmation, ready for any protocol. The same delivery always gives the same message.
 *
 * @param type as SNS names it
 * @param millis when it was published
 * @param text for people
 * @param body the envelope, or a raw message
 */
record OutboundMessage(
        String type,
        String id,
        long millis,
        String subject,
        Supplier<String> text,
        Supplier<ByteString> body,
        PayloadRecord payload) {
    private static final String VISIT = ", visit the SubscribeURL included in this message.";

    static OutboundMessage of(
            SendingTopic topic,
            TabletId tablet,
            SubscriptionVersion subscription,
            DeliveryKind kind,
            JournalBatch stored) {
        if (kind != DeliveryKind.NOTIFICATION) {
            return confirmation(topic, tablet, subscription, kind == DeliveryKind.SUBSCRIPTION_CONFIRMATION, stored);
        }
        PayloadRecord payload = Payloads.parse(stored.records(), topic.parts().cipher());
        NotificationRecord fields = payload.getNotification();
        return new OutboundMessage(
                "Notification",
                fields.getMessageId().isEmpty()
                        ? topic.messageIds().ofDelivery(topic.id(), subscription.id(), stored.first())
                        : fields.getMessageId(),
                fields.getMillis() == 0 ? stored.millis() : fields.getMillis(),
                fields.getSubject().isEmpty() ? "Notification Message" : fields.getSubject(),
                () -> payload.getBody().toStringUtf8() + "\n\n--\nTo stop these notifications, visit:\n"
                        + fields.getUnsubscribeUrl(),
                () -> Payloads.open(stored.records(), topic.parts().cipher()).getBody(),
                payload);
    }

    private static OutboundMessage confirmation(
            SendingTopic topic,
            TabletId tablet,
            SubscriptionVersion subscription,
            boolean subscribing,
            JournalBatch stored) {
        String type = subscribing ? "SubscriptionConfirmation" : "UnsubscribeConfirmation";
        String id = topic.messageIds().ofDelivery(topic.id(), subscription.id(), stored.first());
        String token = SubscriptionSecrets.of(
                        subscription.subscriber(), topic.parts().seal())
                .orElseThrow(StoredSecrets::unreadable)
                .token(new SubscriptionSecrets.Token(tablet, topic.id(), subscription.id(), stored.millis()));
        String url =
                topic.url(subscription, "/?Action=ConfirmSubscription&TopicArn=" + topic.arn() + "&Token=" + token);
        String message = subscribing
                ? "You have chosen to subscribe to the topic " + topic.arn() + ".\nTo confirm the subscription"
                : "You have chosen to deactivate subscription " + TopicArns.ofSubscription(topic.arn(), subscription)
                        + ".\nTo cancel this operation and restore the subscription";
        Map<String, String> fields = new LinkedHashMap<>();
        fields.put("Type", type);
        fields.put("MessageId", id);
        fields.put("Token", token);
        fields.put("TopicArn", topic.arn());
        fields.put("Message", message + VISIT);
        fields.put("SubscribeURL", url);
        fields.put("Timestamp", Notifications.timestamp(stored.millis()));
        return new OutboundMessage(
                type,
                id,
                stored.millis(),
                subscribing ? "Subscription Confirmation" : "Unsubscribe Confirmation",
                () -> message + ", visit:\n" + url,
                () -> signed(topic, subscription, fields),
                PayloadRecord.getDefaultInstance());
    }

    private static ByteString signed(SendingTopic topic, SubscriptionVersion subscription, Map<String, String> fields) {
        Map<String, String> all = new LinkedHashMap<>(fields);
        all.put("SignatureVersion", topic.signatureVersion());
        all.put(
                "Signature",
                Base64.getEncoder()
                        .encodeToString(topic.parts()
                                .signer()
                                .sign(topic.signatureVersion(), fields)
                                .toByteArray()));
        all.put("SigningCertURL", topic.certificateUrl(subscription));
        return ByteString.copyFromUtf8(Notifications.json(all));
    }

    Optional<String> attribute(String name) {
        return payload.getAttributesList().stream()
                .filter(attribute -> attribute.getName().equals(name))
                .findFirst()
                .map(attribute -> attribute.getValue().toStringUtf8());
    }
}
