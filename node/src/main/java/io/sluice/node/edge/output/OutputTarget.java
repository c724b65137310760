package io.sluice.node.edge.output;

import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.model.Output;

/**
 * A queue or a topic with its settings and its room, as they were read a moment ago. The target would check a send or a
 * publish in its own log. An output must pass before its input is deleted, so the same rules check it here.
 * Thread-safe.
 */
interface OutputTarget {
    String NO_KEY = "An output cannot have an idempotency key. It needs none, because it is sent once.";

    /** Checks and encodes an output. Throws {@link ApiFailure} if the target would refuse it. */
    Output accept(io.sluice.api.v1.Output given, String sender);

    static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new ApiFailure(ErrorShape.INVALID_PARAMETER_VALUE, otherwise);
        }
    }
}
