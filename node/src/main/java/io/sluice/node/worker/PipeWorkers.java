package io.sluice.node.worker;

import io.sluice.node.cluster.routing.Futures;
import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.edge.stream.group.GroupServices;
import io.sluice.node.edge.stream.group.GroupSession;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.stream.Pipe;
import io.sluice.node.worker.pipe.PipeHealth;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps one worker on this node for each pipe of the catalog, with the pipe's present settings. */
public final class PipeWorkers {
    private static final Logger LOG = LoggerFactory.getLogger(PipeWorkers.class);
    private static final int TICKS_PER_FOLLOW = 4;

    /** How long a stopping node takes to give back the messages of the calls that it closes. */
    private static final Duration LEAVE_MAX = Duration.ofSeconds(1);

    private final GroupServices services;
    private final PipeServices shared;

    private final Map<Key, Running> running = new ConcurrentHashMap<>();
    private boolean stopped;
    private CompletableFuture<Void> following = CompletableFuture.allOf();
    private long ticks;

    private record Key(ResourceId source, String name) {}

    private record Running(PipeWorker worker, PipeHealth health) {}

    public PipeWorkers(PipeServices shared) {
        this.services = shared.groups();
        this.shared = shared;
    }

    public void start() {
        var unused = services.parts()
                .timer()
                .scheduleWithFixedDelay(this::tick, 0, GroupSession.TICK_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void tick() {
        try {
            running.values().forEach(one -> one.worker().tick());
            if (++ticks % TICKS_PER_FOLLOW == 0 && following.isDone()) {
                following = CompletableFuture.runAsync(
                        this::follow, services.local().readers());
            }
        } catch (RuntimeException e) {
            LOG.warn("cannot run pipes now, will retry", e);
        }
    }

    /** Reads this node's replica of the catalog, and so may block. */
    synchronized void follow() {
        Optional<ConsumerReply.Pipes> listed = stopped
                ? Optional.empty()
                : services.local().read(TabletId.CATALOG, new ConsumerQuery.ListPipes(), ConsumerReply.Pipes.class);
        if (listed.isEmpty()) {
            return;
        }
        Map<Key, Pipe> pipes = new HashMap<>();
        listed.get().pipes().forEach(pipe -> pipes.put(new Key(pipe.source(), pipe.name()), pipe));
        for (Key key : List.copyOf(running.keySet())) {
            if (!pipes.containsKey(key)) {
                Running deleted = Objects.requireNonNull(running.remove(key));
                var unused = deleted.worker().stop();
                deleted.health().close();
            }
        }
        Map<ResourceId, List<Pipe>> bySource =
                listed.get().pipes().stream().filter(Pipe::takesMessages).collect(Collectors.groupingBy(Pipe::source));
        pipes.forEach((key, pipe) -> follow(
                key,
                pipe,
                pipe.rivalAmong(bySource.getOrDefault(key.source(), List.of())).isPresent()));
    }

    private void follow(Key key, Pipe pipe, boolean hasRival) {
        Running before = running.get(key);
        PipeHealth health = before != null
                ? before.health()
                : new PipeHealth(pipe, shared.meters(), services.meters().pipeFailures(), shared.clockNanos());
        health.follow(pipe);
        if (hasRival && !pipe.isHalted()) {
            pauseForRival(pipe);
        }
        if (hasRival || pipe.isPausedAfterEnds()) {
            // A paused delivery stream still reads its records, so this pipe must not run at all.
            PipeWorker worker = before != null ? before.worker() : new PipeWorker(shared, pipe, health);
            running.put(key, new Running(worker, health));
            var unused = worker.stop();
            return;
        }
        if (before == null || before.worker().isDrained()) {
            PipeWorker worker = new PipeWorker(shared, pipe, health);
            running.put(key, new Running(worker, health));
            worker.start();
        } else if (before.worker().pipe().hasSettingsOf(pipe)) {
            before.worker().setPaused(pipe.paused());
        } else {
            var unused = before.worker().drain();
        }
        health.report(pipe.lastError()).ifPresent(error -> {
            var unused = services.execute(new ConsumerCommand.ReportPipe(pipe.source(), pipe.group(), error));
        });
    }

    /** An earlier format has allowed the pair. This node's catalog may be behind, so the leader is asked first. */
    private void pauseForRival(Pipe pipe) {
        var pause = new ConsumerCommand.PausePipe(pipe.source(), pipe.group(), true);
        var reason = new ConsumerCommand.ReportPipe(pipe.source(), pipe.group(), Pipe.HAS_RIVAL);
        var unused = services.pipes(services.step(), pipe.source()).thenAccept(all -> {
            if (all.contains(pipe) && pipe.rivalAmong(all).isPresent()) {
                var unusedReply = services.execute(pause).thenCompose(paused -> services.execute(reason));
            }
        });
    }

    /** Lets running calls end for at most so long, and closes the others. Blocks. */
    public void stop(Duration drainMax) {
        await(drain(), drainMax);
        await(leave(), LEAVE_MAX);
    }

    /** Begins no further batch. Completes when all are settled. */
    public synchronized CompletableFuture<?> drain() {
        stopped = true;
        return Futures.each(running.values(), one -> one.worker().drain());
    }

    /** Closes the calls that still run, and gives all shards to the other nodes. */
    public CompletableFuture<?> leave() {
        return Futures.each(running.values(), one -> one.worker().stop());
    }

    private static void await(CompletableFuture<?> step, Duration max) {
        step.exceptionally(thrown -> null)
                .completeOnTimeout(null, max.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
