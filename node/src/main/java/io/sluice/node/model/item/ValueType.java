package io.sluice.node.model.item;

/** The types of an attribute, under DynamoDB's names. */
public enum ValueType {
    S(1),
    N(2),
    B(3),
    SS(4),
    NS(5),
    BS(6),
    M(7),
    L(8),
    NULL(9),
    BOOL(10);

    private final int number;

    ValueType(int number) {
        this.number = number;
    }

    /** The protobuf field in which a value of this type is stored. */
    public int number() {
        return number;
    }

    /** Only these can be keys and elements of sets. */
    public boolean isOrdered() {
        return this == S || this == N || this == B;
    }

    public boolean isSet() {
        return this == SS || this == NS || this == BS;
    }

    /** Only for a set. */
    public ValueType elementType() {
        return valueOf(name().substring(0, 1));
    }
}
