package io.sluice.node.worker.topic;

import io.sluice.node.api.secret.StoredSecrets;
import io.sluice.node.api.topic.SubscriptionSecrets;
import io.sluice.node.command.TopicReply;
import io.sluice.node.leader.topic.Fanout;
import io.sluice.node.leader.topic.Sender;
import io.sluice.node.model.JournalBatch;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.topic.OutboundDelivery;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.model.topic.TopicSettings;
import java.util.concurrent.CompletableFuture;

/** Compiles subscriptions for the leaders of topics. */
public record TopicFanouts(DeliveryParts parts) implements Fanout.Factory {
    @Override
    public Fanout create(ResourceId topic, TopicReply.Routes routes) {
        return new TopicFanout(new SendingTopic(parts, topic, routes.settings()), routes.subscriptions());
    }

    @Override
    public Sender sender(TabletId tablet, ResourceId topic, TopicSettings settings, SubscriptionVersion subscription) {
        return SubscriptionSecrets.of(subscription.subscriber(), parts.seal()).isPresent()
                ? new SubscriptionSender(new SendingTopic(parts, topic, settings), tablet, subscription)
                : new Unreadable();
    }

    /** Makes no attempt, so the deliveries wait for a node that has the right sealing file. */
    private record Unreadable() implements Sender {
        @Override
        public int rate() {
            return 1;
        }

        @Override
        public boolean isPaused() {
            return true;
        }

        @Override
        public CompletableFuture<Sent> send(
                OutboundDelivery delivery, JournalBatch stored, long nowMillis, Runnable written) {
            return CompletableFuture.failedFuture(StoredSecrets.unreadable());
        }
    }
}
