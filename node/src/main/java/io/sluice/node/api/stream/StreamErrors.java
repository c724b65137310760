package io.sluice.node.api.stream;

import io.sluice.node.api.call.ApiFailure;
import io.sluice.node.api.call.ErrorShape;
import io.sluice.node.api.resource.PageTokens;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.StreamDefinition;
import java.util.List;

/** Errors of streams in the words of Kinesis. */
public final class StreamErrors {
    public static final String INVALID_TOKEN = "Invalid NextToken.";
    private static final int TOKEN_CHARS_MAX = 320;
    public static final String AUTO_NEEDS_ON_DEMAND =
            "RecordDistributionStrategy AUTO requires the On-Demand StreamMode.";

    private StreamErrors() {}

    public static ApiFailure invalid(String text) {
        return new ApiFailure(ErrorShape.INVALID_ARGUMENT, text);
    }

    public static void require(boolean condition, String text) {
        if (!condition) {
            throw invalid(text);
        }
    }

    /** A constraint of the service model; AWS's protocols have checked most of them, gRPC has not. */
    public static ApiFailure violation(String field, String constraint) {
        return new ApiFailure(
                ErrorShape.VALIDATION,
                "1 validation error detected: Value at '" + field + "' failed to satisfy constraint: Member must "
                        + constraint);
    }

    /** The page size that a request asks for, reduced to {@code pageMax}. */
    public static int limit(boolean given, int value, int pageMax) {
        if (given && value < 1) {
            throw violation("limit", "have value greater than or equal to 1");
        }
        return given ? Math.min(value, pageMax) : pageMax;
    }

    public static String named(ResourceName stream) {
        return stream.name() + " under account " + stream.account();
    }

    private static String noun(ResourceName resource) {
        return switch (resource.kind()) {
            case DELIVERY_STREAM -> "Firehose ";
            case STREAM_QUEUE -> "Queue ";
            case CHANNEL -> "Channel ";
            default -> "Stream ";
        };
    }

    public static ApiFailure missing(ResourceName stream) {
        return new ApiFailure(ErrorShape.RESOURCE_NOT_FOUND, noun(stream) + named(stream) + " not found.");
    }

    public static ApiFailure missingShard(ResourceName stream, int shard) {
        return new ApiFailure(
                ErrorShape.RESOURCE_NOT_FOUND,
                "Shard " + ShardIds.of(shard) + " in stream " + named(stream) + " does not exist");
    }

    private static ApiFailure unknownShard(ResourceName stream, String id) {
        return new ApiFailure(
                ErrorShape.RESOURCE_NOT_FOUND, "Could not find shard " + id + " in stream " + named(stream) + ".");
    }

    /** The index of a shard, or throws if the text is no shard id. */
    public static int shardIndex(ResourceName stream, String id) {
        return ShardIds.parse(id).orElseThrow(() -> unknownShard(stream, id));
    }

    public static ApiFailure missingConsumer(ResourceName stream, String consumer) {
        return new ApiFailure(
                ErrorShape.RESOURCE_NOT_FOUND,
                "Consumer " + consumer + " under stream: " + stream.name() + " , account " + stream.account()
                        + " not found.");
    }

    public static ApiFailure rateExceeded(ResourceName stream, int shard) {
        return new ApiFailure(
                ErrorShape.THROUGHPUT_EXCEEDED,
                "Rate exceeded for shard " + ShardIds.of(shard) + " in stream " + named(stream) + ".");
    }

    /** Some SDKs send whole seconds. */
    public static void requireCreatedAt(long millis, ResourceName stream, StreamDefinition definition) {
        if (millis / 1000 != definition.createdMillis() / 1000) {
            throw new ApiFailure(
                    ErrorShape.RESOURCE_NOT_FOUND,
                    "Stream " + named(stream) + " with creation time " + millis + " not found.");
        }
    }

    public static String oneOf(String field, String value, String... allowed) {
        if (!List.of(allowed).contains(value)) {
            throw violation(field, "satisfy enum value set: " + List.of(allowed));
        }
        return value;
    }

    /** The text in a page token. */
    public static String position(String token) {
        return PageTokens.after(token, TOKEN_CHARS_MAX, invalid(INVALID_TOKEN).error())
                .orThrow();
    }

    public static boolean isRejected(Reply reply, RejectionCode code) {
        return reply instanceof Reply.Rejected rejected && rejected.code() == code;
    }

    public static ApiFailure exists(ResourceName stream) {
        return new ApiFailure(ErrorShape.RESOURCE_IN_USE, noun(stream) + named(stream) + " already exists.");
    }

    public static void stopIfDryRun(boolean dryRun, String operation) {
        if (dryRun) {
            throw new ApiFailure(
                    ErrorShape.DRY_RUN_OPERATION,
                    "DryRunOperation validation succeeded while calling " + operation
                            + " operation.: Request would have succeeded, but DryRun flag is set.");
        }
    }

    /** The reply as the given type, or throws its rejection. */
    public static <R extends Reply> R expect(Class<R> type, Reply reply, ResourceName stream) {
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
                invalid(noun(stream) + named(stream) + " cannot have more than " + Limits.TAGS_MAX + " tags.");
            case TOO_MANY -> new ApiFailure(ErrorShape.LIMIT_EXCEEDED, "The cluster has no room for more streams.");
            case TOO_MANY_SHARDS ->
                new ApiFailure(
                        ErrorShape.LIMIT_EXCEEDED,
                        "A stream can have at most " + Limits.SHARDS_MAX + " open shards, and " + Limits.SHARDS_KEPT_MAX
                                + " with the closed ones that have not expired.");
            case SHARD_MISSING -> unknownShard(stream, ShardIds.of(Integer.parseInt(rejected.detail())));
            case SHARD_CLOSED ->
                invalid("Shard " + ShardIds.of(Integer.parseInt(rejected.detail())) + " in stream " + named(stream)
                        + " has already been merged or split, and thus is not eligible for merging or splitting.");
            case CONSUMER_MISSING -> missingConsumer(stream, rejected.detail());
            case CONSUMER_GROUP_MISSING ->
                new ApiFailure(ErrorShape.RESOURCE_NOT_FOUND, group(rejected, stream) + " not found.");
            case CONSUMER_GROUP_EXISTS ->
                new ApiFailure(ErrorShape.RESOURCE_IN_USE, group(rejected, stream) + " already exists.");
            case CONSUMER_GROUP_IN_USE ->
                new ApiFailure(ErrorShape.RESOURCE_IN_USE, group(rejected, stream) + " has members. Stop them first.");
            case STREAM_IN_USE ->
                new ApiFailure(
                        ErrorShape.RESOURCE_IN_USE,
                        "Stream " + named(stream) + " has queues or channels. Delete them first.");
            case NOT_ON_DEMAND -> invalid("Queues and channels need a stream in the On-Demand StreamMode.");
            case VERSION_CHANGED ->
                new ApiFailure(
                        ErrorShape.CONCURRENT_MODIFICATION,
                        "The settings have been changed meanwhile. Their version is " + rejected.detail() + ".");
            case LIMIT_REACHED,
                    BYTES_QUOTA_REACHED,
                    RESOURCES_QUOTA_REACHED,
                    PIPES_QUOTA_REACHED,
                    SHARDS_QUOTA_REACHED -> new ApiFailure(ErrorShape.LIMIT_EXCEEDED, rejected.detail());
            case ATTRIBUTE_INVALID -> invalid(AUTO_NEEDS_ON_DEMAND);
            case UPLOAD_REFUSED ->
                new ApiFailure(
                        ErrorShape.REQUEST_THROTTLED, "Request is throttled: too many large records are on their way.");
            case RECORDS_DAMAGED ->
                new ApiFailure(
                        ErrorShape.SERVICE_UNAVAILABLE,
                        "A file with these records is damaged, and is being repaired from another node.");
            case NOT_READY ->
                new ApiFailure(
                        ErrorShape.SERVICE_UNAVAILABLE,
                        "Not possible now: "
                                + (rejected.detail().isEmpty() ? "a replica is not ready" : rejected.detail()) + ".");
            default -> new IllegalStateException("not a rejection of streams: " + rejected);
        };
    }

    private static String group(Reply.Rejected rejected, ResourceName stream) {
        String name = rejected.detail();
        return (name.startsWith(Pipe.GROUP_PREFIX)
                        ? "Pipe " + name.substring(Pipe.GROUP_PREFIX.length())
                        : "Consumer group " + name)
                + (stream.kind() == ResourceKind.QUEUE ? " of queue " : " of stream ")
                + named(stream);
    }
}
