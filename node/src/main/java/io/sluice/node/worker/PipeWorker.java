package io.sluice.node.worker;

import com.google.common.util.concurrent.MoreExecutors;
import io.sluice.node.api.resource.LocatedResource;
import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.edge.creator.Permit;
import io.sluice.node.edge.stream.group.GroupServices;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.OwnedPipe;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.model.stream.PipeOwner;
import io.sluice.node.model.stream.PipeRoute;
import io.sluice.node.worker.pipe.PipeContext;
import io.sluice.node.worker.pipe.PipeHealth;
import io.sluice.node.worker.pipe.PipeLoop;
import io.sluice.node.worker.pipe.ShardFollower;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;

/**
 * This node as a member of a pipe's consumer group, for one version of the pipe's settings. It runs the pipe's loop on
 * the shards that it is given, as long as policies permit the pipe.
 */
final class PipeWorker {
    private final GroupServices services;
    private final PipeServices shared;
    private final Pipe pipe;
    private final PipeHealth health;
    private final Executor serial;
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    private volatile boolean started;

    // Confined to serial. Invariant: it gets a loop at most once, after it has joined, and never once it is draining.
    private final ShardFollower shards;
    private Optional<PipeLoop<?>> loop = Optional.empty();
    private Optional<OwnedPipe> owned = Optional.empty();
    private Optional<Permit> permit = Optional.empty();
    private boolean active;
    private boolean paused;
    private boolean draining;

    PipeWorker(PipeServices shared, Pipe pipe, PipeHealth health) {
        this.services = shared.groups();
        this.shared = shared;
        this.pipe = pipe;
        this.health = health;
        this.paused = pipe.paused();
        this.serial = MoreExecutors.newSequentialExecutor(services.local().readers());
        this.shards = new ShardFollower(health, () -> serial.execute(this::activate), () -> finish(PipeLoop::abort));
    }

    /** This node's catalog may be behind, so the leader is asked whether the joined pipe is still this one. */
    void start() {
        started = true;
        LocatedResource inCatalog = new LocatedResource(pipe.sourceResource(), pipe.source(), TabletId.CATALOG);
        ConsumerCommand.Join join = shared.sessions()
                .joining(
                        inCatalog,
                        pipe.group(),
                        shared.node().value(),
                        shared.sessions().nodeTimeoutMillis());
        CompletableFuture<LocatedResource> located = pipe.route() instanceof PipeRoute.FromQueue
                ? services.listedQueue(pipe.account(), pipe.sourceName())
                : CompletableFuture.completedFuture(inCatalog);
        var unused = located.thenCompose(found -> reportEndedSteps())
                .thenCompose(reported -> services.execute(join))
                .thenCompose(joined -> isCurrent(inCatalog))
                .thenAcceptAsync(
                        current -> {
                            if (!draining && current) {
                                shards.follow(shared.sessions().open(inCatalog, join, shards, serial));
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

    /** Before it joins, or the same step could end this node again first. */
    private CompletableFuture<Void> reportEndedSteps() {

        return Futures.each(
                shared.steps().takeEnded(pipe),
                position ->
                        services.execute(new ConsumerCommand.ReportPipe(pipe.source(), pipe.group(), "", position)));
    }

    /** Also reads the settings of the pipe's resource. */
    private CompletableFuture<Boolean> isCurrent(LocatedResource source) {
        if (pipe.owner().isEmpty()) {
            return services.pipes(services.step(), pipe.source())
                    .thenApply(all -> all.stream().anyMatch(this::isUnchanged));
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
        serial.execute(() -> {
            if (permit.isPresent() && mayRun() != active) {
                activate();
            }
            loop.ifPresent(PipeLoop::tick);
        });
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
        return CompletableFuture.allOf()
                .thenComposeAsync(now -> CompletableFuture.allOf(shards.leave(), drained), serial);
    }

    private void finish(Function<PipeLoop<?>, CompletableFuture<Void>> how) {
        draining = true;
        if (!started) {
            drained.complete(null);
        }
        loop.ifPresent(running -> {
            var unused = how.apply(running).thenRun(() -> drained.complete(null));
        });
    }

    private void activate() {
        active = mayRun();
        loop.ifPresent(running -> running.setActive(active));
    }

    /** Only a node that would deliver asks for the permission, and reports a refusal. */
    private boolean mayRun() {
        return !paused
                && shards.hasShards()
                && !draining
                && permit.map(this::isGranted).orElse(true);
    }

    private boolean isGranted(Permit asked) {
        boolean granted = asked.isGranted();
        if (granted) {
            health.permitted();
        } else {
            asked.refusal().ifPresent(health::refused);
        }
        return granted;
    }

    private void run(LocatedResource source) {
        var context = new PipeContext(
                services,
                pipe,
                owned,
                source,
                shards,
                health,
                shared.steps(),
                serial,
                shared.clockNanos(),
                shared.permissions());
        permit = shared.permissions()
                .map(permissions -> new Permit(() -> permissions.ofPipe(pipe, source), shared.clockNanos()));
        loop = Optional.of(new PipeLoops(context, shared).open());
        loop.ifPresent(PipeLoop::start);
    }
}
