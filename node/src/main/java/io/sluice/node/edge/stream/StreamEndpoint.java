package io.sluice.node.edge.stream;

import io.grpc.ServerServiceDefinition;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.api.v1.CreateStreamRequest;
import io.sluice.api.v1.StreamServiceGrpc;
import io.sluice.node.api.call.ApiCall;
import io.sluice.node.api.stream.GroupMeters;
import io.sluice.node.edge.resource.PolicyCache;
import io.sluice.node.edge.resource.ResourceRouting;
import io.sluice.node.edge.resource.ServiceBinder;
import io.sluice.node.edge.resource.ServiceEndpoint;
import io.sluice.node.edge.resource.ServiceParts;
import io.sluice.node.edge.stream.group.GroupEndpoint;
import io.sluice.node.edge.stream.group.GroupServices;
import io.sluice.node.edge.stream.group.HandlerAccess;
import io.sluice.node.edge.stream.put.PutOperations;
import io.sluice.node.edge.stream.read.IteratorOperations;
import io.sluice.node.edge.stream.read.ReadOperations;
import io.sluice.node.edge.stream.read.ShardSubscriptions;
import io.sluice.node.edge.stream.shard.LocalShards;
import io.sluice.node.edge.stream.shard.PendingDeliveries;
import io.sluice.node.edge.stream.shard.PipeResources;
import io.sluice.node.edge.stream.shard.ShardMaps;
import io.sluice.node.edge.stream.shard.StreamMeters;
import io.sluice.node.edge.stream.shard.StreamRouting;
import io.sluice.node.edge.stream.shard.Targets;
import io.sluice.node.model.ResourceKind;
import java.time.Duration;
import java.util.SortedMap;

/** The API of streams. */
public final class StreamEndpoint implements ServiceEndpoint {
    private final ServiceParts parts;
    private final StreamRouting routing;
    private final Targets targets;
    private final LocalShards local;
    private final PutOperations puts;
    private final IteratorOperations iterators;
    private final ReadOperations reads;
    private final ShardSubscriptions subscriptions;
    private final ReshardOperations shards;

    public StreamEndpoint(ServiceParts parts, LocalShards local, MeterRegistry registry) {
        StreamMeters meters = StreamMeters.of(registry);
        this.parts = parts;
        this.local = local;
        this.routing = new StreamRouting(parts, new ShardMaps(parts.router(), local, parts.clockMillis()));
        this.targets = new Targets(
                routing,
                parts.authorizer(PolicyCache.STREAMS),
                new PipeResources(routing, local, parts.authorizer(PolicyCache.STREAMS)));
        this.puts = new PutOperations(routing, local, meters);
        this.iterators = new IteratorOperations(routing, local.tier(), parts.clockMillis());
        this.reads = new ReadOperations(routing, local, parts.clockMillis(), meters);
        this.subscriptions = new ShardSubscriptions(parts, routing, targets, local, iterators, reads, meters);
        this.shards = new ReshardOperations(routing, local, parts.clockMillis());
    }

    @Override
    public ServerServiceDefinition bindService() {
        ServiceBinder service = parts.binder(StreamServiceGrpc.getServiceDescriptor(), ResourceKind.STREAM);
        bindStreams(service);
        bindRecords(service);
        bindSettings(service);
        return service.build();
    }

    @Override
    public void stopWaiting() {
        subscriptions.stop();
    }

    public PipeResources resources() {
        return targets.resources();
    }

    /** The service of consumer groups, which reads through this one. */
    public GroupEndpoint groups(
            PolicyCache.Source queuePolicies,
            HandlerAccess handlers,
            MeterRegistry meters,
            Duration electionTimeoutMax) {
        ResourceRouting queues = new ResourceRouting(parts.router(), parts.authorizer(queuePolicies));
        return new GroupEndpoint(
                new GroupServices(
                        parts, routing, local, iterators, reads, queues, GroupMeters.of(meters), electionTimeoutMax),
                handlers,
                resources());
    }

    public PutOperations puts() {
        return puts;
    }

    private void bindStreams(ServiceBinder service) {
        StreamLifecycle lifecycle = new StreamLifecycle(routing, new PendingDeliveries(parts, resources()));
        StreamDirectory directory = new StreamDirectory(routing);
        service.unary(StreamServiceGrpc.getCreateStreamMethod(), lifecycle::create);
        service.unary(StreamServiceGrpc.getDeleteStreamMethod(), lifecycle::delete);
        service.unary(StreamServiceGrpc.getIncreaseStreamRetentionPeriodMethod(), lifecycle::increaseRetention);
        service.unary(StreamServiceGrpc.getDecreaseStreamRetentionPeriodMethod(), lifecycle::decreaseRetention);
        service.unary(StreamServiceGrpc.getDescribeStreamMethod(), directory::describe);
        service.unary(StreamServiceGrpc.getDescribeStreamSummaryMethod(), directory::summarize);
        service.unary(StreamServiceGrpc.getListStreamsMethod(), directory::list);
        service.unary(StreamServiceGrpc.getDescribeLimitsMethod(), (call, request) -> directory.limits(call));
        service.unary(StreamServiceGrpc.getListShardsMethod(), new ShardListing(routing)::list);
        service.unary(StreamServiceGrpc.getSplitShardMethod(), shards::split);
        service.unary(StreamServiceGrpc.getMergeShardsMethod(), shards::merge);
        service.unary(StreamServiceGrpc.getUpdateShardCountMethod(), shards::scale);
        service.unary(StreamServiceGrpc.getDiagnoseStreamMethod(), shards::diagnose);
        service.unary(StreamServiceGrpc.getSpreadStreamMethod(), shards::spread);
    }

    private void bindRecords(ServiceBinder service) {
        ConsumerOperations consumers = new ConsumerOperations(routing, targets);
        service.unary(StreamServiceGrpc.getPutRecordMethod(), puts::put);
        service.unary(StreamServiceGrpc.getPutRecordsMethod(), puts::putAll);
        service.unary(StreamServiceGrpc.getGetShardIteratorMethod(), iterators::get);
        service.unary(StreamServiceGrpc.getGetRecordsMethod(), reads::get);
        service.unary(StreamServiceGrpc.getRegisterStreamConsumerMethod(), consumers::register);
        service.unary(StreamServiceGrpc.getDeregisterStreamConsumerMethod(), consumers::deregister);
        service.unary(StreamServiceGrpc.getDescribeStreamConsumerMethod(), consumers::describe);
        service.unary(StreamServiceGrpc.getListStreamConsumersMethod(), consumers::list);
        service.events(
                StreamServiceGrpc.getSubscribeToShardMethod(),
                (call, request) -> targets.consumer(call, request.getConsumerArn())
                        .thenCompose(consumer -> subscriptions.open(call, consumer, request)));
    }

    private void bindSettings(ServiceBinder service) {
        StreamTags tags = new StreamTags(routing, targets);
        StreamSettings settings = new StreamSettings(routing, local.tier().isConfigured());
        StreamPolicies policies = new StreamPolicies(routing, targets);
        BillingOperations billing = new BillingOperations(routing);
        service.unary(StreamServiceGrpc.getAddTagsToStreamMethod(), tags::add);
        service.unary(StreamServiceGrpc.getRemoveTagsFromStreamMethod(), tags::remove);
        service.unary(StreamServiceGrpc.getListTagsForStreamMethod(), tags::list);
        service.unary(StreamServiceGrpc.getTagResourceMethod(), tags::addByArn);
        service.unary(StreamServiceGrpc.getUntagResourceMethod(), tags::removeByArn);
        service.unary(StreamServiceGrpc.getListTagsForResourceMethod(), tags::listByArn);
        service.unary(StreamServiceGrpc.getUpdateStreamModeMethod(), settings::setMode);
        service.unary(StreamServiceGrpc.getUpdateMaxRecordSizeMethod(), settings::setRecordSize);
        service.unary(StreamServiceGrpc.getUpdateStreamRecordDistributionStrategyMethod(), settings::setDistribution);
        service.unary(StreamServiceGrpc.getEnableEnhancedMonitoringMethod(), settings::enableMetrics);
        service.unary(StreamServiceGrpc.getDisableEnhancedMonitoringMethod(), settings::disableMetrics);
        service.unary(StreamServiceGrpc.getStartStreamEncryptionMethod(), settings::setKey);
        service.unary(StreamServiceGrpc.getStopStreamEncryptionMethod(), settings::removeKey);
        service.unary(StreamServiceGrpc.getUpdateStreamOptionsMethod(), settings::setOptions);
        service.unary(StreamServiceGrpc.getPutResourcePolicyMethod(), policies::put);
        service.unary(StreamServiceGrpc.getGetResourcePolicyMethod(), policies::get);
        service.unary(StreamServiceGrpc.getDeleteResourcePolicyMethod(), policies::delete);
        service.unary(StreamServiceGrpc.getDescribeAccountSettingsMethod(), (call, request) -> billing.describe(call));
        service.unary(StreamServiceGrpc.getUpdateAccountSettingsMethod(), billing::update);
        service.unary(StreamServiceGrpc.getUpdateStreamWarmThroughputMethod(), (call, request) -> billing.warm(call));
    }

    /** Validates a stream without creating it, and returns its settings as they would be stored. */
    public static SortedMap<String, String> check(ApiCall call, CreateStreamRequest request) {
        StreamRouting.checked(call.account(), request.getStreamName());
        StreamLifecycle.shardCount(request);
        StreamTags.check(request.getTagsMap());
        return StreamSettings.initial(request);
    }
}
