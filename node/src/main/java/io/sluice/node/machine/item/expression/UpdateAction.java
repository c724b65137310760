package io.sluice.node.machine.item.expression;

import io.sluice.node.model.item.ValueType;
import java.util.Collections;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** What an update does at one path. */
sealed interface UpdateAction {
    /** The new value at the path, given the old one and the whole item before the update. Empty removes it. */
    Optional<AttributeValue> apply(Optional<AttributeValue> old, AttributeValue item);

    record Assign(Operand operand) implements UpdateAction {
        @Override
        public Optional<AttributeValue> apply(Optional<AttributeValue> old, AttributeValue item) {
            return Optional.of(operand.requiredIn(item));
        }
    }

    record Remove() implements UpdateAction {
        @Override
        public Optional<AttributeValue> apply(Optional<AttributeValue> old, AttributeValue item) {
            return Optional.empty();
        }
    }

    record Add(AttributeValue added) implements UpdateAction {
        public Add {
            ExpressionException.require(
                    added.type() == ValueType.N || added.type().isSet(), "ADD takes a number or a set.");
        }

        @Override
        public Optional<AttributeValue> apply(Optional<AttributeValue> old, AttributeValue item) {
            return Optional.of(old.map(this::addTo).orElse(added));
        }

        private AttributeValue addTo(AttributeValue old) {
            ExpressionException.requireType(old.type() == added.type());
            return old.type().isSet()
                    ? AttributeValue.collection(
                            old.type(), Stream.concat(old.elements().stream(), added.elements().stream()))
                    : AttributeValue.number(old.decimal().add(added.decimal()));
        }
    }

    record Delete(AttributeValue deleted) implements UpdateAction {
        public Delete {
            ExpressionException.require(deleted.type().isSet(), "DELETE takes a set.");
        }

        @Override
        public Optional<AttributeValue> apply(Optional<AttributeValue> old, AttributeValue item) {
            return old.map(this::deleteFrom).filter(rest -> !rest.elements().isEmpty());
        }

        private AttributeValue deleteFrom(AttributeValue old) {
            ExpressionException.requireType(old.type() == deleted.type());
            return AttributeValue.collection(
                    old.type(),
                    old.elements().stream()
                            .filter(element -> Collections.binarySearch(
                                            deleted.elements(), element, Comparator.comparing(AttributeValue::text))
                                    < 0));
        }
    }
}
