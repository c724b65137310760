package io.sluice.node.app;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.node.app.config.NodeConfig;
import io.sluice.node.edge.channel.ChannelEndpoint;
import io.sluice.node.edge.firehose.FirehoseEndpoint;
import io.sluice.node.edge.queue.QueueEndpoint;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.edge.resource.ServiceEndpoint;
import io.sluice.node.edge.stream.StreamEndpoint;
import io.sluice.node.edge.stream.group.GroupEndpoint;
import io.sluice.node.edge.stream.group.HandlerAccess;
import io.sluice.node.edge.stream.shard.PipeResources;
import io.sluice.node.edge.streamqueue.StreamQueueEndpoint;
import io.sluice.node.edge.wire.shape.AwsModels;
import io.sluice.node.worker.PipeServices;
import io.sluice.node.worker.PipeWorkers;
import io.sluice.node.worker.enqueue.ReferenceSink;
import io.sluice.node.worker.firehose.DeliveryServices;
import io.sluice.node.worker.firehose.DeliverySink;
import io.sluice.node.worker.firehose.DeliveryThreads;
import io.sluice.node.worker.firehose.Destinations;
import io.sluice.node.worker.firehose.FirehoseDestinations;
import io.sluice.node.worker.firehose.bucket.Buckets;
import io.sluice.node.worker.handler.HandlerCalls;
import io.sluice.node.worker.outbound.ProviderClients;
import io.sluice.node.worker.pipe.ResourceSinks;

/** Builds the services that run on pipes: consumer groups and handlers, Firehose, channels, and queues on streams. */
record PipeSetup(
        GroupEndpoint groups,
        PipeWorkers workers,
        ServiceEndpoint firehose,
        ServiceEndpoint channels,
        ServiceEndpoint streamQueues) {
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
        var destinations = new Destinations(
                new FirehoseDestinations(
                        parts.access().seal(), parts.config().edge().region()),
                buckets);
        var sinks = new ResourceSinks(
                ReferenceSink::new,
                context -> new DeliverySink(
                        deliveries, context, version -> destinations.compile(context.owned(), version)));
        var handlers = new HandlerAccess(parts.providers()::mayPost, account);
        GroupEndpoint groups = parts.streams().groups(QueueRouting.POLICIES, handlers, meters);
        PipeResources resources = parts.streams().resources();
        return new PipeSetup(
                groups,
                new PipeWorkers(
                        groups.services(),
                        new PipeServices(parts.queues().consuming(), calls, meters, sinks),
                        groups.sessions(),
                        running.members().self()),
                new FirehoseEndpoint(
                        parts.streams(),
                        groups.services(),
                        handlers,
                        destinations,
                        parts.access().seal(),
                        parts.models()::firehose),
                new ChannelEndpoint(groups.services(), resources, destinations, parts.models()::kinesis),
                new StreamQueueEndpoint(
                        groups.services(),
                        resources,
                        parts.queues().routing(),
                        parts.queues().receipts(),
                        parts.models()::kinesis));
    }
}
