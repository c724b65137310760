package io.sluice.node.worker;

import io.sluice.node.command.ConsumerCommand;
import io.sluice.node.command.ConsumerQuery;
import io.sluice.node.command.ConsumerReply;
import io.sluice.node.edge.stream.group.GroupServices;
import io.sluice.node.edge.stream.group.GroupSession;
import io.sluice.node.edge.stream.group.GroupSessions;
import io.sluice.node.model.Format;
import io.sluice.node.model.NodeId;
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
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps one worker on this node for each pipe of the catalog, with the pipe's present settings. */
public final class PipeWorkers {
    private static final Logger LOG = LoggerFactory.getLogger(PipeWorkers.class);
    private static final int TICKS_PER_FOLLOW = 4;

    /** How long a stopping node lets handlers finish, and how long it then takes to give back their messages. */
    private static final Duration DRAIN_MAX = Duration.ofSeconds(5);

    private static final Duration LEAVE_MAX = Duration.ofSeconds(1);

    private final GroupServices services;
    private final PipeServices shared;
    private final GroupSessions sessions;
    private final NodeId node;
    private final Map<Key, Running> running = new ConcurrentHashMap<>();
    private boolean stopped;
    private CompletableFuture<Void> following = CompletableFuture.allOf();
    private long ticks;

    private record Key(ResourceId source, String name) {}

    private record Running(PipeWorker worker, PipeHealth health) {}

    public PipeWorkers(GroupServices services, PipeServices shared, GroupSessions sessions, NodeId node) {
        this.services = services;
        this.shared = shared;
        this.sessions = sessions;
        this.node = node;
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
        pipes.forEach(this::follow);
    }

    private void follow(Key key, Pipe pipe) {
        Running before = running.get(key);
        PipeHealth health = before != null
                ? before.health()
                : new PipeHealth(pipe, shared.meters(), services.meters().pipeFailures(), System::nanoTime);
        health.setPaused(pipe.paused());
        if (before == null || before.worker().isDrained()) {
            PipeWorker worker = new PipeWorker(services, shared, pipe, health);
            running.put(key, new Running(worker, health));
            worker.start(sessions, node);
        } else if (before.worker().pipe().hasSettingsOf(pipe)) {
            before.worker().setPaused(pipe.paused());
        } else {
            var unused = before.worker().drain();
        }
        if (services.routing().format(TabletId.CATALOG) >= Format.HANDLER_PIPES) {
            health.report(pipe.lastError()).ifPresent(error -> {
                var unused = services.execute(new ConsumerCommand.ReportPipe(pipe.source(), pipe.group(), error));
            });
        }
    }

    /** Blocks for some seconds at most. */
    public void stop() {
        synchronized (this) {
            stopped = true;
        }
        awaitEach(PipeWorker::drain, DRAIN_MAX);
        awaitEach(PipeWorker::stop, LEAVE_MAX);
    }

    private void awaitEach(Function<PipeWorker, CompletableFuture<?>> step, Duration max) {
        CompletableFuture.allOf(running.values().stream()
                        .map(one -> step.apply(one.worker()))
                        .toArray(CompletableFuture[]::new))
                .exceptionally(thrown -> null)
                .completeOnTimeout(null, max.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }
}
