package io.sluice.node.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.node.command.Entry;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.NodeId;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.PiggybackedReceive;
import io.sluice.node.raft.api.TabletListener;
import io.sluice.node.raft.ratis.GroupIds;
import io.sluice.node.raft.ratis.RatisMeters;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.RatisMetricRegistry;
import org.junit.jupiter.api.Test;

class SmallPartsTest {
    @Test
    void aGroupsIdentityCarriesClusterAndTablet() {
        GroupIds ours = new GroupIds("c1");

        assertThat(ours.tabletOf(ours.of(new TabletId(12)))).isEqualTo(new TabletId(12));
        assertThat(ours.of(new TabletId(1))).isEqualTo(new GroupIds("c1").of(new TabletId(1)));
        assertThatThrownBy(() -> ours.tabletOf(new GroupIds("c2").of(new TabletId(1))))
                .hasMessageContaining("not of cluster c1");
    }

    @Test
    void ratisMeasuresOnMicrometerTaggedByTablet() {
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        String member = "n1@" + new GroupIds("c1").of(new TabletId(12));
        MetricRegistryInfo info = new MetricRegistryInfo(member, "ratis", "log_worker", "a test");
        SimpleMeterRegistry ofAnotherNode = new SimpleMeterRegistry();
        RatisMeters.inUse().attach(new NodeId("n1"), registry);
        RatisMeters.inUse().attach(new NodeId("n1-b"), ofAnotherNode);

        RatisMetricRegistry ratis = MetricRegistries.global().create(info);
        ratis.counter("flushCount").inc(3);
        ratis.timer("syncTime").time().stop();
        ratis.gauge("size", () -> () -> 7);

        Tags tags = Tags.of("node", "n1", "tablet", "t12");
        assertThat(registry.get("ratis.log_worker.flushCount")
                        .tags(tags)
                        .gauge()
                        .value())
                .isEqualTo(3);
        assertThat(registry.get("ratis.log_worker.syncTime").tags(tags).timer().count())
                .isEqualTo(1);
        assertThat(registry.get("ratis.log_worker.size").tags(tags).gauge().value())
                .isEqualTo(7);
        assertThat(ofAnotherNode.getMeters()).isEmpty();
        MetricRegistries.global().remove(info);
        assertThat(registry.find("ratis.log_worker.size").tags(tags).gauge()).isNull();
        RatisMeters.inUse().detach(new NodeId("n1"), registry);
        RatisMeters.inUse().detach(new NodeId("n1-b"), ofAnotherNode);
    }

    @Test
    void spaceIsLowBelowTheMarkAndFineAQuarterAboveIt() {
        FreeSpace space = new FreeSpace(Path.of("."), 100, new NodeId("n1"));

        space.evaluate(100);
        assertThat(space.isLow()).isFalse();
        space.evaluate(99);
        assertThat(space.isLow()).isTrue();
        space.evaluate(124);
        assertThat(space.isLow()).isTrue();
        space.evaluate(125);
        assertThat(space.isLow()).isFalse();
    }

    @Test
    void theLatestLevelOfAResourceIsToldOnceAndInOrder() {
        List<Runnable> channel = new ArrayList<>();
        List<String> heard = new ArrayList<>();
        List<Long> started = new ArrayList<>();
        TabletNotifier notifier = new TabletNotifier(new TabletId(1), new Ear(heard), channel::add, started::add);
        Effect.Level early = new Effect.Level(new ResourceId(1), 5, false, 0, 0);
        Effect.Level late = new Effect.Level(new ResourceId(1), 6, false, 0, 0);

        notifier.won(3);
        channel.add(() -> notifier.ready(started.getFirst()));
        notifier.applied(List.of(early, new Effect.Gone(new ResourceId(2))));
        notifier.applied(List.of(late));
        notifier.lost(() -> heard.add("after"));
        notifier.lost(() -> {});
        assertThat(notifier.leading()).isFalse();
        channel.forEach(Runnable::run);

        assertThat(heard)
                .containsExactly(
                        "ready 3", List.of(new Effect.Gone(new ResourceId(2)), late) + " true", "lost", "after");
        assertThat(notifier.leading()).isFalse();
    }

    @Test
    void followerIsWokenOnlyForEffectsThatConcernIt() {
        List<Runnable> channel = new ArrayList<>();
        TabletNotifier notifier =
                new TabletNotifier(new TabletId(1), new Ear(new ArrayList<>()), channel::add, term -> {});

        notifier.applied(List.of(new Effect.Level(new ResourceId(1), 5, false, 0, 0)));
        assertThat(channel).isEmpty();

        notifier.applied(List.of(new Effect.ShardChanged(new ResourceId(1), 0)));
        assertThat(channel).hasSize(1);
    }

    record Ear(List<String> heard) implements TabletListener {
        @Override
        public void leaderReady(TabletId tablet, long term) {
            heard.add("ready " + term);
        }

        @Override
        public void leaderLost(TabletId tablet) {
            heard.add("lost");
        }

        @Override
        public void applied(TabletId tablet, List<Effect> effects, boolean leading) {
            heard.add(effects + " " + leading);
        }

        @Override
        public List<PiggybackedReceive> piggybackedReceives(TabletId tablet, List<Entry.Item> entry) {
            return List.of();
        }

        @Override
        public void installed(TabletId tablet) {
            heard.add("installed");
        }
    }
}
