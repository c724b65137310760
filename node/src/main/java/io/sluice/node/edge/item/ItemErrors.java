package io.sluice.node.edge.item;

import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.command.Reply;
import io.sluice.node.machine.item.expression.ExpressionException;
import java.util.function.Supplier;

/** DynamoDB's errors. */
final class ItemErrors {
    private ItemErrors() {}

    static ApiFailure invalid(String text) {
        return new ApiFailure(ErrorShape.VALIDATION, text);
    }

    static void require(boolean condition, String text) {
        if (!condition) {
            throw invalid(text);
        }
    }

    /** Turns what is wrong with an expression into the caller's error. */
    static <T> T parsed(Supplier<T> parser) {
        try {
            return parser.get();
        } catch (ExpressionException e) {
            throw invalid(String.valueOf(e.getMessage()));
        }
    }

    /** Throws for a rejection. */
    static Reply accepted(Reply reply) {
        if (!(reply instanceof Reply.Rejected rejected)) {
            return reply;
        }
        String detail = rejected.detail();
        String table = detail.substring(detail.indexOf('/') + 1);
        throw switch (rejected.code()) {
            case RESOURCE_MISSING ->
                new ApiFailure(
                        ErrorShape.RESOURCE_NOT_FOUND, "Requested resource not found: Table: " + table + " not found");
            case RESOURCE_EXISTS -> new ApiFailure(ErrorShape.RESOURCE_IN_USE, "Table already exists: " + table);
            // SDKs take LimitExceededException for throttling and retry it.
            case LIMIT_REACHED, ATTRIBUTE_INVALID -> invalid(detail);
            case BROWSE_BUSY ->
                new ApiFailure(ErrorShape.REQUEST_THROTTLED, "Too many queries of large tables are running.");
            default -> new IllegalStateException("not a rejection of items: " + rejected);
        };
    }
}
