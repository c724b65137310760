package io.sluice.node.machine.item.expression;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Parses a condition. Brackets need no recursion, because 4 KiB of text can nest them 2,000 deep. */
record ConditionParser(Tokens tokens) {
    private static final int IN_OPERANDS_MAX = 100;

    /** What has been read since an opening bracket. NOT binds tighter than AND, and AND tighter than OR. */
    private static final class Bracket {
        private final List<Term> sinceOr = new ArrayList<>();
        private Optional<Term> beforeOr = Optional.empty();
        private boolean negatesNext;

        void and(Term term) {
            sinceOr.addAll(negatesNext ? List.of(new Term.Not(term)) : term.conjuncts());
            negatesNext = false;
        }

        void or() {
            beforeOr = Optional.of(whole());
            sinceOr.clear();
        }

        Term whole() {
            Term all = new Term.All(List.copyOf(sinceOr));
            return beforeOr.<Term>map(first -> new Term.Either(first, all)).orElse(all);
        }
    }

    Term parse() {
        Deque<Bracket> open = new ArrayDeque<>(List.of(new Bracket()));
        do {
            readOpenings(open);
            open.element().and(checked(comparison()));
            while (open.size() > 1 && tokens.take(")")) {
                Term inner = open.pop().whole();
                open.element().and(inner);
            }
        } while (readConnective(open.element()));
        tokens.require(open.size() == 1 && tokens.ended());
        return open.element().whole();
    }

    private void readOpenings(Deque<Bracket> open) {
        while (true) {
            if (tokens.take("(")) {
                open.push(new Bracket());
            } else if (!tokens.peek(1).equals("=") && tokens.takeOperator("NOT")) {
                open.element().negatesNext = !open.element().negatesNext;
            } else {
                return;
            }
        }
    }

    private boolean readConnective(Bracket bracket) {
        boolean or = tokens.takeOperator("OR");
        if (or) {
            bracket.or();
        }
        return or || tokens.take("AND");
    }

    private Term.Comparison comparison() {
        if (tokens.peek(1).equals("(") && !tokens.peek(0).equalsIgnoreCase("size")) {
            Operator function = operator(true);
            List<Operand> arguments = operandList();
            ExpressionException.require(
                    arguments.size() == (function == Operator.EXISTS || function == Operator.NOT_EXISTS ? 1 : 2),
                    "Incorrect number of operands for operator or function; number of operands: " + arguments.size());
            return new Term.Comparison(function, arguments.get(0), arguments.subList(1, arguments.size()));
        }
        Operand first = operand();
        Operator operator = operator(false);
        List<Operand> others = operator == Operator.IN ? operandList() : new ArrayList<>(List.of(operand()));
        if (operator == Operator.BETWEEN) {
            tokens.expect("AND");
            others.add(operand());
        }
        return new Term.Comparison(operator, first, others);
    }

    private Operator operator(boolean function) {
        tokens.require(Operator.of(tokens.peek(0))
                .filter(found -> found.isFunction() == function)
                .isPresent());
        return Operator.of(tokens.take()).orElseThrow();
    }

    private List<Operand> operandList() {
        List<Operand> operands = new ArrayList<>();
        tokens.expect("(");
        do {
            operands.add(operand());
        } while (tokens.take(","));
        tokens.expect(")");
        ExpressionException.require(
                operands.size() <= IN_OPERANDS_MAX, "A list has at most " + IN_OPERANDS_MAX + " operands.");
        return operands;
    }

    private Operand operand() {
        if (!tokens.takeFunction("size")) {
            return tokens.pathOrValue();
        }
        Operand size = new Operand.Size(tokens.pathOrValue());
        tokens.expect(")");
        return size;
    }

    private static Term checked(Term.Comparison comparison) {
        comparison.literals().forEach(comparison.operator()::check);
        if (comparison.operator() == Operator.BETWEEN
                && comparison.others().get(0) instanceof Operand.Literal low
                && comparison.others().get(1) instanceof Operand.Literal high) {
            ExpressionException.require(
                    Operator.AT_MOST.holds(low.value(), List.of(high.value())),
                    "The bounds of BETWEEN must have one type, and the lower one comes first.");
        }
        return comparison;
    }
}
