package io.sluice.node.edge.stream;

import io.sluice.api.v1.CreateStreamRequest;
import io.sluice.api.v1.DisableEnhancedMonitoringRequest;
import io.sluice.api.v1.DisableEnhancedMonitoringResponse;
import io.sluice.api.v1.EnableEnhancedMonitoringRequest;
import io.sluice.api.v1.EnableEnhancedMonitoringResponse;
import io.sluice.api.v1.StartStreamEncryptionRequest;
import io.sluice.api.v1.StartStreamEncryptionResponse;
import io.sluice.api.v1.StopStreamEncryptionRequest;
import io.sluice.api.v1.StopStreamEncryptionResponse;
import io.sluice.api.v1.UpdateMaxRecordSizeRequest;
import io.sluice.api.v1.UpdateMaxRecordSizeResponse;
import io.sluice.api.v1.UpdateStreamModeRequest;
import io.sluice.api.v1.UpdateStreamModeResponse;
import io.sluice.api.v1.UpdateStreamOptionsRequest;
import io.sluice.api.v1.UpdateStreamOptionsResponse;
import io.sluice.api.v1.UpdateStreamRecordDistributionStrategyRequest;
import io.sluice.api.v1.UpdateStreamRecordDistributionStrategyResponse;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.call.ApiOperation;
import io.sluice.node.api.stream.StreamErrors;
import io.sluice.node.command.Reply;
import io.sluice.node.command.StreamCommand;
import io.sluice.node.command.StreamReply;
import io.sluice.node.edge.stream.put.RecordBatcher;
import io.sluice.node.edge.stream.shard.StreamRouting;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceName;
import io.sluice.node.model.stream.StreamSetting;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Validates and changes the optional settings of streams. Other nodes follow within a second. */
record StreamSettings(StreamRouting routing, boolean hasTier) {
    private static final int RECORD_KIB_MAX = 10_240;
    private static final int KEY_CHARS_MAX = 2_048;
    /** Each is stored as a flag of its own. */
    private static final List<String> METRICS = List.of(
            "IncomingBytes",
            "IncomingRecords",
            "OutgoingBytes",
            "OutgoingRecords",
            "WriteProvisionedThroughputExceeded",
            "ReadProvisionedThroughputExceeded",
            "IteratorAgeMilliseconds");

    static SortedMap<String, String> initial(CreateStreamRequest request) {
        SortedMap<String, String> settings = new TreeMap<>(flag(StreamSetting.ON_DEMAND, !request.hasShardCount()));
        if (request.hasMaxRecordSizeInKiB()) {
            settings.putAll(recordSize(request.getMaxRecordSizeInKiB()));
        }
        if (!request.getRecordDistributionStrategy().isEmpty() && isAuto(request.getRecordDistributionStrategy())) {
            StreamErrors.require(!request.hasShardCount(), StreamErrors.AUTO_NEEDS_ON_DEMAND);
            settings.putAll(flag(StreamSetting.AUTO_DISTRIBUTION, true));
        }
        settings.values().removeIf(String::isEmpty);
        return settings;
    }

    static List<String> metrics(Map<String, String> settings) {
        return METRICS.stream().filter(settings::containsKey).toList();
    }

    CompletableFuture<UpdateStreamModeResponse> setMode(ApiCall call, UpdateStreamModeRequest request) {
        String mode = StreamErrors.oneOf(
                "streamModeDetails.streamMode",
                request.getStreamModeDetails().getStreamMode(),
                "ON_DEMAND",
                "PROVISIONED");
        return set(
                        call,
                        routing.name(call, "", request.getStreamArn()),
                        request.getRequestId(),
                        flag(StreamSetting.ON_DEMAND, mode.equals("ON_DEMAND")))
                .thenApply(before -> UpdateStreamModeResponse.getDefaultInstance());
    }

    CompletableFuture<UpdateMaxRecordSizeResponse> setRecordSize(ApiCall call, UpdateMaxRecordSizeRequest request) {
        return set(
                        call,
                        routing.name(call, "", request.getStreamArn()),
                        request.getRequestId(),
                        recordSize(request.getMaxRecordSizeInKiB()))
                .thenApply(before -> UpdateMaxRecordSizeResponse.getDefaultInstance());
    }

    CompletableFuture<UpdateStreamRecordDistributionStrategyResponse> setDistribution(
            ApiCall call, UpdateStreamRecordDistributionStrategyRequest request) {
        return set(
                        call,
                        routing.name(call, "", request.getStreamArn()),
                        request.getRequestId(),
                        flag(StreamSetting.AUTO_DISTRIBUTION, isAuto(request.getRecordDistributionStrategy())))
                .thenApply(before -> UpdateStreamRecordDistributionStrategyResponse.getDefaultInstance());
    }

    CompletableFuture<EnableEnhancedMonitoringResponse> enableMetrics(
            ApiCall call, EnableEnhancedMonitoringRequest request) {
        ResourceName name = routing.name(call, request.getStreamName(), request.getStreamArn());
        Map<String, String> added = metricFlags(request.getShardLevelMetricsList(), "true");
        return set(call, name, request.getRequestId(), added)
                .thenApply(before -> EnableEnhancedMonitoringResponse.newBuilder()
                        .setStreamName(name.name())
                        .setStreamArn(routing.arn(name))
                        .addAllCurrentShardLevelMetrics(metrics(before))
                        .addAllDesiredShardLevelMetrics(METRICS.stream()
                                .filter(metric -> before.containsKey(metric) || added.containsKey(metric))
                                .toList())
                        .build());
    }

    CompletableFuture<DisableEnhancedMonitoringResponse> disableMetrics(
            ApiCall call, DisableEnhancedMonitoringRequest request) {
        ResourceName name = routing.name(call, request.getStreamName(), request.getStreamArn());
        Map<String, String> removed = metricFlags(request.getShardLevelMetricsList(), "");
        return set(call, name, request.getRequestId(), removed)
                .thenApply(before -> DisableEnhancedMonitoringResponse.newBuilder()
                        .setStreamName(name.name())
                        .setStreamArn(routing.arn(name))
                        .addAllCurrentShardLevelMetrics(metrics(before))
                        .addAllDesiredShardLevelMetrics(metrics(before).stream()
                                .filter(metric -> !removed.containsKey(metric))
                                .toList())
                        .build());
    }

    CompletableFuture<StartStreamEncryptionResponse> setKey(ApiCall call, StartStreamEncryptionRequest request) {
        checkKey(request.getEncryptionType(), request.getKeyId());
        return set(
                        call,
                        routing.name(call, request.getStreamName(), request.getStreamArn()),
                        request.getRequestId(),
                        Map.of(StreamSetting.KEY_ID.name(), request.getKeyId()))
                .thenApply(before -> StartStreamEncryptionResponse.getDefaultInstance());
    }

    CompletableFuture<StopStreamEncryptionResponse> removeKey(ApiCall call, StopStreamEncryptionRequest request) {
        checkKey(request.getEncryptionType(), request.getKeyId());
        ResourceName name = routing.name(call, request.getStreamName(), request.getStreamArn());
        return routing.locate(call, name)
                .thenCompose(stream -> routing.describe(call, stream, false))
                .thenCompose(found -> {
                    // A retry finds no key, and gets the reply to its first attempt.
                    StreamErrors.require(
                            List.of("", request.getKeyId())
                                    .contains(found.definition().get(StreamSetting.KEY_ID)),
                            "Invalid keyId.");
                    return set(call, name, request.getRequestId(), flag(StreamSetting.KEY_ID, false));
                })
                .thenApply(before -> {
                    StreamErrors.require(
                            before.containsKey(StreamSetting.KEY_ID.name()),
                            "Stream " + StreamErrors.named(name) + " is not encrypted.");
                    return StopStreamEncryptionResponse.getDefaultInstance();
                });
    }

    CompletableFuture<UpdateStreamOptionsResponse> setOptions(ApiCall call, UpdateStreamOptionsRequest request) {
        ResourceName name = routing.name(call, request.getStreamName(), "");
        Map<String, String> settings = new TreeMap<>();
        if (request.hasRateLimits()) {
            settings.putAll(flag(StreamSetting.RATE_LIMITS, request.getRateLimits()));
        }
        if (request.hasPermanentIterators()) {
            settings.putAll(flag(StreamSetting.PERMANENT_ITERATORS, request.getPermanentIterators()));
        }
        if (request.hasLocalRetentionSeconds()) {
            settings.put(StreamSetting.LOCAL_RETENTION.name(), localRetention(request.getLocalRetentionSeconds()));
        }
        CompletableFuture<?> retained = request.getUnlimitedRetention()
                ? retainForever(call, name, request.getRequestId())
                : CompletableFuture.allOf();
        return retained.thenCompose(done -> set(call, name, request.getRequestId(), settings))
                .thenApply(before -> UpdateStreamOptionsResponse.getDefaultInstance());
    }

    private String localRetention(long seconds) {
        StreamErrors.require(
                seconds >= 0 && seconds <= TimeUnit.HOURS.toSeconds(Limits.RETENTION_HOURS_MAX),
                "The local retention is at most 365 days, or 0 for no tiering.");
        StreamErrors.require(hasTier || seconds == 0, "A local retention needs tier.location on every node.");

        return Long.toString(seconds);
    }

    private CompletableFuture<Reply> retainForever(ApiCall call, ResourceName name, String requestId) {
        return routing.locate(call, name)
                .thenCompose(stream -> routing.change(
                                call,
                                stream,
                                requestId,
                                ApiOperation.INCREASE_RETENTION,
                                new StreamCommand.ChangeRetention(stream.id(), Limits.RETENTION_HOURS_UNLIMITED, true))
                        .thenCompose(changed -> routing.setUp(call, stream, changed)));
    }

    /** Completes with the former settings. */
    private CompletableFuture<SortedMap<String, String>> set(
            ApiCall call, ResourceName name, String requestId, Map<String, String> settings) {
        return routing.locate(call, name)
                .thenCompose(stream -> routing.change(
                        call,
                        stream,
                        requestId,
                        ApiOperation.CONFIGURE_STREAM,
                        new StreamCommand.Configure(stream.id(), "", new TreeMap<>(settings))))
                .thenApply(reply -> ((StreamReply.Configured) reply).before());
    }

    private static Map<String, String> flag(StreamSetting setting, boolean on) {
        return Map.of(setting.name(), on ? "true" : "");
    }

    private static boolean isAuto(String strategy) {
        return StreamErrors.oneOf("recordDistributionStrategy", strategy, "AUTO", "USER_PARTITION_KEY")
                .equals("AUTO");
    }

    private static Map<String, String> recordSize(int kib) {
        if (kib < RecordBatcher.RECORD_KIB_DEFAULT || kib > RECORD_KIB_MAX) {
            throw StreamErrors.violation("maxRecordSizeInKiB", "have value between 1024 and " + RECORD_KIB_MAX);
        }
        return Map.of(StreamSetting.RECORD_KIB_MAX.name(), Integer.toString(kib));
    }

    private static Map<String, String> metricFlags(List<String> names, String value) {
        if (names.isEmpty() || !names.stream().allMatch(name -> name.equals("ALL") || METRICS.contains(name))) {
            throw StreamErrors.violation("shardLevelMetrics", "have ALL or some of " + METRICS);
        }
        return METRICS.stream()
                .filter(metric -> names.contains("ALL") || names.contains(metric))
                .collect(Collectors.toMap(metric -> metric, metric -> value));
    }

    private static void checkKey(String type, String key) {
        StreamErrors.require(type.equals("KMS"), "EncryptionType must be KMS.");
        if (key.isEmpty() || key.length() > KEY_CHARS_MAX) {
            throw StreamErrors.violation("keyId", "have length between 1 and " + KEY_CHARS_MAX);
        }
    }
}
