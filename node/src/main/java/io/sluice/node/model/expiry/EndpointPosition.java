package io.sluice.node.model.expiry;

import io.sluice.node.model.ResourceId;

/**
 * A position among the subscribed endpoints of a tablet.
 *
 * @param key protocol and endpoint
 */
public record EndpointPosition(ResourceId topic, String key) {
    public static final EndpointPosition FIRST = new EndpointPosition(new ResourceId(0), "");
}
