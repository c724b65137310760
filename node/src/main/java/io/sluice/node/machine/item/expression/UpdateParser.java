package io.sluice.node.machine.item.expression;

import java.util.Locale;

/** Parses the clauses SET, REMOVE, ADD and DELETE. */
record UpdateParser(Tokens tokens) {
    PathTree<UpdateAction> parse() {
        PathTree<UpdateAction> actions = new PathTree<>();
        while (!tokens.ended()) {
            String clause = tokens.peek(0).toUpperCase(Locale.ROOT);
            tokens.require(tokens.take("SET") || tokens.take("ADD") || tokens.take("DELETE") || tokens.take("REMOVE"));
            do {
                actions.add(tokens.path(), action(clause));
            } while (tokens.take(","));
        }
        return actions;
    }

    private UpdateAction action(String clause) {
        return switch (clause) {
            case "SET" -> {
                tokens.expect("=");
                yield new UpdateAction.Assign(sum());
            }
            case "ADD" -> new UpdateAction.Add(tokens.value().value());
            case "DELETE" -> new UpdateAction.Delete(tokens.value().value());
            default -> new UpdateAction.Remove();
        };
    }

    private Operand sum() {
        Operand first = operand();
        boolean subtracts = tokens.takeOperator("-");
        return subtracts || tokens.takeOperator("+") ? new Operand.Sum(first, subtracts, operand()) : first;
    }

    private Operand operand() {
        if (tokens.takeFunction("if_not_exists")) {
            return closed(new Operand.IfNotExists(tokens.path(), secondArgument()));
        }
        if (tokens.takeFunction("list_append")) {
            return closed(new Operand.ListAppend(operand(), secondArgument()));
        }
        return tokens.takeOperator("(") ? closed(sum()) : tokens.pathOrValue();
    }

    private Operand secondArgument() {
        tokens.expect(",");
        return operand();
    }

    private Operand closed(Operand operand) {
        tokens.expect(")");
        return operand;
    }
}
