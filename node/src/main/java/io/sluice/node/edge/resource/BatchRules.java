package io.sluice.node.edge.resource;

import io.sluice.api.v1.BatchResultErrorEntry;
import io.sluice.node.edge.call.ApiError;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The rules for the entries of a batch that SQS and SNS share: one to ten, with distinct and valid ids. */
public final class BatchRules {
    public static final int ENTRIES_MAX = 10;
    public static final int ID_CHARS_MAX = 80;

    private BatchRules() {}

    /** What can be wrong with a batch. */
    public enum Problem {
        EMPTY,
        TOO_MANY,
        INVALID_ID,
        REPEATED_ID
    }

    /**
     * The error that makes the whole batch invalid; null if there is none. {@code errors} words it, given the index of
     * the entry at fault.
     */
    public static <E> @Nullable ApiError problem(
            List<E> entries, Function<E, String> id, BiFunction<Problem, Integer, ApiError> errors) {
        if (entries.isEmpty() || entries.size() > ENTRIES_MAX) {
            return errors.apply(entries.isEmpty() ? Problem.EMPTY : Problem.TOO_MANY, 0);
        }
        for (int i = 0; i < entries.size(); i++) {
            if (!Names.isName(id.apply(entries.get(i)), ID_CHARS_MAX)) {
                return errors.apply(Problem.INVALID_ID, i);
            }
        }
        // With at most ten entries, comparing pairs is cheaper than a set.
        for (int later = 1; later < entries.size(); later++) {
            for (int earlier = 0; earlier < later; earlier++) {
                if (id.apply(entries.get(earlier)).equals(id.apply(entries.get(later)))) {
                    return errors.apply(Problem.REPEATED_ID, later);
                }
            }
        }
        return null;
    }

    public static BatchResultErrorEntry failed(String id, ApiError error) {
        return BatchResultErrorEntry.newBuilder()
                .setId(id)
                .setSenderFault(error.senderFault())
                .setCode(error.shape().queryCode())
                .setMessage(error.text())
                .build();
    }
}
