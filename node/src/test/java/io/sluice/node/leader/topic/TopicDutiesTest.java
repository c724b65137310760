package io.sluice.node.leader.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.node.cluster.memory.MemoryBudget;
import io.sluice.node.cluster.memory.OutboundBudget;
import io.sluice.node.command.TopicCommand;
import io.sluice.node.command.TopicReply;
import io.sluice.node.edge.queue.FakeRouter;
import io.sluice.node.leader.Duty;
import io.sluice.node.leader.LeaderContext;
import io.sluice.node.leader.ManualTimer;
import io.sluice.node.leader.OneTablet;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.topic.Publication;
import io.sluice.node.model.topic.Subscriber;
import io.sluice.node.model.topic.SubscriptionVersion;
import io.sluice.node.model.topic.TopicSettings;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A topic with one undelivered message, and a delivery round that has been scheduled but has not run yet. */
final class TopicDutiesTest {
    private static final String ACCOUNT = "000000000000";
    private static final ResourceId TOPIC = new ResourceId(1);

    private final OneTablet tablet = new OneTablet();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final List<ResourceId> topicsRead = new ArrayList<>();

    @BeforeEach
    void scheduleARound() {
        tablet.apply(new TopicCommand.Create(TOPIC, new TopicSettings(ACCOUNT, "t", new TreeMap<>()), new TreeMap<>()));
        tablet.apply(new TopicCommand.Subscribe(
                TOPIC,
                new Subscriber(ACCOUNT, "", "sqs", "arn:aws:sqs:us-east-1:000000000000:q", ""),
                new TreeMap<>()));
        tablet.apply(
                new TopicCommand.Publish(TOPIC, List.of(new Publication(new Bytes(new byte[1]), 1, "", "", false))));

        LeaderContext context =
                new LeaderContext(new TabletId(1), 1, tablet, FakeRouter::new, new ManualTimer(), tasks::add);
        TopicDuties duties = new TopicDuties(
                CompletableFuture.completedFuture(new RecordingFanouts()),
                tasks::add,
                DeliveryMeters.of(new SimpleMeterRegistry()),
                MemoryBudget.ofHeap(),
                new OutboundBudget(1, 1 << 20));
        for (Duty duty : OneTablet.duties(duties, context)) {
            duty.notice(new Effect.Undelivered(TOPIC));
        }
    }

    @Test
    void theLeaderReadsItsReplica() {
        tasks.remove().run();

        assertThat(topicsRead).containsExactly(TOPIC);
    }

    @Test
    void aFormerLeaderDoesNotDeliver() {
        tablet.depose(true);

        tasks.remove().run();

        assertThat(topicsRead).isEmpty();
    }

    private final class RecordingFanouts implements Fanout.Factory {
        @Override
        public Fanout create(ResourceId topic, TopicReply.Routes routes) {
            topicsRead.add(topic);
            throw new UnsupportedOperationException("the round ends here");
        }

        @Override
        public Sender sender(TabletId id, ResourceId topic, TopicSettings settings, SubscriptionVersion subscription) {
            throw new UnsupportedOperationException();
        }
    }
}
