package io.sluice.node.api.resource;

import io.sluice.api.v1.BatchResultErrorEntry;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.model.Limits;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The rules for the entries of a batch that SQS and SNS share: their number, and distinct and valid ids. */
public final class BatchRules {
    public static final int AWS_ENTRIES_MAX = 10;
    public static final int ID_CHARS_MAX = 80;
    public static final String EARLIER_ENTRY_FAILED = "An earlier entry of this message group has failed.";

    private BatchRules() {}

    /** What can be wrong with a batch. */
    public enum Problem {
        EMPTY,
        TOO_MANY,
        INVALID_ID,
        REPEATED_ID
    }

    /** AWS's protocols keep AWS's limit, so that a program which works here also works there. */
    public static int entriesMax(ApiCall call) {
        return call.isGrpc() ? Limits.BATCH_ENTRIES_MAX : AWS_ENTRIES_MAX;
    }

    /**
     * The error that makes the whole batch invalid; null if there is none. {@code errors} words it, given the index of
     * the entry at fault.
     */
    public static <E> @Nullable ApiError problem(
            ApiCall call, List<E> entries, Function<E, String> id, BiFunction<Problem, Integer, ApiError> errors) {
        if (entries.isEmpty() || entries.size() > entriesMax(call)) {
            return errors.apply(entries.isEmpty() ? Problem.EMPTY : Problem.TOO_MANY, 0);
        }
        for (int i = 0; i < entries.size(); i++) {
            if (!Names.isName(id.apply(entries.get(i)), ID_CHARS_MAX)) {
                return errors.apply(Problem.INVALID_ID, i);
            }
        }
        Set<String> seen = new HashSet<>();
        for (int i = 0; i < entries.size(); i++) {
            if (!seen.add(id.apply(entries.get(i)))) {
                return errors.apply(Problem.REPEATED_ID, i);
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
