package io.sluice.node.model.expiry;

import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;

/** A queue that was deleted because nobody used it. */
public record ExpiredQueue(ResourceId queue, String account, String name) {
    public ResourceName resourceName() {
        return new ResourceName(ResourceKind.QUEUE, account, name);
    }
}
