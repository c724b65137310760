package io.sluice.node.edge.queue.routing;

import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.Validated;
import io.sluice.node.api.resource.PageTokens;
import org.jspecify.annotations.Nullable;

/** Checks page sizes and page tokens, with the errors of SQS. */
public final class QueuePages {

    private static final ApiError INVALID = QueueErrors.invalid("Invalid or expired next token.");

    private QueuePages() {}

    /** The name that a token contains; empty without a token. */
    public static Validated<String> after(String token) {
        return PageTokens.after(token, QueueAddresses.NAME_CHARS_MAX, INVALID);
    }

    /** The error for a token that is invalid or belongs to another operation. */
    public static <T> Validated<T> foreign() {
        return Validated.bad(INVALID);
    }

    /** The error for an invalid page size; null if it is valid. */
    public static @Nullable ApiError lengthProblem(int resultsMax, int most) {
        return resultsMax >= 1 && resultsMax <= most
                ? null
                : QueueErrors.value(resultsMax, "MaxResults", "Must be between 1 and " + most + ", if provided.");
    }
}
