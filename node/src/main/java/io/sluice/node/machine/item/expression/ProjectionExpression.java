package io.sluice.node.machine.item.expression;

import io.sluice.node.model.item.Item;
import io.sluice.node.model.item.ItemExpressions;

/** The parts of an item that a read returns. */
public final class ProjectionExpression {
    private final PathTree<DocumentPath> paths = new PathTree<>();

    /** An empty text selects everything. Throws {@link ExpressionException} if it is malformed. */
    public ProjectionExpression(String text, ItemExpressions placeholders) {
        Tokens tokens = new Tokens(text, placeholders);
        for (boolean more = !text.isEmpty(); more; more = tokens.take(",")) {
            DocumentPath path = tokens.path();
            paths.add(path, path);
        }
        tokens.require(tokens.ended());
    }

    public Item apply(Item item) {
        return paths.members.isEmpty() ? item : paths.project(item);
    }
}
