package io.sluice.node.worker.topic;

import io.sluice.node.api.encryption.PayloadCipher;
import io.sluice.node.api.secret.SecretSeal;
import io.sluice.node.api.secret.StoredSecrets;
import io.sluice.node.cluster.routing.Router;
import io.sluice.node.edge.creator.WorkPermissions;
import io.sluice.node.edge.resource.PolicyCache;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.TopicSettings;
import io.sluice.node.worker.outbound.Providers;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * What the deliveries of all topics share.
 *
 * @param certificateUrl what envelopes name instead of our own URL
 * @param queuePolicies empty in development mode, where every delivery is allowed
 * @param subscriptions by the policies of topics; likewise empty
 * @param seal protects the credentials of platform applications
 */
public record DeliveryParts(
        Router router,
        String region,
        String publicUrl,
        Optional<String> certificateUrl,
        EnvelopeSigner signer,
        Optional<PolicyCache> queuePolicies,
        Optional<WorkPermissions> subscriptions,
        Providers providers,
        SecretSeal seal,
        LongSupplier clockMillis,
        PayloadCipher cipher) {
    /** See {@link WorkPermissions#ofSubscription}. */
    CompletableFuture<Optional<String>> refusal(
            Subscriber subscriber, TopicSettings settings, ResourceId topic, TabletId tablet) {
        return subscriptions
                .map(permissions -> permissions.ofSubscription(opened(subscriber, settings), settings, topic, tablet))
                .orElse(WorkPermissions.NO_REFUSAL);
    }

    /** A policy's conditions are about the URL as it was given. */
    private Subscriber opened(Subscriber subscriber, TopicSettings settings) {
        return subscriber.isHttp() && !settings.attribute(TopicSettings.POLICY).isEmpty()
                ? new StoredSecrets(seal, subscriber.owner())
                        .openUrl(subscriber.endpoint())
                        .map(url -> subscriber.with(url, subscriber.secret()))
                        .orElse(subscriber)
                : subscriber;
    }
}
