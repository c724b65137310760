package io.sluice.node.edge.call;

import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import java.util.Optional;

/** The errors of commands that a tablet has refused for their request id. */
public final class RequestIdErrors {
    private RequestIdErrors() {}

    /** Throws such a refusal, and returns any other reply. */
    public static Reply check(Reply reply) {
        if (reply instanceof Reply.Rejected rejected) {
            of(rejected.code()).ifPresent(error -> {
                throw new ApiFailure(error);
            });
        }
        return reply;
    }

    public static Optional<ApiError> of(RejectionCode code) {
        return switch (code) {
            case REQUEST_ID_REUSED ->
                Optional.of(new ApiError(
                        ErrorShape.IDEMPOTENT_PARAMETER_MISMATCH,
                        "The request id was already used for a request with other content."
                                + " Give each call its own id."));
            case REQUEST_ID_EXPIRED ->
                Optional.of(new ApiError(
                        ErrorShape.REQUEST_ID_EXPIRED,
                        "A request with this request id was executed, in whole or in part, and its response is gone."));
            case REQUEST_IDS_FULL ->
                Optional.of(new ApiError(
                        ErrorShape.REQUEST_THROTTLED,
                        "Request is throttled: the tablet remembers too many request ids."));
            default -> Optional.empty();
        };
    }
}
