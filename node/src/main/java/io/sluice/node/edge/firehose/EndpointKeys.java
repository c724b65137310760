package io.sluice.node.edge.firehose;

import io.sluice.api.v1.HttpDestination;
import io.sluice.api.v1.HttpDestinationEndpoint;
import io.sluice.node.edge.call.ApiFailure;
import io.sluice.node.edge.call.ErrorShape;
import io.sluice.node.edge.keys.SecretSeal;
import io.sluice.node.edge.stream.shard.StreamErrors;
import io.sluice.node.model.ResourceName;

/** Stores the access keys of HTTP endpoints as those of users are stored: sealed, if the nodes have a sealing file. */
public record EndpointKeys(SecretSeal seal, ResourceName deliveryStream) {
    /** A stored key is kept only for its own URL, so that nobody can have it sent elsewhere. */
    HttpDestination sealed(HttpDestination given, HttpDestinationEndpoint stored) {
        if (!given.hasEndpointConfiguration()) {
            return given;
        }
        HttpDestinationEndpoint endpoint = given.getEndpointConfiguration();
        StreamErrors.require(
                endpoint.getAccessKey().matches("([!-~][ -~]*)?"), "The AccessKey must be printable ASCII.");
        boolean kept = !endpoint.hasAccessKey() && endpoint.getUrl().equals(stored.getUrl());
        return given.toBuilder()
                .setEndpointConfiguration(endpoint.toBuilder()
                        .setAccessKey(kept ? stored.getAccessKey() : sealed(endpoint.getAccessKey())))
                .build();
    }

    private String sealed(String clear) {
        return clear.isEmpty() ? "" : seal.sealText(deliveryStream.name(), deliveryStream.account(), clear);
    }

    public String open(String stored) {
        return seal.openText(deliveryStream.name(), deliveryStream.account(), stored)
                .orElseThrow(() -> new ApiFailure(
                        ErrorShape.SERVICE_UNAVAILABLE,
                        "the endpoint's access key was stored under another sealing file; set it again"));
    }
}
