package io.sluice.node.leader.topic;

import io.sluice.node.cluster.peer.ForwardedCommand;
import io.sluice.node.command.RejectionCode;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.leader.Duty;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.ResourceName;
import io.sluice.node.raft.api.ProposeFailure;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Runs the deliveries of a tablet's topics whenever they have messages. Topics take turns by round. */
final class DeliveryDuty implements Duty {
    private static final Logger LOG = LoggerFactory.getLogger(DeliveryDuty.class);

    /** Each round holds its messages on the heap. */
    private static final int ROUNDS_MAX = 32;

    /** Topics whose compiled filters are kept while they have nothing to deliver. */
    private static final int IDLE_MAX = 1_000;

    private final CompletableFuture<TopicDelivery.Parts> parts;
    private final Executor executor;
    private final Set<ResourceId> waiting = new LinkedHashSet<>();
    private final Set<ResourceId> running = new HashSet<>();
    private final Set<ResourceId> failed = new LinkedHashSet<>();
    private final Map<ResourceId, TopicDelivery> deliveries = new ConcurrentHashMap<>();
    private final Set<ResourceId> lagging = new LinkedHashSet<>();
    private final PublishThrottles throttles;
    private boolean ended;

    DeliveryDuty(CompletableFuture<TopicDelivery.Parts> parts, PublishThrottles throttles, Executor executor) {
        this.throttles = throttles;
        this.parts = parts;
        this.executor = executor;
    }

    @Override
    public void notice(Effect effect) {
        if (effect instanceof Effect.Undelivered undelivered) {
            wake(undelivered.resource());
        } else if (effect instanceof Effect.Gone gone) {
            deliveries.remove(gone.resource());
        }
    }

    @Override
    public Optional<CompletableFuture<Reply>> serve(ForwardedCommand call) {
        Optional<ResourceName> full = call.command() instanceof TopicCommand.Publish publish
                ? Optional.ofNullable(deliveries.get(publish.topic())).flatMap(TopicDelivery::fullQueue)
                : Optional.empty();
        return full.map(queue -> throttles.submit(call).thenApply(reply -> naming(queue, reply)))
                .or(() -> throttles.serve(call));
    }

    /** Only the leader knows which queue has made the backlog grow. */
    private static Reply naming(ResourceName full, Reply reply) {
        return reply instanceof Reply.Rejected rejected && rejected.code() == RejectionCode.BACKLOG_FULL
                ? new Reply.Rejected(rejected.code(), FullQueues.reason(full))
                : reply;
    }

    @Override
    public synchronized void tick() {
        throttles.tick();
        waiting.addAll(failed);
        failed.clear();
        waiting.addAll(lagging);
        lagging.clear();
        deliveries.forEach(this::checkForRoom);
        startRounds();
    }

    private void checkForRoom(ResourceId topic, TopicDelivery delivery) {
        if (delivery.hasRefusals()) {
            var unused = parts.thenComposeAsync(ready -> delivery.checkForRoom(), executor)
                    .thenAccept(room -> {
                        if (room) {
                            wake(topic);
                        }
                    });
        }
    }

    @Override
    public synchronized void end() {
        ended = true;
        throttles.clear();
    }

    private synchronized void wake(ResourceId topic) {
        if (!failed.contains(topic) && waiting.add(topic)) {
            if (!ended && !running.contains(topic)) {
                throttles.begin(topic);
            }
            startRounds();
        }
    }

    private void startRounds() {
        while (!ended && running.size() < ROUNDS_MAX) {
            Optional<ResourceId> found =
                    waiting.stream().filter(topic -> !running.contains(topic)).findFirst();
            if (found.isEmpty()) {
                return;
            }
            ResourceId topic = found.get();
            waiting.remove(topic);
            running.add(topic);
            var unused = parts.thenComposeAsync(ready -> step(ready, topic), executor)
                    .whenComplete((more, thrown) -> finished(topic, thrown == null && more, thrown));
        }
    }

    private CompletableFuture<Boolean> step(TopicDelivery.Parts ready, ResourceId topic) {
        return deliveries
                .computeIfAbsent(topic, any -> new TopicDelivery(ready, topic))
                .step();
    }

    private synchronized void finished(ResourceId topic, boolean more, @Nullable Throwable thrown) {
        running.remove(topic);
        TopicDelivery delivery = deliveries.get(topic);
        if (more && !ended && delivery != null) {
            if (delivery.next() > 0) {
                throttles.deliveredBefore(topic, delivery.next());
            }
        } else {
            throttles.remove(topic);
        }
        boolean lags = delivery != null && delivery.hasLaggingSubscribers();
        if (thrown != null) {
            boolean expected = ended || thrown.getCause() instanceof ProposeFailure;
            LOG.atLevel(expected ? Level.DEBUG : Level.WARN)
                    .setCause(thrown)
                    .log("delivery failed, will retry topic={}", topic);
            if (!lags) {
                deliveries.remove(topic);
            }
            waiting.remove(topic);
            failed.add(topic);
        } else if (more) {
            waiting.add(topic);
        } else if (lags) {
            lagging.add(topic);
        } else if (deliveries.size() > IDLE_MAX) {
            deliveries.remove(topic);
        }
        startRounds();
    }
}
