package io.sluice.node.machine.item.expression;

import io.sluice.node.model.Limits;
import io.sluice.node.model.item.ItemExpressions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Reads the words, paths and placeholders of one expression. */
final class Tokens {
    private static final Pattern TOKEN = Pattern.compile("[#:]?\\w+|<>|<=|>=|\\S");
    private static final Pattern NAME = Pattern.compile("#\\w+|[A-Za-z]\\w*");
    private static final Pattern INDEX = Pattern.compile("\\d{1,9}");
    private static final int NAME_CHARS_MAX = 255;
    private static final int STEPS_MAX = 32;
    private static final int OPERATORS_MAX = 300;

    private final List<String> tokens;
    private final ItemExpressions placeholders;

    private int next;
    private int operators;
    private int valueBytes;

    Tokens(String text, ItemExpressions placeholders) {
        this.tokens = TOKEN.matcher(text).results().map(MatchResult::group).toList();
        this.placeholders = placeholders;
    }

    boolean ended() {
        return next == tokens.size();
    }

    /** Empty beyond the end. */
    String peek(int ahead) {
        return next + ahead < tokens.size() ? tokens.get(next + ahead) : "";
    }

    String take() {
        require(!ended());
        return tokens.get(next++);
    }

    boolean take(String token) {
        boolean found = peek(0).equalsIgnoreCase(token);
        next += found ? 1 : 0;
        return found;
    }

    /** Takes an operator that makes the expression deeper. Their number bounds all recursion. */
    boolean takeOperator(String token) {
        boolean found = take(token);
        operators += found ? 1 : 0;
        ExpressionException.require(
                operators <= OPERATORS_MAX, "An expression has at most " + OPERATORS_MAX + " operators and functions.");
        return found;
    }

    /** With its opening bracket. Without one, the name is that of an attribute. */
    boolean takeFunction(String name) {
        return peek(1).equals("(") && takeOperator(name) && take("(");
    }

    void expect(String token) {
        require(take(token));
    }

    void require(boolean understood) {
        if (!understood) {
            throw new ExpressionException("Invalid expression: Syntax error; token: \"" + (ended() ? "<EOF>" : peek(0))
                    + "\", near: \""
                    + String.join(" ", tokens.subList(Math.max(0, next - 2), Math.min(tokens.size(), next + 2))) + '"');
        }
    }

    Operand pathOrValue() {
        return peek(0).startsWith(":") ? value() : new Operand.Attribute(path());
    }

    DocumentPath path() {
        List<DocumentPath.Step> steps = new ArrayList<>();
        do {
            steps.add(new DocumentPath.Member(name()));
            while (take("[")) {
                require(INDEX.matcher(peek(0)).matches());
                steps.add(new DocumentPath.Element(Integer.parseInt(take())));
                expect("]");
            }
        } while (take("."));
        ExpressionException.require(steps.size() <= STEPS_MAX, "A document path has at most " + STEPS_MAX + " levels.");
        return new DocumentPath(steps);
    }

    private String name() {
        require(NAME.matcher(peek(0)).matches());
        String token = take();
        String name = token.startsWith("#") ? placeholders.names().getOrDefault(token, "") : token;
        ExpressionException.require(
                !name.isEmpty(),
                "An expression attribute name used in the document path is not defined; attribute name: " + token);
        ExpressionException.require(
                name.length() <= NAME_CHARS_MAX, "An attribute name has 1 to " + NAME_CHARS_MAX + " characters.");
        return name;
    }

    Operand.Literal value() {
        require(peek(0).startsWith(":"));
        String token = take();
        String text = placeholders.values().value(token);
        ExpressionException.require(
                !text.isEmpty(),
                "An expression attribute value used in expression is not defined; attribute value: " + token);
        valueBytes += text.length();
        ExpressionException.require(
                valueBytes <= Limits.ITEM_BYTES_MAX, "The values of an expression exceed the maximum size of an item.");
        return new Operand.Literal(AttributeCodec.decode(text));
    }
}
