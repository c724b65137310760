package io.sluice.node.model.item;

/**
 * Compares an attribute with a value.
 *
 * @param equal whether they must be equal, or differ
 * @param value empty for an absent attribute
 */
public record ItemCondition(String attribute, boolean equal, String value) {

    public static ItemCondition exists(String attribute, boolean exists) {
        return new ItemCondition(attribute, !exists, "");
    }
}
