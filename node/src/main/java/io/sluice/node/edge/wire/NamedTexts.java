package io.sluice.node.edge.wire;

import io.sluice.node.edge.wire.shape.Shape;
import io.sluice.node.edge.wire.shape.Structure;
import io.sluice.node.edge.wire.shape.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BinaryOperator;

/** Visits the texts of a request or response, except tags. Each has the name of its member, map key or attribute. */
final class NamedTexts {
    private NamedTexts() {}

    /** Changes the structure in place. {@code change} gets a name and a text, and returns the new text. */
    static Structure replace(Structure structure, BinaryOperator<String> change) {
        String attribute = "";
        for (Shape.Member member : structure.shape().members()) {
            Value value = structure.of(member);
            if (value instanceof Value.Text text && member.name().equals("AttributeName")) {
                attribute = text.text();
            } else if (value != null && !member.name().equalsIgnoreCase("tags")) {
                structure.put(
                        member,
                        replace(member.name().equals("AttributeValue") ? attribute : member.name(), value, change));
            }
        }
        return structure;
    }

    private static Value replace(String name, Value value, BinaryOperator<String> change) {
        if (value instanceof Value.Text text) {
            return new Value.Text(change.apply(name, text.text()));
        }
        if (value instanceof Value.Sequence list) {
            return new Value.Sequence(list.elements().stream()
                    .map(element -> replace(name, element, change))
                    .toList());
        }
        if (value instanceof Value.Table map) {
            Map<String, Value> entries = new LinkedHashMap<>(map.entries());
            entries.replaceAll((key, entry) -> replace(key, entry, change));
            return new Value.Table(entries);
        }
        return value instanceof Structure inner ? replace(inner, change) : value;
    }
}
