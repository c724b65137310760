package io.sluice.node.model.catalog;

import io.sluice.node.model.ResourceId;

/**
 * Rows that need a key of encryption at rest.
 *
 * @param key its id, or {@link #ANY}
 * @param resource 0 for rows of the cluster itself
 * @param rows what they are, for people
 */
public record KeyUse(String key, ResourceId resource, String rows) {
    /** For tiered records whose keys were not recorded. */
    public static final String ANY = "*";
}
