package io.sluice.node.worker;

import com.google.common.util.concurrent.MoreExecutors;
import io.sluice.api.v1.ConsumeStreamResponse;
import io.sluice.api.v1.ShardRecord;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.edge.call.ApiError;
import io.sluice.node.edge.resource.LocatedResource;
import io.sluice.node.edge.stream.group.GroupServices;
import io.sluice.node.edge.stream.group.GroupSession;
import io.sluice.node.edge.stream.group.GroupSessions;
import io.sluice.node.edge.stream.group.HandlerSettings;
import io.sluice.node.edge.stream.group.SessionPeer;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.ResourceKind;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.OwnedPipe;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.PipeHandler;
import io.sluice.node.model.stream.PipeOwner;
import io.sluice.node.worker.enqueue.QueueSink;
import io.sluice.node.worker.handler.HandlerSink;
import io.sluice.node.worker.handler.KinesisFormat;
import io.sluice.node.worker.handler.MessageFormat;
import io.sluice.node.worker.handler.RequestFormat;
import io.sluice.node.worker.outbound.WebhookSignature;
import io.sluice.node.worker.pipe.PipeHealth;
import io.sluice.node.worker.pipe.PipeLoop;
import io.sluice.node.worker.pipe.PipeShare;
import io.sluice.node.worker.pipe.PlanSink;
import io.sluice.node.worker.pipe.RecordFilter;
import io.sluice.node.worker.pipe.ResourceSinks;
import io.sluice.node.worker.pipe.Sink;
import io.sluice.node.worker.source.PlanSource;
import io.sluice.node.worker.source.QueueSource;
import io.sluice.node.worker.source.StreamSource;
import java.time.Duration;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * This node as a member of a pipe's group, for one version of the pipe's settings. It runs the pipe's loop on the
 * shards that it is given.
 */
final class PipeWorker implements SessionPeer {
    private final GroupServices services;
    private final PipeServices shared;
    private final Pipe pipe;
    private final PipeHealth health;
    private final Executor serial;
    private final CompletableFuture<Void> drained = new CompletableFuture<>();

    // Confined to serial, and present once it has joined.
    private Optional<GroupSession> session = Optional.empty();
    private Optional<PipeLoop<?>> loop = Optional.empty();
    private Optional<OwnedPipe> owned = Optional.empty();
    private PipeShare share = new PipeShare.OfQueue();
    private boolean paused;
    private boolean draining;

    PipeWorker(GroupServices services, PipeServices shared, Pipe pipe, PipeHealth health) {
        this.services = services;
        this.shared = shared;
        this.pipe = pipe;
        this.health = health;
        this.paused = pipe.paused();
        this.serial = MoreExecutors.newSequentialExecutor(services.local().readers());
    }

    /** This node's catalog may be behind, so the leader is asked whether the joined pipe is still this one. */
    void start(GroupSessions sessions, NodeId node) {
        LocatedResource inCatalog = new LocatedResource(pipe.sourceResource(), pipe.source(), TabletId.CATALOG);
        ConsumerCommand.Join join =
                sessions.joining(inCatalog, pipe.group(), node.value(), GroupSession.TIMEOUT_MILLIS_MIN);
        CompletableFuture<LocatedResource> located = pipe.fromQueue()
                ? services.listedQueue(pipe.account(), pipe.sourceName())
                : CompletableFuture.completedFuture(inCatalog);
        var unused = located.thenCompose(found -> services.execute(join))
                .thenCompose(joined -> isCurrent(inCatalog))
                .thenAcceptAsync(
                        current -> {
                            if (!draining && current) {
                                session = Optional.of(sessions.open(inCatalog, join, this, serial));
                                run(located.join());
                            }
                        },
                        serial)
                .whenCompleteAsync(
                        (joined, thrown) -> {
                            if (loop.isEmpty()) {
                                drained.complete(null);
                            }
                        },
                        serial);
    }

    /** Also reads the settings of the pipe's resource. */
    private CompletableFuture<Boolean> isCurrent(LocatedResource source) {
        if (pipe.owner().isEmpty()) {
            return services.query(services.step(), source, new ConsumerQuery.ListPipes(), ConsumerReply.Pipes.class)
                    .thenApply(all -> all.pipes().stream().anyMatch(this::isUnchanged));
        }
        PipeOwner owner = pipe.owner().get();
        return services.query(
                        services.step(),
                        source,
                        new ConsumerQuery.FindResources(owner.kind(), pipe.account(), owner.id()),
                        ConsumerReply.Resources.class)
                .thenApplyAsync(
                        reply -> {
                            owned = reply.found().stream()
                                    .filter(one -> isUnchanged(one.pipe()))
                                    .findFirst();
                            return owned.isPresent();
                        },
                        serial);
    }

    private boolean isUnchanged(Pipe current) {
        return current.hasSettingsOf(pipe) && current.paused() == pipe.paused();
    }

    Pipe pipe() {
        return pipe;
    }

    /** Whether it has no batch and will take none, so that another worker may take its place. */
    boolean isDrained() {
        return drained.isDone();
    }

    void setPaused(boolean changed) {
        serial.execute(() -> {
            paused = changed;
            activate();
        });
    }

    void tick() {
        serial.execute(() -> loop.ifPresent(PipeLoop::tick));
    }

    /**
     * Lets the running deliveries end. It stays a member until its successor joins under the same name, so that no
     * other node begins beside it.
     */
    CompletableFuture<Void> drain() {
        serial.execute(() -> finish(PipeLoop::drain));
        return drained;
    }

    /** Aborts the running deliveries, and leaves the group. */
    CompletableFuture<?> stop() {
        return CompletableFuture.allOf().thenComposeAsync(now -> leave(), serial);
    }

    private CompletableFuture<Void> leave() {
        CompletableFuture<?> left = session.isPresent() ? session.get().leave() : CompletableFuture.allOf();
        ended(GroupSession.unavailable("The node is stopping."));
        return CompletableFuture.allOf(left, drained);
    }

    @Override
    public int recordsMax() {
        return share.recordsMax();
    }

    /** Its batches have reservations of their own. */
    @Override
    public boolean isReady() {
        return true;
    }

    @Override
    public int readsMax() {
        return share.readsMax();
    }

    @Override
    public void send(ConsumeStreamResponse response) {
        boolean before = share.mayDeliver();
        share.accept(response);
        if (share.mayDeliver() != before) {
            activate();
        }
    }

    @Override
    public void ended(ApiError reason) {
        share.ended();
        finish(PipeLoop::abort);
    }

    private void finish(Function<PipeLoop<?>, CompletableFuture<Void>> how) {
        draining = true;
        loop.ifPresent(running -> {
            var unused = how.apply(running).thenRun(() -> drained.complete(null));
        });
    }

    private void activate() {
        loop.ifPresent(running -> running.setActive(!paused && share.mayDeliver()));
    }

    private void run(LocatedResource source) {
        loop = Optional.of(newLoop(source));
        loop.ifPresent(PipeLoop::start);
        activate();
    }

    private PipeLoop<?> newLoop(LocatedResource source) {
        if (pipe.handler().isPresent()) {
            return toHandler(source, pipe.handler().get());
        }
        LongSupplier groupId = () -> session.orElseThrow().groupId();
        if (owned.isEmpty()) {
            return toQueue(new QueueSink(services, pipe, groupId, serial));
        }
        var context = new ResourceSinks.Context(services, owned.get(), source, groupId, health, serial);
        if (pipe.isOf(ResourceKind.STREAM_QUEUE)) {
            return toQueue(shared.sinks().references().apply(context));
        }
        PlanSink sink = shared.sinks().deliveries().apply(context);
        PlanSource plans = new PlanSource(context, session.orElseThrow(), sink::newBatch);
        share = plans;
        return new PipeLoop<>(plans, sink, health, serial);
    }

    private PipeLoop<?> toQueue(Sink<ShardRecord> sink) {
        var reading = new StreamSource.Settings(
                pipe.sourceResource(), QueueSink.RECORDS_MAX, Duration.ZERO, any -> true, 0, "");
        return ofStream(reading, sink);
    }

    private PipeLoop<?> toHandler(LocatedResource source, PipeHandler handler) {
        HandlerSettings settings = new HandlerSettings(handler, source.name());
        String region = services.parts().region();
        health.setCallTimeout(settings.timeout());
        if (pipe.fromQueue()) {
            var receiving = new QueueSource.Settings(settings.batchSize(), settings.window(), pipe.group());
            return new PipeLoop<>(
                    new QueueSource(shared.queues(), source, receiving, health, serial),
                    sink(settings, new MessageFormat(region, settings)),
                    health,
                    serial);
        }
        var reading = new StreamSource.Settings(
                source.name(),
                settings.batchSize(),
                settings.window(),
                RecordFilter.of(pipe)::passesWhole,
                handler.attemptsMax(),
                handler.deadLetterQueue());
        return ofStream(reading, sink(settings, new KinesisFormat(region, source.name())));
    }

    private PipeLoop<?> ofStream(StreamSource.Settings reading, Sink<ShardRecord> sink) {
        StreamSource source = new StreamSource(services, () -> session.orElseThrow(), reading, health, serial);
        share = source;
        return new PipeLoop<>(source, sink, health, serial);
    }

    private <T> Sink<T> sink(HandlerSettings settings, RequestFormat<T> format) {
        WebhookSignature signature = new WebhookSignature(Base64.getDecoder().decode(pipe.secret()));
        return new HandlerSink<>(
                shared.calls(), settings, format, signature, services.parts().clockMillis(), serial);
    }
}
