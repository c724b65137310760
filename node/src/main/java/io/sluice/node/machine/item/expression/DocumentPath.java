package io.sluice.node.machine.item.expression;

import io.sluice.node.model.item.ValueType;
import java.util.List;
import java.util.Optional;

/** Leads to an attribute, or into its maps and lists. The first step is a member. */
public record DocumentPath(List<Step> steps) {
    /** Into a map or a list. */
    public sealed interface Step {
        /** Empty also if the parent has another type. */
        Optional<AttributeValue> in(AttributeValue parent);
    }

    record Member(String name) implements Step {
        @Override
        public Optional<AttributeValue> in(AttributeValue parent) {
            return Optional.ofNullable(parent.members().get(name));
        }

        @Override
        public String toString() {
            return name;
        }
    }

    record Element(int index) implements Step {
        @Override
        public Optional<AttributeValue> in(AttributeValue parent) {
            return parent.type() == ValueType.L && index < parent.elements().size()
                    ? Optional.of(parent.elements().get(index))
                    : Optional.empty();
        }

        @Override
        public String toString() {
            return "[" + index + "]";
        }
    }

    public String attribute() {
        return ((Member) steps.get(0)).name();
    }

    boolean isNested() {
        return steps.size() > 1;
    }

    Optional<AttributeValue> in(AttributeValue item) {
        Optional<AttributeValue> found = Optional.of(item);
        for (Step step : steps) {
            found = found.flatMap(step::in);
        }
        return found;
    }
}
