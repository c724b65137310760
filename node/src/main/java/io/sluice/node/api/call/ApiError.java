package io.sluice.node.api.call;

import com.google.protobuf.Message;
import java.util.Optional;

/**
 * The error that a caller gets, independent of the protocol.
 *
 * @param text the message; AWS's wording where AWS has one
 * @param details a response of the same service, whose members the AWS protocol adds to the error
 */
public record ApiError(ErrorShape shape, String text, Optional<Message> details) {
    public ApiError(ErrorShape shape, String text) {
        this(shape, text, Optional.empty());
    }

    /** Whether the caller is at fault and the same call would fail again. */
    public boolean senderFault() {
        return shape.senderFault();
    }
}
