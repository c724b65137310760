package io.sluice.node.edge.stream;

import io.sluice.node.command.Reply;
import io.sluice.node.edge.call.ApiFailure;
import io.sluice.node.edge.call.ErrorShape;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceName;

/** Errors of streams in the words of Kinesis. */
final class StreamErrors {
    private StreamErrors() {}

    static ApiFailure invalid(String text) {
        return new ApiFailure(ErrorShape.INVALID_ARGUMENT, text);
    }

    static void require(boolean condition, String text) {
        if (!condition) {
            throw invalid(text);
        }
    }

    /** A constraint of the service model; AWS's protocols have checked most of them, gRPC has not. */
    static ApiFailure violation(String field, String constraint) {
        return new ApiFailure(
                ErrorShape.VALIDATION,
                "1 validation error detected: Value at '" + field + "' failed to satisfy constraint: Member must "
                        + constraint);
    }

    /** The page size that a request asks for, reduced to {@code pageMax}. */
    static int limit(boolean given, int value, int pageMax) {
        if (given && value < 1) {
            throw violation("limit", "have value greater than or equal to 1");
        }
        return given ? Math.min(value, pageMax) : pageMax;
    }

    static String named(ResourceName stream) {
        return stream.name() + " under account " + stream.account();
    }

    static ApiFailure missing(ResourceName stream) {
        return new ApiFailure(ErrorShape.RESOURCE_NOT_FOUND, "Stream " + named(stream) + " not found.");
    }

    static ApiFailure missingShard(ResourceName stream, int shard) {
        return new ApiFailure(
                ErrorShape.RESOURCE_NOT_FOUND,
                "Shard " + ShardIds.of(shard) + " in stream " + named(stream) + " does not exist");
    }

    static ApiFailure exists(ResourceName stream) {
        return new ApiFailure(ErrorShape.RESOURCE_IN_USE, "Stream " + named(stream) + " already exists.");
    }

    static void stopIfDryRun(boolean dryRun, String operation) {
        if (dryRun) {
            throw new ApiFailure(
                    ErrorShape.DRY_RUN_OPERATION,
                    "DryRunOperation validation succeeded while calling " + operation
                            + " operation.: Request would have succeeded, but DryRun flag is set.");
        }
    }

    /** The reply as the given type, or throws its rejection. */
    static <R extends Reply> R expect(Class<R> type, Reply reply, ResourceName stream) {
        if (!(reply instanceof Reply.Rejected rejected)) {
            return type.cast(reply);
        }
        throw switch (rejected.code()) {
            case RESOURCE_MISSING -> missing(stream);
            case RESOURCE_EXISTS -> exists(stream);
            case RESOURCE_BUSY ->
                new ApiFailure(
                        ErrorShape.RESOURCE_IN_USE,
                        "Stream " + named(stream) + " not ACTIVE, instead in state UPDATING");
            case TOO_MANY_TAGS ->
                invalid("Stream " + named(stream) + " cannot have more than " + Limits.TAGS_MAX + " tags.");
            case TOO_MANY -> new ApiFailure(ErrorShape.LIMIT_EXCEEDED, "The cluster has no room for more streams.");
            case NOT_READY ->
                new ApiFailure(ErrorShape.SERVICE_UNAVAILABLE, "No tablet is ready to take a stream yet.");
            default -> new IllegalStateException("not a rejection of streams: " + rejected);
        };
    }
}
