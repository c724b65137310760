package io.sluice.node.machine.item.expression;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A part of a condition that holds or does not. */
sealed interface Term {
    boolean holds(AttributeValue item);

    /** The terms that must all hold for this one to hold. */
    default List<Term> conjuncts() {
        return List.of(this);
    }

    record All(List<Term> conjuncts) implements Term {
        @Override
        public boolean holds(AttributeValue item) {
            for (Term term : conjuncts) {
                if (!term.holds(item)) {
                    return false;
                }
            }
            return true;
        }
    }

    record Either(Term first, Term second) implements Term {
        @Override
        public boolean holds(AttributeValue item) {
            return first.holds(item) || second.holds(item);
        }
    }

    record Not(Term term) implements Term {
        @Override
        public boolean holds(AttributeValue item) {
            return !term.holds(item);
        }
    }

    record Comparison(Operator operator, Operand first, List<Operand> others) implements Term {
        @Override
        public boolean holds(AttributeValue item) {
            List<AttributeValue> values =
                    others.stream().flatMap(other -> other.in(item).stream()).toList();
            return first.in(item)
                    .map(value -> operator.holds(value, values))
                    .orElse(operator == Operator.NOT_EXISTS || operator == Operator.NOT_EQUAL);
        }

        List<AttributeValue> literals() {
            return Stream.concat(Stream.of(first), others.stream())
                    .filter(Operand.Literal.class::isInstance)
                    .map(operand -> ((Operand.Literal) operand).value())
                    .toList();
        }

        /** Present if it compares a whole attribute with given values only. */
        Optional<String> attribute() {
            return first instanceof Operand.Attribute attribute
                            && !attribute.path().isNested()
                            && literals().size() == others.size()
                    ? Optional.of(attribute.path().attribute())
                    : Optional.empty();
        }
    }
}
