package io.sluice.node.edge.stream;

import io.sluice.api.v1.ListShardsRequest;
import io.sluice.api.v1.ListShardsResponse;
import io.sluice.api.v1.ShardFilter;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.resource.PageTokens;
import io.sluice.node.api.stream.ShardIds;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.edge.stream.shard.ShardMaps;
import io.sluice.node.edge.stream.shard.StreamRouting;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.stream.ShardPlacement;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** ListShards. A page token holds the stream's ARN, the next shard and the filter. */
record ShardListing(StreamRouting routing) {
    private static final Pattern TOKEN = Pattern.compile("(\\S+) (\\d{1,9}) ([A-Z_]*) (\\d{1,18})");

    private record Selection(ResourceName stream, int from, String type, long millis) {
        boolean takes(ShardPlacement shard, long horizonMillis) {
            return shard.index() >= from
                    && switch (type) {
                        case "AT_LATEST" -> shard.closedMillis() == Long.MAX_VALUE;
                        case "AT_TRIM_HORIZON" -> wasOpen(shard, horizonMillis);
                        case "AT_TIMESTAMP" -> wasOpen(shard, Math.max(millis, horizonMillis));
                        case "FROM_TIMESTAMP" -> shard.closedMillis() >= millis;
                        default -> true;
                    };
        }

        ShardMaps.ArchiveRange archived(long horizonMillis, int count) {
            long since = type.equals("AT_LATEST")
                    ? Long.MAX_VALUE
                    : Math.max(horizonMillis, type.endsWith("TIMESTAMP") ? millis : 0);
            return new ShardMaps.ArchiveRange(from, since, type.startsWith("AT_") ? since : Long.MAX_VALUE, count);
        }

        /** At the moment of a reshard only the parents count, so that the result covers each hash key once. */
        private static boolean wasOpen(ShardPlacement shard, long millis) {
            return (shard.parents().isEmpty() || shard.openedMillis() < millis) && millis <= shard.closedMillis();
        }
    }

    CompletableFuture<ListShardsResponse> list(ApiCall call, ListShardsRequest request) {
        Selection wanted = select(call, request);
        int limit = StreamErrors.limit(request.hasMaxResults(), request.getMaxResults(), Limits.SHARDS_MAX);
        return routing.locate(call, wanted.stream)
                .thenCompose(stream -> routing.maps().load(stream, call.deadlineNanos()))
                .thenCompose(map -> routing.maps()
                        .withArchived(map, wanted.archived(map.horizonMillis(), limit + 1), call.deadlineNanos()))
                .thenApply(map -> {
                    if (request.hasStreamCreationTimestamp()) {
                        StreamErrors.requireCreatedAt(
                                request.getStreamCreationTimestamp(), wanted.stream, map.definition());
                    }
                    List<ShardPlacement> shards = map.retained()
                            .filter(shard -> wanted.takes(shard, map.horizonMillis()))
                            .toList();
                    return ListShardsResponse.newBuilder()
                            .addAllShards(shards.stream()
                                    .limit(limit)
                                    .map(map::describe)
                                    .toList())
                            .setNextToken(
                                    shards.size() > limit
                                            ? token(wanted, shards.get(limit).index())
                                            : "")
                            .build();
                });
    }

    static int after(String shardId) {
        return shardId.isEmpty()
                ? 0
                : ShardIds.parse(shardId).orElseThrow(() -> StreamErrors.invalid("Invalid shard id " + shardId)) + 1;
    }

    private String token(Selection wanted, int next) {
        return PageTokens.of(
                routing.arn(wanted.stream) + " " + next + " " + wanted.type + " " + Math.max(0, wanted.millis));
    }

    private Selection select(ApiCall call, ListShardsRequest request) {
        Optional<ResourceName> named =
                request.getStreamName().isEmpty() && request.getStreamArn().isEmpty()
                        ? Optional.empty()
                        : Optional.of(routing.name(call, request.getStreamName(), request.getStreamArn()));
        if (request.getNextToken().isEmpty()) {
            ShardFilter filter = request.getShardFilter();
            return new Selection(
                    named.orElseThrow(() -> StreamErrors.invalid("Either NextToken or StreamName should be provided.")),
                    Math.max(after(request.getExclusiveStartShardId()), firstSelected(filter)),
                    filter.getType(),
                    filter.getTimestamp());
        }
        Matcher token = TOKEN.matcher(StreamErrors.position(request.getNextToken()));
        StreamErrors.require(token.matches(), StreamErrors.INVALID_TOKEN);
        ResourceName stream = routing.name(call, "", token.group(1));
        StreamErrors.require(named.orElse(stream).equals(stream), "NextToken does not match the provided StreamName.");
        return new Selection(stream, Integer.parseInt(token.group(2)), token.group(3), Long.parseLong(token.group(4)));
    }

    private static int firstSelected(ShardFilter filter) {
        return switch (filter.getType()) {
            case "", "AT_TRIM_HORIZON", "FROM_TRIM_HORIZON", "AT_LATEST" -> 0;
            case "AT_TIMESTAMP", "FROM_TIMESTAMP" -> {
                StreamErrors.require(
                        filter.hasTimestamp(),
                        "Timestamp must be provided when the ShardFilter Type is AT_TIMESTAMP or FROM_TIMESTAMP.");
                yield 0;
            }
            case "AFTER_SHARD_ID" -> {
                StreamErrors.require(
                        !filter.getShardId().isEmpty(),
                        "ShardId must be provided when the ShardFilter Type is AFTER_SHARD_ID.");
                yield after(filter.getShardId());
            }
            default -> throw StreamErrors.violation("shardFilter.type", "be a type of shard filter");
        };
    }
}
