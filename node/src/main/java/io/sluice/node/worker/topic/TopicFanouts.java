package io.sluice.node.worker.topic;

import io.sluice.node.command.TopicReply;
import io.sluice.node.leader.topic.Fanout;
import io.sluice.node.leader.topic.Sender;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.model.topic.TopicSettings;

/** Compiles subscriptions for the leaders of topics. */
public record TopicFanouts(DeliveryParts parts) implements Fanout.Factory {
    @Override
    public Fanout create(ResourceId topic, TopicReply.Routes routes) {
        return new TopicFanout(new SendingTopic(parts, topic, routes.settings()), routes.subscriptions());
    }

    @Override
    public Sender sender(TabletId tablet, ResourceId topic, TopicSettings settings, SubscriptionVersion subscription) {
        return new SubscriptionSender(new SendingTopic(parts, topic, settings), tablet, subscription);
    }
}
