package io.sluice.node.worker.handler;

import io.sluice.node.api.message.JsonObjects;
import io.sluice.node.worker.outbound.HttpResult;
import io.sluice.node.worker.pipe.Outcome;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A call to a handler that has ended, unless this node has abandoned it.
 *
 * @param id the same for the same items
 * @param items their ids
 * @param reported what the response says of each item; without a 2xx, that all have failed
 * @param trial whether it began while its URL was failing
 * @param stillRunning the other calls to its URL
 * @param otherUrlWorks whether the handler has another URL that is not failing
 */
record EndedCall(
        String id,
        List<String> items,
        HttpResult result,
        Outcome reported,
        long tookMillis,
        boolean trial,
        int stillRunning,
        boolean otherUrlWorks,
        long nowNanos) {

    String first() {
        return items.getFirst();
    }

    List<String> itemsReported(Outcome.Result as) {
        return IntStream.range(0, items.size())
                .filter(i -> reported.results().get(i) == as)
                .mapToObj(items::get)
                .toList();
    }

    /** A proxy answers 502 for a handler that is down. Lambda's emulator does for one that has exited, and says so. */
    boolean isRefused() {
        return result.status() == 429
                || result.status() == 503
                || (result.status() == 502
                        && !JsonObjects.parseValue(result.body()).has("errorType"));
    }

    /** With 422 a handler says that an item is bad, and that the handler itself is well. */
    boolean isUnprocessable() {
        return result.status() == 422;
    }

    boolean isBroken() {
        return result.end() == HttpResult.End.BROKEN;
    }

    /** For how long the handler may go on working after a timeout, which may also be that of a gateway. */
    long busyMillis() {
        return isBroken() || result.status() == 504 ? tookMillis : 0;
    }
}
