package io.sluice.node.worker.topic;

import io.sluice.node.api.secret.StoredSecrets;
import io.sluice.node.api.topic.SubscriptionSecrets;
import io.sluice.node.api.topic.TopicArns;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.worker.outbound.Answer;
import io.sluice.node.worker.outbound.WebhookSignature;
import io.sluice.record.v1.NotificationRecord;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Posts to the URL of one subscription, with the headers of SNS and of Standard Webhooks. */
final class Webhook {
    private final SendingTopic topic;
    private final URI url;
    private final String arn;
    private final String contentType;
    private final WebhookSignature signature;

    Webhook(SendingTopic topic, SubscriptionVersion subscription, String contentType) {
        this.topic = topic;
        this.contentType = contentType;
        Subscriber subscriber = subscription.subscriber();
        this.url = URI.create(new StoredSecrets(topic.parts().seal(), subscriber.owner())
                .openUrl(subscriber.endpoint())
                .orElseThrow(StoredSecrets::unreadable));
        this.arn = TopicArns.ofSubscription(topic.arn(), subscription);
        this.signature = new WebhookSignature(
                SubscriptionSecrets.of(subscriber, topic.parts().seal())
                        .orElseThrow(StoredSecrets::unreadable)
                        .webhookKey());
    }

    CompletableFuture<Answer> send(OutboundMessage message, Runnable written) {
        byte[] body = message.body().get().toByteArray();
        NotificationRecord fields = message.payload().getNotification();
        Map<String, String> headers = new LinkedHashMap<>();
        headers.put("content-type", contentType);
        headers.put("accept-encoding", "gzip,deflate");
        // Receivers and firewalls look for this name.
        headers.put("user-agent", "Amazon Simple Notification Service Agent");
        headers.put("x-amz-sns-message-type", message.type());
        headers.put("x-amz-sns-message-id", message.id());
        headers.put("x-amz-sns-topic-arn", topic.arn());
        if (!message.type().equals("SubscriptionConfirmation")) {
            headers.put("x-amz-sns-subscription-arn", arn);
        }
        if (message.payload().hasNotification() && fields.getUnsubscribeUrl().isEmpty()) {
            headers.put("x-amz-sns-rawdelivery", "true");
        }
        if (fields.getReplayed()) {
            headers.put("x-sluice-replayed", "true");
        }
        headers.putAll(
                signature.headers(message.id(), topic.parts().clockMillis().getAsLong(), body));
        return topic.parts().providers().post(url, headers, body, written);
    }
}
