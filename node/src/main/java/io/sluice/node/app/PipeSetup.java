package io.sluice.node.app;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.app.config.NodeConfig;
import io.sluice.node.edge.channel.ChannelDestinations;
import io.sluice.node.edge.channel.ChannelEndpoint;
import io.sluice.node.edge.delivery.DeliveryServices;
import io.sluice.node.edge.delivery.DeliverySink;
import io.sluice.node.edge.delivery.DeliveryThreads;
import io.sluice.node.edge.delivery.bucket.Buckets;
import io.sluice.node.edge.firehose.FirehoseDestinations;
import io.sluice.node.edge.firehose.FirehoseEndpoint;
import io.sluice.node.edge.out.ProviderClients;
import io.sluice.node.edge.pipe.handler.HandlerCalls;
import io.sluice.node.edge.queue.QueueEndpoint;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.edge.resource.ServiceEndpoint;
import io.sluice.node.edge.stream.StreamEndpoint;
import io.sluice.node.edge.stream.group.GroupEndpoint;
import io.sluice.node.edge.stream.group.PipeServices;
import io.sluice.node.edge.stream.group.ResourceSinks;
import io.sluice.node.edge.stream.shard.PipeResources;
import io.sluice.node.edge.streamqueue.ReferenceSink;
import io.sluice.node.edge.streamqueue.StreamQueueEndpoint;
import io.sluice.node.edge.wire.shape.AwsModels;
import io.sluice.node.model.ResourceKind;

/** Builds the services that run on pipes: consumer groups and handlers, Firehose, channels, and queues on streams. */
record PipeSetup(
        GroupEndpoint groups, ServiceEndpoint firehose, ServiceEndpoint channels, ServiceEndpoint streamQueues) {
    /** What they are built on. */
    record Parts(
            NodeConfig config,
            ReplicationServices.Running running,
            AccessSetup access,
            ProviderClients providers,
            QueueEndpoint queues,
            StreamEndpoint streams,
            AwsModels models) {}

    static PipeSetup of(Parts parts, MeterRegistry meters, ShutdownSequence shutdown) {
        ReplicationServices.Running running = parts.running();
        String account = parts.access().developmentCaller().account();
        HandlerCalls calls = new HandlerCalls(parts.providers()::handlers, running.outbound(), running.memory());
        Buckets buckets = parts.config().firehose().open(account);
        // With a share of their own, large requests to endpoints that hang leave room for handlers.
        HandlerCalls posts = new HandlerCalls(parts.providers()::handlers, running.outbound(), running.memory());
        DeliveryServices deliveries = new DeliveryServices(buckets, new DeliveryThreads(), posts, running.memory());
        shutdown.add("deliveries", deliveries.threads()::close);
        var destinations = new FirehoseDestinations(
                parts.access().seal(), parts.config().edge().region());
        var sinks = new ResourceSinks(
                ReferenceSink::new,
                context -> new DeliverySink(
                        deliveries,
                        context,
                        context.owned().pipe().isOf(ResourceKind.CHANNEL)
                                ? ChannelDestinations::compile
                                : version -> destinations.compile(context.owned(), version)));
        var pipes = new PipeServices(
                parts.queues().pipeSources(), calls, parts.providers()::mayPost, account, meters, sinks);
        GroupEndpoint groups = parts.streams().groups(running.members().self(), QueueRouting.POLICIES, pipes);
        PipeResources resources = parts.streams().resources();
        return new PipeSetup(
                groups,
                new FirehoseEndpoint(
                        parts.streams(), groups.services(), pipes, destinations, buckets, parts.models()::firehose),
                new ChannelEndpoint(groups.services(), resources, buckets, parts.models()::kinesis),
                new StreamQueueEndpoint(
                        groups.services(),
                        resources,
                        parts.queues().routing(),
                        parts.queues().receipts(),
                        parts.models()::kinesis));
    }
}
