package io.sluice.node.edge.queue.consume;

import io.sluice.api.v1.ConsumeResponse;
import io.sluice.node.api.call.ApiError;
import org.jspecify.annotations.Nullable;

/**
 * What the parts of a consumer's stream need from it. All methods except {@link #inOrder} must be called in the
 * stream's {@code SynchronizationContext}.
 */
interface ConsumeStream {
    /** Runs a task after all earlier ones. Can be called from any thread. */
    void inOrder(Runnable event);

    /** Whether the transport accepts more messages without buffering them. */
    boolean isReady();

    /** Whether the stream has ended or is closing. */
    boolean isOver();

    /** Whether the stream is ready to receive the client's next request. */
    boolean listens();

    void send(ConsumeResponse response);

    /** Ends the stream with this error. */
    void fail(ApiError error);

    /** Continues polling and reading requests after a change of state. */
    void proceed();

    /** Why the caller may not extend or release messages; null if it may. */
    @Nullable
    ApiError visibilityDenial();
}
