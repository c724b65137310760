package io.sluice.node.model.stream;

import io.sluice.node.model.ResourceName;

/** A pipe with the resource that it works for. */
public record OwnedPipe(Pipe pipe, PipeResource resource) {
    /** The resource as its ARN names it. */
    public ResourceName id() {
        return pipe.ownerName().orElseThrow();
    }

    /** What its creator has called it. */
    public String name() {
        return pipe.name().substring(PipeOwner.prefix(id().kind()).length());
    }
}
