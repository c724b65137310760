package io.sluice.node.machine.item.expression;

import io.sluice.node.model.item.ValueType;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;

/** The comparisons and functions of conditions. A missing operand, or one of another type, is unequal to anything. */
enum Operator {
    EQUAL("="),
    NOT_EQUAL("<>"),
    LESS("<"),
    AT_MOST("<="),
    GREATER(">"),
    AT_LEAST(">="),
    BETWEEN("between"),
    IN("in"),
    EXISTS("attribute_exists"),
    NOT_EXISTS("attribute_not_exists"),
    HAS_TYPE("attribute_type"),
    BEGINS_WITH("begins_with"),
    CONTAINS("contains");

    private final String token;

    Operator(String token) {
        this.token = token;
    }

    static Optional<Operator> of(String token) {
        return Arrays.stream(values())
                .filter(operator -> operator.token.equalsIgnoreCase(token))
                .findFirst();
    }

    boolean isFunction() {
        return compareTo(EXISTS) >= 0;
    }

    /** Refuses a value that no item could make sense of. */
    void check(AttributeValue literal) {
        ValueType type = literal.type();
        boolean fits = switch (this) {
            case LESS, AT_MOST, GREATER, AT_LEAST, BETWEEN -> type.isOrdered();
            case BEGINS_WITH -> isText(literal);
            case HAS_TYPE ->
                type == ValueType.S
                        && Arrays.stream(ValueType.values())
                                .anyMatch(one -> one.name().equals(literal.text()));
            case EXISTS, NOT_EXISTS -> false;
            case EQUAL, NOT_EQUAL, IN, CONTAINS -> true;
        };
        ExpressionException.require(
                fits,
                "Incorrect operand type for operator or function; operator or function: " + token + ", operand type: "
                        + type);
    }

    /** The other operands are those that exist. */
    boolean holds(AttributeValue first, List<AttributeValue> others) {
        return switch (this) {
            case EXISTS -> true;
            case NOT_EXISTS -> false;
            case EQUAL, IN -> others.contains(first);
            case NOT_EQUAL -> !others.contains(first);
            case LESS -> ordered(first, others, order -> order < 0);
            case AT_MOST -> ordered(first, others, order -> order <= 0);
            case GREATER -> ordered(first, others, order -> order > 0);
            case AT_LEAST -> ordered(first, others, order -> order >= 0);
            case BETWEEN ->
                others.size() == 2
                        && AT_LEAST.holds(first, others.subList(0, 1))
                        && AT_MOST.holds(first, others.subList(1, 2));
            case HAS_TYPE ->
                others.contains(AttributeValue.scalar(ValueType.S, first.type().name()));
            case BEGINS_WITH ->
                others.stream()
                        .anyMatch(prefix ->
                                areTexts(first, prefix) && first.text().startsWith(prefix.text()));
            case CONTAINS ->
                others.stream()
                        .anyMatch(part -> areTexts(first, part)
                                ? contains(first.text(), part.text())
                                : first.elements().contains(part));
        };
    }

    private static boolean ordered(AttributeValue first, List<AttributeValue> others, IntPredicate order) {
        return others.stream()
                .anyMatch(other -> first.isComparableTo(other) && order.test(AttributeValue.compare(first, other)));
    }

    private static boolean isText(AttributeValue value) {
        return value.type() == ValueType.S || value.type() == ValueType.B;
    }

    private static boolean areTexts(AttributeValue one, AttributeValue other) {
        return isText(one) && one.type() == other.type();
    }

    /** Knuth-Morris-Pratt. {@code String.contains} can take a second for 64 KiB, while the tablet waits. */
    private static boolean contains(String text, String part) {
        int[] borders = new int[part.length() + 1];
        for (int i = 1; i < part.length(); i++) {
            borders[i + 1] = extend(part, borders, borders[i], part.charAt(i));
        }
        int matched = 0;
        for (int i = 0; i < text.length() && matched < part.length(); i++) {
            matched = extend(part, borders, matched, text.charAt(i));
        }
        return matched == part.length();
    }

    private static int extend(String part, int[] borders, int matched, char next) {
        int length = matched;
        while (length > 0 && part.charAt(length) != next) {
            length = borders[length];
        }
        return part.charAt(length) == next ? length + 1 : 0;
    }
}
