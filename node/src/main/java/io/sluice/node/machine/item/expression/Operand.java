package io.sluice.node.machine.item.expression;

import io.sluice.node.model.item.ValueType;
import java.math.BigDecimal;
import java.util.Optional;
import java.util.stream.Stream;

/** A part of an expression that has a value. */
sealed interface Operand {
    /** Empty if the item lacks it. */
    Optional<AttributeValue> in(AttributeValue item);

    default AttributeValue requiredIn(AttributeValue item) {
        return in(item).orElseThrow(() -> new ExpressionException(
                "The provided expression refers to an attribute that does not exist in the item"));
    }

    record Literal(AttributeValue value) implements Operand {
        @Override
        public Optional<AttributeValue> in(AttributeValue item) {
            return Optional.of(value);
        }
    }

    record Attribute(DocumentPath path) implements Operand {
        @Override
        public Optional<AttributeValue> in(AttributeValue item) {
            return path.in(item);
        }
    }

    record Size(Operand of) implements Operand {
        @Override
        public Optional<AttributeValue> in(AttributeValue item) {
            return of.in(item).flatMap(Size::size).map(size -> AttributeValue.number(BigDecimal.valueOf(size)));
        }

        private static Optional<Integer> size(AttributeValue value) {
            return switch (value.type()) {
                case S, B -> Optional.of(value.text().length());
                case SS, NS, BS, L -> Optional.of(value.elements().size());
                case M -> Optional.of(value.members().size());
                case N, NULL, BOOL -> Optional.empty();
            };
        }
    }

    record IfNotExists(DocumentPath path, Operand otherwise) implements Operand {
        @Override
        public Optional<AttributeValue> in(AttributeValue item) {
            return path.in(item).or(() -> otherwise.in(item));
        }
    }

    record ListAppend(Operand first, Operand second) implements Operand {
        @Override
        public Optional<AttributeValue> in(AttributeValue item) {
            AttributeValue head = first.requiredIn(item);
            AttributeValue tail = second.requiredIn(item);
            ExpressionException.requireType(head.type() == ValueType.L && tail.type() == ValueType.L);
            ExpressionException.requireSize((long) head.bytesMin() + tail.bytesMin());
            return Optional.of(AttributeValue.collection(
                    ValueType.L, Stream.concat(head.elements().stream(), tail.elements().stream())));
        }
    }

    record Sum(Operand first, boolean subtracts, Operand second) implements Operand {
        @Override
        public Optional<AttributeValue> in(AttributeValue item) {
            BigDecimal other = second.requiredIn(item).decimal();
            return Optional.of(
                    AttributeValue.number(first.requiredIn(item).decimal().add(subtracts ? other.negate() : other)));
        }
    }
}
