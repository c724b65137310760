package io.sluice.node.worker.handler;

import java.util.List;
import java.util.Map;

/** Turns items into the request for a handler. */
public interface RequestFormat<T> {
    /**
     * A request for the first items of a batch.
     *
     * @param items how many it holds, at least one
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared, and too large to copy
    record Request(Map<String, String> headers, byte[] body, int items) {}

    /**
     * What is kept of an item during its call.
     *
     * @param id as a handler names it in {@code batchItemFailures}
     * @param order items with the same one are processed in order; empty for an item without an order
     */
    record ItemKey(String id, String order) {}

    /** The first item of a batch cannot be sent in this format. */
    final class UnfitItem extends Exception {
        private static final long serialVersionUID = 1L;

        UnfitItem(String reason) {
            super(reason, null, false, false);
        }
    }

    Request encode(List<T> items) throws UnfitItem;

    ItemKey key(T item);

    /** Whether the body of a response tells of failures. */
    boolean isLambda();
}
