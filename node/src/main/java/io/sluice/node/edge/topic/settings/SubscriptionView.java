package io.sluice.node.edge.topic.settings;

import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.secret.SecretSeal;
import io.sluice.node.api.secret.StoredSecrets;
import io.sluice.node.api.secret.UrlSecrets;
import io.sluice.node.api.topic.SubscriptionSecrets;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.SubscriptionVersion;
import java.util.Map;
import java.util.Optional;

/** What one caller sees of the secrets of a topic's subscriptions. Nobody sees a password. */
public record SubscriptionView(ApiCall call, SecretSeal seal, ResourceName topic, boolean mayReadSecrets) {
    /** AWS shows the query of a URL, and tools such as Terraform replace a subscription whose URL seems to differ. */
    public String endpoint(SubscriptionVersion subscription) {
        return withQuery(subscription.subscriber())
                .filter(any -> !call.isGrpc())
                .orElseGet(() -> SubscriptionEndpoints.shown(call, subscription));
    }

    void addSecrets(Subscriber subscriber, Map<String, String> shown) {
        Optional<SubscriptionSecrets> secrets = SubscriptionSecrets.of(subscriber, seal);
        if (secrets.isEmpty()) {
            shown.put("LastDeliveryError", "nothing is sent, because " + StoredSecrets.UNREADABLE);
        } else if (readsSecretsOf(subscriber) && subscriber.isHttp()) {
            shown.put("SigningSecret", secrets.get().webhookSecret());
        }
        withQuery(subscriber)
                .filter(url -> call.isGrpc() && !url.equals(SubscriptionEndpoints.shown(subscriber)))
                .ifPresent(url -> shown.put("EndpointWithQuery", url));
    }

    /** Another account grants itself any scope, so that counts only for its own subscriptions. */
    private boolean readsSecretsOf(Subscriber subscriber) {
        return mayReadSecrets
                && (!TopicRouting.isForeign(call, topic) || subscriber.owner().equals(call.account()));
    }

    private Optional<String> withQuery(Subscriber subscriber) {
        boolean own = subscriber.principal().equals(call.caller().identity().arn());
        return subscriber.isHttp() && (readsSecretsOf(subscriber) || own)
                ? new StoredSecrets(seal, subscriber.owner())
                        .openUrl(subscriber.endpoint())
                        .map(UrlSecrets::withoutPassword)
                : Optional.empty();
    }
}
