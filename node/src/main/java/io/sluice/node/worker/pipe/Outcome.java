package io.sluice.node.worker.pipe;

import io.sluice.node.api.message.MessageText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What became of a batch.
 *
 * @param results one for each item
 * @param error what went wrong, without any text of the handler; empty if nothing did
 * @param response the beginning of the handler's response to a failed call
 * @param holdMillis how long postponed items should stay away, so that others get their turn; for returned ones, how
 *     long the handler may still work on them
 */
public record Outcome(List<Result> results, String error, String response, long holdMillis) {
    private static final int REASON_CHARS_MAX = 256;

    /** What became of one item. */
    public enum Result {
        DELIVERED,
        /** It has used up an attempt. */
        FAILED,
        /** It must be delivered again, through no fault of its own. */
        RETURNED,
        /** The same, but not at once. */
        POSTPONED
    }

    public static Outcome delivered(int items) {
        return new Outcome(Collections.nCopies(items, Result.DELIVERED), "", "", 0);
    }

    public static Outcome failed(int items, String error, String response) {
        return new Outcome(Collections.nCopies(items, Result.FAILED), error, response, 0);
    }

    public static Outcome returned(int items, String error) {
        return new Outcome(Collections.nCopies(items, Result.RETURNED), error, "", 0);
    }

    /** For a call that this node has closed. */
    public static Outcome cutOff(int items, String error, long millisLeft) {
        return new Outcome(Collections.nCopies(items, Result.RETURNED), error, "", millisLeft);
    }

    public static Outcome postponed(int items, String error, long holdMillis) {
        return new Outcome(Collections.nCopies(items, Result.POSTPONED), error, "", holdMillis);
    }

    /** For a batch of which only the first items were tried. */
    public Outcome paddedTo(int items) {
        List<Result> all = new ArrayList<>(results);
        all.addAll(Collections.nCopies(items - results.size(), Result.RETURNED));
        return new Outcome(all, error, response, holdMillis);
    }

    public int count(Result result) {
        return Collections.frequency(results, result);
    }

    /** For dead letters: one line of text that SQS allows. */
    public String reason() {
        return (response.isBlank() ? error : error + ": " + response.strip())
                .codePoints()
                .limit(REASON_CHARS_MAX)
                .mapToObj(Character::toString)
                .map(one -> one.charAt(0) >= ' ' && MessageText.isLegal(one) ? one : " ")
                .collect(Collectors.joining());
    }
}
