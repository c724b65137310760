package io.sluice.node.edge.call;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.sluice.node.api.call.ApiError;
import io.sluice.node.api.call.ErrorShape;

/** The only place that maps errors to gRPC statuses: the text becomes the description, the error name a trailer. */
public final class StatusMapping {
    /** Trailer with AWS's error name, for example {@code QueueDoesNotExist}. */
    public static final Metadata.Key<String> ERROR_CODE =
            Metadata.Key.of("sluice-error-code", Metadata.ASCII_STRING_MARSHALLER);

    /** Clients take 8 KiB of trailers, and an error may quote a long input. */
    private static final int TEXT_BYTES_MAX = 6_000;

    /** Percent-encoding makes at most this many bytes of a character. */
    private static final int ESCAPED_BYTES = 9;

    private StatusMapping() {}

    public static Status status(ApiError error) {
        return code(error.shape()).toStatus().withDescription(shortened(error.text()));
    }

    public static Metadata trailers(ApiError error) {
        Metadata trailers = new Metadata();
        trailers.put(ERROR_CODE, error.shape().shapeName());
        return trailers;
    }

    /** Status and trailers as an exception for stream observers. */
    public static StatusRuntimeException exception(ApiError error) {
        return status(error).asRuntimeException(trailers(error));
    }

    /** Whether the error concerns the caller's credentials or permissions and not the request. */
    public static boolean refusesCaller(ApiError error) {
        Status.Code code = code(error.shape());
        return code == Status.Code.PERMISSION_DENIED || code == Status.Code.UNAUTHENTICATED;
    }

    private static Status.Code code(ErrorShape shape) {
        return switch (shape) {
            case QUEUE_DOES_NOT_EXIST, RESOURCE_NOT_FOUND, NOT_FOUND -> Status.Code.NOT_FOUND;
            case ACCESS_DENIED -> Status.Code.PERMISSION_DENIED;
            case MISSING_AUTHENTICATION_TOKEN,
                    UNRECOGNIZED_CLIENT,
                    INVALID_IDENTITY_TOKEN,
                    EXPIRED_TOKEN,
                    INCOMPLETE_SIGNATURE,
                    INVALID_SIGNATURE,
                    REQUEST_EXPIRED -> Status.Code.UNAUTHENTICATED;
            case QUEUE_NAME_EXISTS, RESOURCE_IN_USE -> Status.Code.ALREADY_EXISTS;
            case QUEUE_DELETED_RECENTLY,
                    CONDITIONAL_CHECK_FAILED,
                    TRANSACTION_CANCELED,
                    PURGE_QUEUE_IN_PROGRESS,
                    MESSAGE_NOT_INFLIGHT,
                    OVER_LIMIT,
                    TOPIC_LIMIT_EXCEEDED,
                    SUBSCRIPTION_LIMIT_EXCEEDED,
                    FILTER_POLICY_LIMIT_EXCEEDED,
                    TAG_LIMIT_EXCEEDED,
                    LIMIT_EXCEEDED,
                    EXPIRED_ITERATOR,
                    SEARCH_IN_PROGRESS,
                    MESSAGE_UNREADABLE,
                    REQUEST_ID_EXPIRED,
                    INVALID_STATE,
                    CONCURRENT_MODIFICATION,
                    REPLAY_LIMIT_EXCEEDED,
                    ENDPOINT_DISABLED,
                    PLATFORM_APPLICATION_DISABLED,
                    VERIFICATION,
                    DRY_RUN_OPERATION -> Status.Code.FAILED_PRECONDITION;
            case UNSUPPORTED_OPERATION -> Status.Code.UNIMPLEMENTED;
            case RECEIPT_HANDLE_IS_INVALID,
                    INVALID_PARAMETER_VALUE,
                    MISSING_PARAMETER,
                    INVALID_PARAMETER,
                    VALIDATION,
                    INVALID_ARGUMENT,
                    INVALID_ATTRIBUTE_NAME,
                    INVALID_ATTRIBUTE_VALUE,
                    INVALID_MESSAGE_CONTENTS,
                    BATCH_ENTRY_IDS_NOT_DISTINCT,
                    BATCH_REQUEST_TOO_LONG,
                    EMPTY_BATCH_REQUEST,
                    INVALID_BATCH_ENTRY_ID,
                    IDEMPOTENT_PARAMETER_MISMATCH,
                    TOO_MANY_ENTRIES_IN_BATCH_REQUEST -> Status.Code.INVALID_ARGUMENT;
            case REQUEST_THROTTLED, THROUGHPUT_EXCEEDED, BROWSE_BUSY, INSUFFICIENT_STORAGE ->
                Status.Code.RESOURCE_EXHAUSTED;
            case SERVICE_UNAVAILABLE -> Status.Code.UNAVAILABLE;
            case REQUEST_TIMEOUT -> Status.Code.DEADLINE_EXCEEDED;
            case INTERNAL_FAILURE -> Status.Code.INTERNAL;
        };
    }

    private static String shortened(String text) {
        int bytes = 0;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            bytes += c >= ' ' && c < '~' && c != '%' ? 1 : ESCAPED_BYTES;
            if (bytes > TEXT_BYTES_MAX) {
                return text.substring(0, i) + "...";
            }
        }
        return text;
    }
}
