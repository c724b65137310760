package io.sluice.node.machine.item.expression;

import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Paths of which none lies inside another, each with something at its end. */
final class PathTree<T> {
    final SortedMap<String, PathTree<T>> members = new TreeMap<>();
    final SortedMap<Integer, PathTree<T>> elements = new TreeMap<>();
    private Optional<T> leaf = Optional.empty();

    Optional<T> leaf() {
        return leaf;
    }

    void add(DocumentPath path, T value) {
        PathTree<T> node = this;
        for (DocumentPath.Step step : path.steps()) {
            PathTree<T> child = step instanceof DocumentPath.Member member
                    ? node.members.computeIfAbsent(member.name(), any -> new PathTree<>())
                    : node.elements.computeIfAbsent(((DocumentPath.Element) step).index(), any -> new PathTree<>());
            require(node.members.isEmpty() || node.elements.isEmpty(), "conflict", path);
            require(child.leaf.isEmpty(), "overlap", path);
            node = child;
        }
        require(node.members.isEmpty() && node.elements.isEmpty(), "overlap", path);
        node.leaf = Optional.of(value);
    }

    private static void require(boolean apart, String verb, DocumentPath path) {
        if (!apart) {
            throw new ExpressionException("Two document paths " + verb + " with each other: " + path.steps());
        }
    }

    /** The parts of an item that the paths lead to, within their maps and lists. */
    Item project(Item item) {
        return select(AttributeCodec.decode(item))
                .map(AttributeCodec::encodeItem)
                .orElse(Item.NONE);
    }

    private Optional<AttributeValue> select(AttributeValue value) {
        if (leaf.isPresent()) {
            return Optional.of(value);
        }
        SortedMap<String, AttributeValue> map = new TreeMap<>();
        members.forEach((name, child) -> new DocumentPath.Member(name)
                .in(value)
                .flatMap(child::select)
                .ifPresent(found -> map.put(name, found)));
        if (!map.isEmpty()) {
            return Optional.of(AttributeValue.map(map));
        }
        List<AttributeValue> list = new ArrayList<>();
        elements.forEach((index, child) ->
                new DocumentPath.Element(index).in(value).flatMap(child::select).ifPresent(list::add));
        return list.isEmpty() ? Optional.empty() : Optional.of(AttributeValue.collection(ValueType.L, list.stream()));
    }
}
