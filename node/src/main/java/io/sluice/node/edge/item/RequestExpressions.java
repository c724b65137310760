package io.sluice.node.edge.item;

import io.sluice.api.v1.ExpectedValue;
import io.sluice.api.v1.ItemAttributes;
import io.sluice.api.v1.ItemValue;
import io.sluice.api.v1.ItemValues;
import io.sluice.api.v1.ValueUpdate;
import io.sluice.node.machine.item.expression.ProjectionExpression;
import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemExpressions;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The expressions of one request. DynamoDB's older parameters are translated to expressions too. */
final class RequestExpressions {
    private static final int CHARS_MAX = 4_096;

    private final SortedMap<String, String> names = new TreeMap<>();
    private final SortedMap<String, String> values;

    RequestExpressions(Map<String, String> givenNames, ItemAttributes givenValues) {
        givenNames.forEach(
                (placeholder, name) -> names.put(StoredValues.unicode(placeholder), StoredValues.unicode(name)));
        values = new TreeMap<>(StoredValues.item(givenValues).attributes());
    }

    /** The texts are results of the methods below. */
    ItemExpressions with(String condition, String update) {
        return new ItemExpressions(condition, update, new TreeMap<>(names), new Item(values));
    }

    String condition(String expression, Map<String, ExpectedValue> older, String connective) {
        ItemErrors.require(connective.matches("|AND|OR"), "A ConditionalOperator is AND or OR.");
        return either(
                expression,
                older.entrySet().stream().map(one -> comparison(one.getKey(), one.getValue())),
                connective.equals("OR") ? " OR " : " AND ");
    }

    String update(String expression, Map<String, ValueUpdate> older) {
        return either(
                expression, older.entrySet().stream().map(one -> action(name(one.getKey()), one.getValue())), " ");
    }

    ProjectionExpression projection(String expression, List<String> older) {
        String text = either(expression, older.stream().map(this::name), ",");
        return ItemErrors.parsed(() -> new ProjectionExpression(text, with("", "")));
    }

    private static String either(String expression, Stream<String> older, String separator) {
        ItemErrors.require(expression.length() <= CHARS_MAX, "An expression has at most " + CHARS_MAX + " characters.");
        String translated = older.collect(Collectors.joining(separator));
        ItemErrors.require(
                expression.isEmpty() || translated.isEmpty(),
                "Can not use both expression and non-expression parameters in the same request");
        return expression + translated;
    }

    private String action(String name, ValueUpdate update) {
        return switch (update.getAction()) {
            case "", "PUT" -> "SET " + name + "=" + value(update.getValue());
            case "ADD" ->
                update.getValue().hasL()
                        ? append(name, update.getValue())
                        : "ADD " + name + " " + value(update.getValue());
            case "DELETE" -> update.hasValue() ? "DELETE " + name + " " + value(update.getValue()) : "REMOVE " + name;
            default -> throw ItemErrors.invalid("An Action is PUT, ADD or DELETE.");
        };
    }

    private String append(String name, ItemValue list) {
        ItemValue empty =
                ItemValue.newBuilder().setL(ItemValues.getDefaultInstance()).build();
        return "SET %1$s=list_append(if_not_exists(%1$s,%2$s),%3$s)".formatted(name, value(empty), value(list));
    }

    private String comparison(String attribute, ExpectedValue expected) {
        List<String> operands = Stream.concat(
                        expected.getAttributeValueListList().stream(),
                        Stream.of(expected.getValue()).filter(any -> expected.hasValue()))
                .map(this::value)
                .toList();
        boolean absent = expected.hasExists() && !expected.getExists();
        ItemErrors.require(
                !absent || expected.getComparisonOperator().isEmpty(),
                "Exists cannot be used with a ComparisonOperator.");
        String operator = absent ? "NULL" : expected.getComparisonOperator();
        boolean counted = switch (operator) {
            case "NULL", "NOT_NULL" -> operands.isEmpty();
            case "BETWEEN" -> operands.size() == 2;
            case "IN" -> !operands.isEmpty();
            default -> operands.size() == 1;
        };
        String name = name(attribute);
        ItemErrors.require(counted, "Invalid number of values in the condition for the attribute " + attribute);
        return template(operator)
                .replace("$name", name)
                .replace("$values", String.join(operator.equals("BETWEEN") ? " AND " : ",", operands));
    }

    private static String template(String operator) {
        return switch (operator) {
            case "", "EQ" -> "$name=$values";
            case "NE" -> "$name<>$values";
            case "LT" -> "$name<$values";
            case "LE" -> "$name<=$values";
            case "GT" -> "$name>$values";
            case "GE" -> "$name>=$values";
            case "NULL" -> "attribute_not_exists($name)";
            case "NOT_NULL" -> "attribute_exists($name)";
            case "CONTAINS" -> "contains($name,$values)";
            case "NOT_CONTAINS" -> "attribute_exists($name) AND NOT contains($name,$values)";
            case "BEGINS_WITH" -> "begins_with($name,$values)";
            case "IN" -> "$name IN ($values)";
            case "BETWEEN" -> "$name BETWEEN $values";
            default -> throw ItemErrors.invalid("The ComparisonOperator is none of DynamoDB's.");
        };
    }

    private String name(String attribute) {
        return placeholder("#", names, StoredValues.name(attribute));
    }

    private String value(ItemValue value) {
        return placeholder(":", values, StoredValues.text(value));
    }

    private static String placeholder(String sign, Map<String, String> placeholders, String meaning) {
        String placeholder = sign + placeholders.size();
        while (placeholders.putIfAbsent(placeholder, meaning) != null) {
            placeholder += "_";
        }
        return placeholder;
    }
}
