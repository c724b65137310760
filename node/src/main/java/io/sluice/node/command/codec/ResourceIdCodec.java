package io.sluice.node.command.codec;

import io.sluice.node.model.ResourceId;
import io.sluice.record.v1.ResourceRecord;

/** Encodes commands that consist of a resource id. */
final class ResourceIdCodec {
    private ResourceIdCodec() {}

    static ResourceRecord toRecord(ResourceId resource) {
        return ResourceRecord.newBuilder().setResource(resource.value()).build();
    }

    static ResourceId fromRecord(ResourceRecord record) {
        return new ResourceId(record.getResource());
    }
}
