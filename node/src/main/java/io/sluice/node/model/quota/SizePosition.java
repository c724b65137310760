package io.sluice.node.model.quota;

import io.sluice.node.model.ResourceId;

/** Where a page of sizes begins: the index of a table, and a key in it. */
public record SizePosition(int table, ResourceId resource, long number) {
    public static final SizePosition FIRST = new SizePosition(0, new ResourceId(0), 0);
}
