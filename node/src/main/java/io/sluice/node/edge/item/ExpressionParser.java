package io.sluice.node.edge.item;

import io.sluice.node.model.Limits;
import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemCondition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Parses one expression, as far as the KCL and its lock client use the language. */
final class ExpressionParser {
    private static final int CHARS_MAX = 4_096;
    private static final Pattern TOKEN = Pattern.compile("[#:]?\\w+|\\S");
    private static final Pattern NAME = Pattern.compile("[A-Za-z]\\w*");

    private final String text;
    private final Map<String, String> names;
    private final Item values;
    private final Deque<String> tokens = new ArrayDeque<>();
    private int valueChars;

    ExpressionParser(String text, Map<String, String> names, Item values) {
        ItemErrors.require(text.length() <= CHARS_MAX, "An expression has at most " + CHARS_MAX + " characters.");
        this.text = text;
        this.names = names;
        this.values = values;
        TOKEN.matcher(text).results().forEach(token -> tokens.add(token.group()));
    }

    /** None for an empty text. With AND as the only operator, brackets need only be balanced. */
    List<ItemCondition> conditions() {
        List<ItemCondition> conditions = new ArrayList<>();
        int open = 0;
        for (boolean more = !text.isEmpty(); more; more = take("AND")) {
            while (take("(")) {
                open++;
            }
            conditions.add(condition());
            while (open > 0 && take(")")) {
                open--;
            }
        }
        require(open == 0 && tokens.isEmpty());
        return conditions;
    }

    Updates updates() {
        Updates updates = new Updates();
        while (!tokens.isEmpty()) {
            String clause = tokens.element().toUpperCase(Locale.ROOT);
            require(take("SET") || take("ADD") || take("REMOVE"));
            do {
                String attribute = attribute();
                switch (clause) {
                    case "SET" -> {
                        require(take("="));
                        updates.set(attribute, value());
                    }
                    case "ADD" -> updates.add(attribute, value());
                    default -> updates.remove(attribute);
                }
            } while (take(","));
        }
        return updates;
    }

    private ItemCondition condition() {
        boolean exists = take("attribute_exists");
        if (exists || take("attribute_not_exists")) {
            require(take("("));
            String attribute = attribute();
            require(take(")"));
            return ItemCondition.exists(attribute, exists);
        }
        String attribute = attribute();
        require(take("="));
        return new ItemCondition(attribute, true, value());
    }

    private String attribute() {
        require(peek().startsWith("#") || NAME.matcher(peek()).matches());
        String token = tokens.remove();
        String name = token.startsWith("#") ? names.getOrDefault(token, "") : token;
        ItemErrors.require(
                !name.isEmpty(),
                "An expression attribute name used in the document path is not defined; attribute name: " + token);
        return StoredValues.name(name);
    }

    private String value() {
        require(peek().startsWith(":"));
        String token = tokens.remove();
        String value = values.value(token);
        ItemErrors.require(
                !value.isEmpty(),
                "An expression attribute value used in expression is not defined; attribute value: " + token);
        valueChars += value.length();
        ItemErrors.require(
                valueChars <= Limits.ITEM_BYTES_MAX, "The values of an expression exceed the maximum size of an item.");
        return value;
    }

    private String peek() {
        return tokens.isEmpty() ? "" : tokens.element();
    }

    private boolean take(String token) {
        boolean found = peek().equalsIgnoreCase(token);
        if (found) {
            tokens.remove();
        }
        return found;
    }

    private void require(boolean understood) {
        if (!understood) {
            throw ItemErrors.invalid("Sluice does not support the expression \"" + text + "\" at "
                    + (tokens.isEmpty() ? "its end" : '"' + peek() + '"')
                    + ". Conditions are =, attribute_exists and attribute_not_exists,"
                    + " joined by AND. Updates are SET a = :v, ADD a :v and REMOVE a.");
        }
    }
}
