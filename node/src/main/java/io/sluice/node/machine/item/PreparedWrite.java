package io.sluice.node.machine.item;

import io.sluice.node.machine.item.expression.ConditionExpression;
import io.sluice.node.machine.item.expression.ExpressionException;
import io.sluice.node.machine.item.expression.UpdateExpression;
import io.sluice.node.model.item.ExpressionWrite;
import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemAction;
import io.sluice.node.model.item.ItemWrite;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * A write of either command, ready to be applied.
 *
 * @param changes tells the attributes that the update touches
 * @param update throws {@link ExpressionException} if it does not fit the item
 */
record PreparedWrite(
        String table,
        ItemAction action,
        Item item,
        Predicate<Item> condition,
        Predicate<String> changes,
        UnaryOperator<Item> update) {
    static PreparedWrite of(ExpressionWrite write) {
        UpdateExpression update = new UpdateExpression(write.expressions());
        return new PreparedWrite(
                write.table(),
                write.action(),
                write.item(),
                new ConditionExpression(write.expressions())::holds,
                update::changes,
                update::apply);
    }

    static PreparedWrite of(ItemWrite write) {
        // An addition to a key that is no number fails by itself.
        Predicate<String> changes = attribute -> write.assigned().attributes().containsKey(attribute)
                || (write.added().attributes().containsKey(attribute)
                        && write.item().value(attribute).startsWith(Item.NUMBER));
        return new PreparedWrite(
                write.table(),
                write.action(),
                write.item(),
                item -> item.meets(write.conditions()),
                changes,
                item -> updated(item, write));
    }

    Item applyTo(Item before) {
        return switch (action) {
            case PUT -> item;
            case UPDATE -> update.apply(before.exists() ? before : item);
            case DELETE -> Item.NONE;
            case CHECK -> before;
        };
    }

    private static Item updated(Item before, ItemWrite write) {
        SortedMap<String, String> attributes = new TreeMap<>(before.attributes());
        attributes.putAll(write.assigned().attributes());
        attributes.values().removeIf(String::isEmpty);
        write.added()
                .attributes()
                .forEach((name, added) ->
                        attributes.put(name, sum(attributes.getOrDefault(name, Item.NUMBER + 0), added)));
        return new Item(attributes);
    }

    private static String sum(String old, String added) {
        return Optional.of(old)
                .filter(text -> text.startsWith(Item.NUMBER))
                .flatMap(text -> Item.number(new BigDecimal(text.substring(1)).add(new BigDecimal(added.substring(1)))))
                .orElseThrow(() -> new ExpressionException(
                        "ADD needs an attribute that is a number, and a sum of at most 38 digits"));
    }
}
