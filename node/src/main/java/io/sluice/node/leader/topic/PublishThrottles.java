package io.sluice.node.leader.topic;

import io.sluice.node.cluster.peer.ForwardedCommand;
import io.sluice.node.command.Reply;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicReply;
import io.sluice.node.model.ResourceId;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The throttles of the topics of a tablet that are delivering. A topic whose deliveries fail is not slowed. */
final class PublishThrottles {
    private final Function<ForwardedCommand, CompletableFuture<Reply>> propose;
    private final Map<ResourceId, PublishThrottle> throttles = new ConcurrentHashMap<>();

    PublishThrottles(Function<ForwardedCommand, CompletableFuture<Reply>> propose) {
        this.propose = propose;
    }

    Optional<CompletableFuture<Reply>> serve(ForwardedCommand call) {
        return call.command() instanceof TopicCommand.Publish publish
                ? Optional.ofNullable(throttles.get(publish.topic())).map(throttle -> submit(throttle, publish, call))
                : Optional.empty();
    }

    /** Proposes a publish, at once if its topic is not slowed. */
    CompletableFuture<Reply> submit(ForwardedCommand call) {
        return serve(call).orElseGet(() -> propose.apply(call));
    }

    private CompletableFuture<Reply> submit(
            PublishThrottle throttle, TopicCommand.Publish publish, ForwardedCommand call) {
        CompletableFuture<Reply> answer = new CompletableFuture<>();
        throttle.submit(publish.messages().size(), () -> publish(throttle, call, answer));
        return answer;
    }

    private void publish(PublishThrottle throttle, ForwardedCommand call, CompletableFuture<Reply> answer) {
        if (answer.isDone()) {
            return;
        }
        CompletableFuture<Reply> proposed = propose.apply(call);
        var unusedCancel = answer.whenComplete((reply, thrown) -> proposed.cancel(false));
        var unused = proposed.whenComplete((reply, thrown) -> {
            if (reply instanceof TopicReply.Published published) {
                published.numbers().forEach(throttle::published);
            }
            if (thrown == null) {
                answer.complete(reply);
            } else {
                answer.completeExceptionally(thrown);
            }
        });
    }

    /** A topic's first round may be its slowest. */
    void begin(ResourceId topic) {
        throttles.computeIfAbsent(topic, any -> new PublishThrottle(0));
    }

    void deliveredBefore(ResourceId topic, long next) {
        throttles.computeIfAbsent(topic, any -> new PublishThrottle(next)).deliveredBefore(next);
    }

    void remove(ResourceId topic) {
        Optional.ofNullable(throttles.get(topic)).ifPresent(PublishThrottle::open);
        throttles.remove(topic);
    }

    void tick() {
        throttles.values().forEach(PublishThrottle::tick);
    }

    void clear() {
        throttles.keySet().forEach(this::remove);
    }
}
