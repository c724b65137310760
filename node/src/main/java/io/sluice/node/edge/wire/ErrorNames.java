package io.sluice.node.edge.wire;

import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.edge.wire.shape.ServiceModel;
import io.sluice.node.edge.wire.shape.ServiceModel.Fault;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Names of a service's errors on the wire. Names and statuses of errors in the model come from there. Errors of AWS's
 * framework are in no model and are listed here.
 */
final class ErrorNames {
    private static final int BAD_REQUEST = 400;
    private static final int FORBIDDEN = 403;
    private static final int TOO_LARGE = 413;
    private static final int INTERNAL = 500;
    private static final int UNAVAILABLE = 503;

    private final ServiceModel model;
    private final String ownNamespace;
    private final String frameNamespace;

    /** Creates the names for a service. Services with awsJson 1.1 have error names without a namespace. */
    ErrorNames(ServiceModel model) {
        boolean bare = model.json() == ServiceModel.Json.V1_1;
        this.model = model;
        this.ownNamespace = bare ? "" : "com.amazonaws." + model.name().toLowerCase(Locale.ROOT) + "#";
        this.frameNamespace = bare ? "" : "com.amazon.coral.service#";
    }

    /** Converts the error of a call. */
    WireError of(ApiError error) {
        ErrorShape shape = error.shape();
        if (shape == ErrorShape.VALIDATION) {
            return invalid(error.text());
        }
        Fault known = modelled(shape);
        if (known != null) {
            return new WireError(
                    ownNamespace + known.shape(), known.code(), known.status(), known.sender(), error.text());
        }
        String text = error.text();
        return switch (shape) {
            case INVALID_PARAMETER_VALUE ->
                sender("InvalidParameterValueException", "InvalidParameterValue", BAD_REQUEST, text);
            case MISSING_PARAMETER ->
                sender("MissingRequiredParameterException", "MissingParameter", BAD_REQUEST, text);
            case ACCESS_DENIED,
                    MISSING_AUTHENTICATION_TOKEN,
                    UNRECOGNIZED_CLIENT,
                    INVALID_SIGNATURE,
                    REQUEST_EXPIRED,
                    EXPIRED_TOKEN -> sender(shape.shapeName(), shape.queryCode(), FORBIDDEN, text);
            case INCOMPLETE_SIGNATURE -> sender(shape.shapeName(), shape.queryCode(), BAD_REQUEST, text);
            case INTERNAL_FAILURE -> frame("InternalFailure", "InternalFailure", INTERNAL, false, text);
            // Reported as a server error, so that SDKs retry; the caller cannot fix any of these.
            case SERVICE_UNAVAILABLE, REQUEST_TIMEOUT, REQUEST_THROTTLED, BROWSE_BUSY -> unavailable(text);
            // Also retried a few times: space may be freed, or another node may take over leadership.
            case INSUFFICIENT_STORAGE ->
                frame("InsufficientStorageException", shape.queryCode(), UNAVAILABLE, false, text);
            default -> sender(shape.shapeName(), shape.queryCode(), BAD_REQUEST, text);
        };
    }

    /** The node cannot answer now; the client may retry. */
    WireError unavailable(String text) {
        return frame("ServiceUnavailableException", "ServiceUnavailable", UNAVAILABLE, false, text);
    }

    /** The request does not conform to the protocol. */
    WireError unreadable(String text) {
        return sender("SerializationException", "MalformedInput", BAD_REQUEST, text);
    }

    /** The request violates constraints of the model. */
    WireError invalid(String text) {
        return sender("ValidationException", "ValidationError", BAD_REQUEST, text);
    }

    WireError unknownOperation(String action) {

        String text = action.isEmpty() ? "" : "The action " + action + " is not valid for this endpoint.";
        return sender("UnknownOperationException", "InvalidAction", BAD_REQUEST, text);
    }

    WireError denied(String text) {
        return sender("AccessDeniedException", "AccessDenied", FORBIDDEN, text);
    }

    /** The request is larger than any valid request of the service. */
    WireError tooLarge(int bytesMax) {
        return sender(
                "RequestEntityTooLargeException",
                "RequestEntityTooLarge",
                TOO_LARGE,
                "Request size exceeds " + bytesMax + " bytes.");
    }

    /** For an operation that AWS has and Sluice does not. */
    WireError unsupported(String action) {
        return sender(
                "UnknownOperationException", "InvalidAction", BAD_REQUEST, "Sluice does not support " + action + ".");
    }

    /** SNS and Kinesis end every name with "Exception". SNS has its own name for a denial, Kinesis for throttling. */
    private @Nullable Fault modelled(ErrorShape shape) {
        Fault known = model.errors().get(shape.shapeName());
        String other = switch (shape) {
            case ACCESS_DENIED -> "AuthorizationError";
            case REQUEST_THROTTLED -> "ProvisionedThroughputExceeded";
            default -> shape.shapeName();
        };
        return known != null ? known : model.errors().get(other + "Exception");
    }

    private WireError sender(String type, String code, int status, String text) {
        return frame(type, code, status, true, text);
    }

    private WireError frame(String type, String code, int status, boolean sender, String text) {
        return new WireError(frameNamespace + type, code, status, sender, text);
    }
}
