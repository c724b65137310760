package io.sluice.client.cli.template;

import java.util.List;
import java.util.Optional;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;

/** A mapping of the resource file that a template becomes. Each key keeps the line of the template that it is from. */
record Draft(MappingNode node) {
    static Draft at(Value place) {
        return new Draft(place.mappingNode(List.of()));
    }

    boolean has(String key) {
        return find(key).isPresent();
    }

    /** The mapping under a key, which is added if it is missing. */
    Draft section(String key, Value place) {
        return new Draft((MappingNode) find(key).orElseGet(() -> put(key, place, place.mappingNode(List.of()))));
    }

    /** Adds a mapping to the list under a key. */
    Draft append(String key, Value place) {
        SequenceNode list = (SequenceNode) find(key).orElseGet(() -> put(key, place, place.listNode(List.of())));
        Draft element = at(place);
        list.getValue().add(element.node);
        return element;
    }

    Draft set(String key, Value place, Object text) {
        put(key, place, place.textNode(text.toString()));
        return this;
    }

    /** Does nothing if the value is not given. */
    Draft copy(String key, Value value) {
        if (value.isGiven()) {
            put(key, value, value.plain());
        }
        return this;
    }

    Draft copyFlag(String key, Value value) {
        return value.isGiven() ? set(key, value, value.flagOr(false)) : this;
    }

    void copyTags(Value tags) {
        for (Value tag : tags.elements()) {
            section("tags", tags)
                    .set(tag.member("Key").text(), tag, tag.member("Value").textOr(""));
        }
    }

    void remove(String key) {
        node.getValue().removeIf(pair -> hasKey(pair, key));
    }

    private Node put(String key, Value place, Node value) {
        remove(key);
        node.getValue().add(new NodeTuple(place.textNode(key), value));
        return value;
    }

    private Optional<Node> find(String key) {
        return node.getValue().stream()
                .filter(pair -> hasKey(pair, key))
                .map(NodeTuple::getValueNode)
                .findFirst();
    }

    private static boolean hasKey(NodeTuple pair, String key) {
        return ((ScalarNode) pair.getKeyNode()).getValue().equals(key);
    }
}
