package io.sluice.node.api.stream;

import io.sluice.api.v1.HttpDestination;
import io.sluice.api.v1.HttpDestinationEndpoint;
import io.sluice.node.api.secret.SecretSeal;
import io.sluice.node.api.secret.StoredSecrets;
import io.sluice.node.api.secret.UrlSecrets;
import io.sluice.node.model.ResourceName;

/** Stores the access keys and URLs of HTTP endpoints: sealed, if the nodes have a sealing file. */
public record EndpointKeys(SecretSeal seal, ResourceName deliveryStream) {
    /** A stored key is kept only for its own URL, so that nobody can have it sent elsewhere. */
    public HttpDestination sealed(HttpDestination given, HttpDestinationEndpoint stored, int format) {
        if (!given.hasEndpointConfiguration()) {
            return given;
        }
        HttpDestinationEndpoint endpoint = given.getEndpointConfiguration();
        StreamErrors.require(
                endpoint.getAccessKey().matches("([!-~][ -~]*)?"), "The AccessKey must be printable ASCII.");
        String url = wholeUrl(endpoint.getUrl(), stored.getUrl());
        HandlerSettings.checkUrl(url, any -> true);
        boolean kept =
                !endpoint.hasAccessKey() && UrlSecrets.masked(url).equals(StoredSecrets.shownUrl(stored.getUrl()));
        return given.toBuilder()
                .setEndpointConfiguration(endpoint.toBuilder()
                        .setUrl(secrets().storeUrl(url, format))
                        .setAccessKey(kept ? stored.getAccessKey() : sealed(endpoint.getAccessKey())))
                .build();
    }

    /** A caller may leave the URL out, or send it back as it was shown. */
    private String wholeUrl(String given, String stored) {
        boolean asShown = UrlSecrets.hasMask(given) && given.equals(StoredSecrets.shownUrl(stored));
        return given.isEmpty() || asShown ? secrets().openUrl(stored).orElseThrow(StoredSecrets::unreadable) : given;
    }

    private StoredSecrets secrets() {
        return new StoredSecrets(seal, deliveryStream.account());
    }

    private String sealed(String clear) {
        return clear.isEmpty() ? "" : seal.sealText(deliveryStream.name(), deliveryStream.account(), clear);
    }

    public String open(String stored) {
        return seal.openText(deliveryStream.name(), deliveryStream.account(), stored)
                .orElseThrow(StoredSecrets::unreadable);
    }
}
