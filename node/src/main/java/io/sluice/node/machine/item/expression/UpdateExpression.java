package io.sluice.node.machine.item.expression;

import io.sluice.node.model.item.ExpressionWrite;
import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemCondition;
import io.sluice.node.model.item.ItemExpressions;
import io.sluice.node.model.item.ItemWrite;
import io.sluice.node.model.item.ValueType;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Changes an item. All operands and list indexes refer to the item as it was before. */
public final class UpdateExpression {
    private final PathTree<UpdateAction> actions;

    /** Throws {@link ExpressionException} if it is malformed. */
    public UpdateExpression(ItemExpressions given) {
        actions = new UpdateParser(new Tokens(given.update(), given)).parse();
    }

    public boolean changes(String attribute) {
        return actions.members.containsKey(attribute);
    }

    /** The parts of an item that it changes. */
    public Item changedParts(Item item) {
        return actions.project(item);
    }

    /** Throws {@link ExpressionException} if it does not fit the item. */
    public Item apply(Item item) {
        AttributeValue before = AttributeCodec.decode(item);
        return AttributeCodec.encodeItem(updateMap(actions, before, before));
    }

    /** Present if it only assigns values to whole attributes, removes them, or adds numbers to them. */
    public Optional<ItemWrite> asPlainWrite(ExpressionWrite write, List<ItemCondition> conditions) {
        SortedMap<String, String> assigned = new TreeMap<>();
        SortedMap<String, String> added = new TreeMap<>();
        actions.members.forEach((attribute, child) -> child.leaf().ifPresent(action -> {
            if (action instanceof UpdateAction.Assign assign && assign.operand() instanceof Operand.Literal literal) {
                assigned.put(attribute, AttributeCodec.encode(literal.value()));
            } else if (action instanceof UpdateAction.Add add && add.added().type() == ValueType.N) {
                added.put(attribute, AttributeCodec.encode(add.added()));
            } else if (action instanceof UpdateAction.Remove) {
                assigned.put(attribute, "");
            }
        }));
        return assigned.size() + added.size() == actions.members.size()
                ? Optional.of(new ItemWrite(
                        write.table(), write.action(), write.item(), conditions, new Item(assigned), new Item(added)))
                : Optional.empty();
    }

    private static Optional<AttributeValue> update(
            PathTree<UpdateAction> tree, Optional<AttributeValue> old, AttributeValue item) {
        if (tree.leaf().isPresent()) {
            return tree.leaf().get().apply(old, item);
        }
        ValueType needed = tree.members.isEmpty() ? ValueType.L : ValueType.M;
        AttributeValue parent = old.filter(value -> value.type() == needed)
                .orElseThrow(() -> new ExpressionException(
                        "The document path provided in the update expression is invalid for update"));
        return Optional.of(needed == ValueType.M ? updateMap(tree, parent, item) : updateList(tree, parent, item));
    }

    private static AttributeValue updateMap(PathTree<UpdateAction> tree, AttributeValue map, AttributeValue item) {
        SortedMap<String, AttributeValue> members = new TreeMap<>(map.members());
        tree.members.forEach((name, child) -> update(child, Optional.ofNullable(members.remove(name)), item)
                .ifPresent(value -> members.put(name, value)));
        return AttributeValue.map(members);
    }

    /** What is set beyond the end is appended. */
    private static AttributeValue updateList(PathTree<UpdateAction> tree, AttributeValue list, AttributeValue item) {
        SortedMap<Integer, AttributeValue> elements = new TreeMap<>();
        list.elements().forEach(element -> elements.put(elements.size(), element));
        tree.elements.forEach((index, child) -> update(child, Optional.ofNullable(elements.remove(index)), item)
                .ifPresent(value -> elements.put(index, value)));
        return AttributeValue.collection(ValueType.L, elements.values().stream());
    }
}
