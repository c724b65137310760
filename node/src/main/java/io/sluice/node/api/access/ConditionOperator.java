package io.sluice.node.api.access;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * A condition operator of a policy.
 *
 * @param negated true if the condition holds when no value matches, or when the request has no value for the key
 */
record ConditionOperator(Type type, Kind kind, boolean negated) {
    private static final Map<String, ConditionOperator> BY_NAME = Map.ofEntries(
            Map.entry("StringEquals", texts(Type.TEXT, String::equals)),
            Map.entry("StringNotEquals", texts(Type.TEXT, String::equals).not()),
            Map.entry("StringEqualsIgnoreCase", texts(Type.TEXT, String::equalsIgnoreCase)),
            Map.entry(
                    "StringNotEqualsIgnoreCase",
                    texts(Type.TEXT, String::equalsIgnoreCase).not()),
            Map.entry("StringLike", texts(Type.PATTERN, ConditionOperator::isLike)),
            Map.entry(
                    "StringNotLike",
                    texts(Type.PATTERN, ConditionOperator::isLike).not()),
            Map.entry("ArnEquals", texts(Type.ARN, ConditionOperator::isArn)),
            Map.entry("ArnLike", texts(Type.ARN, ConditionOperator::isArn)),
            Map.entry("ArnNotEquals", texts(Type.ARN, ConditionOperator::isArn).not()),
            Map.entry("ArnNotLike", texts(Type.ARN, ConditionOperator::isArn).not()),
            Map.entry("Bool", texts(Type.FLAG, String::equalsIgnoreCase)),
            Map.entry("IpAddress", new ConditionOperator(Type.ADDRESS, AddressRange::fits, false)),
            Map.entry("NotIpAddress", new ConditionOperator(Type.ADDRESS, AddressRange::fits, true)),
            Map.entry("NumericEquals", numbers(order -> order == 0)),
            Map.entry("NumericNotEquals", numbers(order -> order == 0).not()),
            Map.entry("NumericLessThan", numbers(order -> order < 0)),
            Map.entry("NumericLessThanEquals", numbers(order -> order <= 0)),
            Map.entry("NumericGreaterThan", numbers(order -> order > 0)),
            Map.entry("NumericGreaterThanEquals", numbers(order -> order >= 0)),
            Map.entry("DateEquals", times(order -> order == 0)),
            Map.entry("DateNotEquals", times(order -> order == 0).not()),
            Map.entry("DateLessThan", times(order -> order < 0)),
            Map.entry("DateLessThanEquals", times(order -> order <= 0)),
            Map.entry("DateGreaterThan", times(order -> order > 0)),
            Map.entry("DateGreaterThanEquals", times(order -> order >= 0)));

    private static final int ARN_PARTS = 6;
    private static final String ANY_ARN = "*";

    /** What an operator compares. */
    enum Type {
        TEXT,
        PATTERN,
        ARN,
        FLAG,
        ADDRESS,
        NUMBER,
        TIME;

        boolean hasWildcards() {
            return this == PATTERN || this == ARN;
        }

        /** Whether a policy may give this value. Only texts and ARNs can have variables. */
        boolean takes(String wanted) {
            return switch (this) {
                case TEXT, PATTERN -> true;
                // AWS does not say what a wildcard matches in an ARN that lacks parts.
                case ARN ->
                    wanted.equals(ANY_ARN)
                            || !wanted.contains(ANY_ARN)
                            || wanted.split(":", ARN_PARTS).length == ARN_PARTS;
                case FLAG -> isFlag(wanted);
                case ADDRESS -> AddressRange.isRange(wanted);
                case NUMBER -> number(wanted).isPresent();
                case TIME -> time(wanted).isPresent();
            };
        }
    }

    /** Compares a value of the request with one from the policy; empty if either is malformed. */
    @FunctionalInterface
    interface Kind {
        Optional<Boolean> fits(String value, String wanted);
    }

    /** Compares strings, which are never malformed. */
    @FunctionalInterface
    private interface Texts {
        boolean fit(String value, String wanted);
    }

    private static ConditionOperator texts(Type type, Texts texts) {
        return new ConditionOperator(type, (value, wanted) -> Optional.of(texts.fit(value, wanted)), false);
    }

    private ConditionOperator not() {
        return new ConditionOperator(type, kind, true);
    }

    static boolean isFlag(String text) {
        return text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false");
    }

    private static boolean isLike(String value, String wanted) {
        return Wildcards.matchEscaped(wanted, value);
    }

    /** The operator with this name, without {@code IfExists} and set prefixes; empty if it is unknown. */
    static Optional<ConditionOperator> named(String name) {
        return Optional.ofNullable(BY_NAME.get(name));
    }

    /** Compares ARNs part by part, so that {@code *} does not match across a colon. */
    private static boolean isArn(String value, String wanted) {
        String[] parts = value.split(":", ARN_PARTS);
        String[] patterns = wanted.split(":", ARN_PARTS);
        if (parts.length != ARN_PARTS || patterns.length != ARN_PARTS) {
            return parts.length == ARN_PARTS && wanted.equals(ANY_ARN);
        }
        for (int i = 0; i < ARN_PARTS; i++) {
            if (!isLike(parts[i], patterns[i])) {
                return false;
            }
        }
        return true;
    }

    private static ConditionOperator numbers(IntPredicate order) {
        return new ConditionOperator(
                Type.NUMBER,
                (value, wanted) ->
                        number(value).flatMap(left -> number(wanted).map(right -> order.test(left.compareTo(right)))),
                false);
    }

    private static Optional<BigDecimal> number(String text) {
        try {
            return text.length() > 32 ? Optional.empty() : Optional.of(new BigDecimal(text));
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    private static ConditionOperator times(IntPredicate order) {
        return new ConditionOperator(
                Type.TIME,
                (value, wanted) ->
                        time(value).flatMap(left -> time(wanted).map(right -> order.test(left.compareTo(right)))),
                false);
    }

    /** Parses a date, a date with time, or seconds since 1970. */
    private static Optional<Instant> time(String text) {
        try {
            if (text.matches("[0-9]{1,12}")) {
                return Optional.of(Instant.ofEpochSecond(Long.parseLong(text)));
            }
            return Optional.of(
                    text.indexOf('T') < 0
                            ? LocalDate.parse(text).atStartOfDay().toInstant(ZoneOffset.UTC)
                            : OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}
