package io.sluice.node.machine.item.expression;

import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemCondition;
import io.sluice.node.model.item.ItemExpressions;
import io.sluice.node.model.item.TableSettings;
import java.util.List;
import java.util.Optional;

/** The condition of a write, a filter, or the key condition of a query. */
public final class ConditionExpression {
    private static final List<Operator> RANGE_OPERATORS = List.of(
            Operator.EQUAL,
            Operator.LESS,
            Operator.AT_MOST,
            Operator.GREATER,
            Operator.AT_LEAST,
            Operator.BETWEEN,
            Operator.BEGINS_WITH);

    private final Term term;

    /** Throws {@link ExpressionException} if it is malformed. */
    public ConditionExpression(ItemExpressions given) {
        term = given.condition().isEmpty()
                ? new Term.All(List.of())
                : new ConditionParser(new Tokens(given.condition(), given)).parse();
    }

    public boolean holds(Item item) {
        return term.conjuncts().isEmpty() || term.holds(AttributeCodec.decode(item));
    }

    /** The same as equalities that must all hold, if it can be put so. */
    public Optional<List<ItemCondition>> asEqualities() {
        List<ItemCondition> equalities = equalities();
        return equalities.size() == term.conjuncts().size() ? Optional.of(equalities) : Optional.empty();
    }

    /** The stored text of the value that an attribute must have. */
    public Optional<String> requiredValue(String attribute) {
        return equalities().stream()
                .filter(one -> one.equal() && one.attribute().equals(attribute))
                .map(ItemCondition::value)
                .findFirst();
    }

    /** Throws unless it fixes the hash key, and otherwise only limits the range key. */
    public void requireKeyCondition(List<String> key, TableSettings settings) {
        ExpressionException.require(
                requiredValue(key.get(0)).isPresent(), "Query condition missed key schema element: " + key.get(0));
        for (Term part : term.conjuncts()) {
            if (!(part instanceof Term.Comparison comparison)
                    || !RANGE_OPERATORS.contains(comparison.operator())
                    || comparison.attribute().filter(key::contains).isEmpty()) {
                throw new ExpressionException("Query key condition not supported");
            }
            ExpressionException.require(
                    comparison.literals().get(0).type()
                            == settings.keyType(comparison.attribute().orElseThrow()),
                    "Condition parameter type does not match schema type");
        }
    }

    private List<ItemCondition> equalities() {
        return term.conjuncts().stream()
                .flatMap(part -> equality(part).stream())
                .toList();
    }

    private static Optional<ItemCondition> equality(Term part) {
        if (!(part instanceof Term.Comparison comparison)) {
            return Optional.empty();
        }
        Operator operator = comparison.operator();
        return comparison.attribute().flatMap(attribute -> switch (operator) {
            case EXISTS, NOT_EXISTS -> Optional.of(ItemCondition.exists(attribute, operator == Operator.EXISTS));
            case EQUAL, NOT_EQUAL ->
                Optional.of(new ItemCondition(
                        attribute,
                        operator == Operator.EQUAL,
                        AttributeCodec.encode(comparison.literals().get(0))));
            default -> Optional.empty();
        });
    }
}
