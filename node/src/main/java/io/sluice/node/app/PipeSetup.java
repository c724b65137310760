package io.sluice.node.app;

import io.micrometer.core.instrument.MeterRegistry;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.sluice.node.app.config.NodeConfig;
import io.sluice.node.app.config.NodeConfig.RemoteSettings;
import io.sluice.node.app.tls.TrustedAuthorities;
import io.sluice.node.edge.channel.ChannelEndpoint;
import io.sluice.node.edge.creator.WorkPermissions;
import io.sluice.node.edge.firehose.FirehoseEndpoint;
import io.sluice.node.edge.queue.QueueEndpoint;
import io.sluice.node.edge.queue.routing.QueueRouting;
import io.sluice.node.edge.resource.ServiceEndpoint;
import io.sluice.node.edge.resource.ServiceParts;
import io.sluice.node.edge.stream.StreamEndpoint;
import io.sluice.node.edge.stream.group.GroupEndpoint;
import io.sluice.node.edge.stream.group.HandlerAccess;
import io.sluice.node.edge.stream.shard.PipeResources;
import io.sluice.node.edge.streamqueue.StreamQueueEndpoint;
import io.sluice.node.edge.wire.shape.AwsModels;
import io.sluice.node.worker.PipeServices;
import io.sluice.node.worker.PipeWorkers;
import io.sluice.node.worker.firehose.DeliveryBudget;
import io.sluice.node.worker.firehose.DeliveryServices;
import io.sluice.node.worker.firehose.Destinations;
import io.sluice.node.worker.firehose.FirehoseDestinations;
import io.sluice.node.worker.link.Remote;
import io.sluice.node.worker.link.RemoteCredentials;
import io.sluice.node.worker.link.Remotes;
import io.sluice.node.worker.outbound.HttpPoster;
import io.sluice.node.worker.outbound.ProviderClients;
import io.sluice.node.worker.pipe.RunningSteps;
import io.sluice.node.worker.pipe.StepFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.X509TrustManager;
import org.slf4j.LoggerFactory;

/** Builds the services that run on pipes: consumer groups and handlers, Firehose, channels, and queues on streams. */
record PipeSetup(
        GroupEndpoint groups,
        PipeWorkers workers,
        ServiceEndpoint firehose,
        ServiceEndpoint channels,
        ServiceEndpoint streamQueues) {
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** Ten messages of 1 MiB, with the escapes of JSON. */
    private static final int RESPONSE_BYTES_MAX = 32 << 20;

    /** What they are built on. */
    record Parts(
            NodeConfig config,
            ReplicationServices.Running running,
            ServiceParts shared,
            AccessSetup access,
            ProviderClients providers,
            QueueEndpoint queues,
            StreamEndpoint streams,
            AwsModels models,
            Optional<WorkPermissions> permissions) {}

    static PipeSetup of(Parts parts, MeterRegistry meters, ShutdownSequence shutdown) throws StartException {
        ReplicationServices.Running running = parts.running();
        String account = parts.access().developmentCaller().account();
        var destinations = new Destinations(
                new FirehoseDestinations(
                        parts.access().seal(), parts.config().edge().region()),
                parts.config().firehose().open(account));
        ExecutorService writers = Executors.newCachedThreadPool(new DefaultThreadFactory("delivery", true));
        shutdown.add("deliveries", writers::shutdownNow);
        var remotes = new Remotes(
                openRemotes(parts.config(), writers, shutdown),
                account,
                parts.queues(),
                running.outbound(),
                parts.shared(),
                writers);
        var handlers = new HandlerAccess(
                parts.providers()::mayPost, remotes, account, parts.access().seal());
        GroupEndpoint groups = parts.streams()
                .groups(
                        QueueRouting.POLICIES,
                        handlers,
                        meters,
                        parts.config().raft().electionTimeoutMax());
        var pipes = new PipeServices(
                groups.services(),
                groups.sessions(),
                parts.queues().consuming(),
                new DeliveryServices(destinations, new DeliveryBudget(running.memory(), writers)),
                remotes,
                parts.providers().handlers(),
                parts.access().seal(),
                running.outbound(),
                runningSteps(parts.config().dataDir()),
                meters,
                running.members().self(),
                System::nanoTime,
                parts.permissions());
        PipeResources resources = parts.streams().resources();
        return new PipeSetup(
                groups,
                new PipeWorkers(pipes),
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

    private static Map<String, Remote> openRemotes(NodeConfig config, Executor threads, ShutdownSequence shutdown)
            throws StartException {
        Map<String, Remote> remotes = new HashMap<>();
        for (RemoteSettings given : config.remotes()) {
            HttpPoster http = HttpPoster.trusting(authorities(given), CONNECT_TIMEOUT, RESPONSE_BYTES_MAX);
            shutdown.add("remote-" + given.name(), http::close);
            var credentials = new RemoteCredentials(given.profile(), threads);
            remotes.put(given.name(), new Remote(given.url(), given.region(), credentials, http, given.accounts()));
        }
        return remotes;
    }

    private static Optional<X509TrustManager> authorities(RemoteSettings remote) throws StartException {
        try {
            return remote.caFile().isEmpty()
                    ? Optional.empty()
                    : Optional.of(TrustedAuthorities.systemAnd(Path.of(remote.caFile())));
        } catch (IOException e) {
            throw new StartException(ExitCode.CONFIG, "remotes: " + remote.name() + ": " + e.getMessage(), e);
        }
    }

    /** A node must start on a full disk too. It then cannot tell whether a pipe has ended it. */
    private static RunningSteps runningSteps(Path dataDir) {
        try {
            // The file stays open, and its thread runs, until the process ends: the last steps end during its stop.
            return StepFile.open(
                    FileChannel.open(
                            dataDir.resolve("pipe-steps"),
                            StandardOpenOption.CREATE,
                            StandardOpenOption.READ,
                            StandardOpenOption.WRITE),
                    Executors.newSingleThreadExecutor(new DefaultThreadFactory("pipe-steps", true)));
        } catch (IOException e) {
            LoggerFactory.getLogger(PipeSetup.class).warn("cannot note the steps of pipes: {}", e.toString());
            return new RunningSteps(ByteBuffer.allocate(RunningSteps.BYTES), any -> {});
        }
    }
}
