package io.sluice.node.edge.item;

import io.sluice.api.v1.ValueUpdate;
import io.sluice.node.model.item.Item;
import java.util.SortedMap;
import java.util.TreeMap;

/** What an update does to attributes, collected from either of its forms. */
final class Updates {
    private final SortedMap<String, String> assigned = new TreeMap<>();
    private final SortedMap<String, String> added = new TreeMap<>();

    void set(String attribute, String value) {
        assigned.put(once(attribute), value);
    }

    void remove(String attribute) {
        set(attribute, "");
    }

    void add(String attribute, String value) {
        ItemErrors.require(value.startsWith(Item.NUMBER), "Sluice supports ADD only for numbers.");
        added.put(once(attribute), value);
    }

    void apply(String attribute, ValueUpdate update) {
        switch (update.getAction()) {
            case "", "PUT" -> set(attribute, StoredValues.text(update.getValue()));
            case "ADD" -> add(attribute, StoredValues.text(update.getValue()));
            case "DELETE" -> {
                ItemErrors.require(!update.hasValue(), "Sluice supports DELETE only without a value.");
                remove(attribute);
            }
            default -> throw ItemErrors.invalid("An Action is PUT, ADD or DELETE.");
        }
    }

    Item assigned() {
        return new Item(assigned);
    }

    Item added() {
        return new Item(added);
    }

    private String once(String attribute) {
        StoredValues.name(attribute);
        ItemErrors.require(
                !assigned.containsKey(attribute) && !added.containsKey(attribute),
                "Two document paths overlap with each other: " + attribute);
        return attribute;
    }
}
