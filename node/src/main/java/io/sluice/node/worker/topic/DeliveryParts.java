package io.sluice.node.worker.topic;

import io.sluice.node.cluster.routing.Router;
import io.sluice.node.edge.encryption.PayloadCipher;
import io.sluice.node.edge.keys.SecretSeal;
import io.sluice.node.edge.resource.PolicyCache;
import io.sluice.node.worker.outbound.Providers;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * What the deliveries of all topics share.
 *
 * @param certificateUrl what envelopes name instead of our own URL
 * @param queuePolicies empty in development mode, where every delivery is allowed
 * @param seal protects the credentials of platform applications
 */
public record DeliveryParts(
        Router router,
        String region,
        String publicUrl,
        Optional<String> certificateUrl,
        EnvelopeSigner signer,
        Optional<PolicyCache> queuePolicies,
        Providers providers,
        SecretSeal seal,
        LongSupplier clockMillis,
        PayloadCipher cipher) {}
