package io.sluice.node.edge.wire;

import io.sluice.node.edge.wire.shape.Structure;
import java.util.Optional;

/**
 * An error in the terms of AWS's protocols.
 *
 * @param type name in JSON, with an optional namespace and {@code #} before it
 * @param code name in the query protocol
 * @param status HTTP status
 * @param sender whether the client caused the error
 * @param text message for people; empty if AWS sends none
 * @param details further members of the error in JSON
 */
record WireError(String type, String code, int status, boolean sender, String text, Optional<Structure> details) {
    WireError(String type, String code, int status, boolean sender, String text) {
        this(type, code, status, sender, text, Optional.empty());
    }

    WireError with(Optional<Structure> further) {
        return new WireError(type, code, status, sender, text, further);
    }
}
