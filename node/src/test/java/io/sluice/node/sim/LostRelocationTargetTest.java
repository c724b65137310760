package io.sluice.node.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.cluster.placement.RelocationDuty;
import io.sluice.node.command.CatalogCommand;
import io.sluice.node.command.CatalogQuery;
import io.sluice.node.command.CatalogReply;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.machine.assembly.Machines;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.catalog.Relocation;
import io.sluice.node.state.tablet.RelocationRow.Stage;
import io.sluice.node.state.tablet.RelocationTables;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The target of a relocation loses its majority. Its queue and another one subscribe to a topic. */
final class LostRelocationTargetTest {
    private static final int PUBLISHED = 20;

    private final RelocationCluster cluster = new RelocationCluster(1, Machines::create, (_, _, _, _) -> {});
    private final RelocationWorkload users;
    private final ResourceId queue;
    private final Relocation begun;

    LostRelocationTargetTest() {
        cluster.form();
        users = new RelocationWorkload(cluster, new RelocationChecker(cluster, false), false);
        queue = users.queues.getFirst().id();
        cluster.await(cluster.send(
                TabletId.CATALOG,
                new CatalogCommand.BeginRelocation(queue, true, Optional.empty(), OptionalLong.of(0))));
        begun = cluster.activeRelocation().orElseThrow();
        cluster.await(cluster.send(begun.source(), new TabletCommand.Relocate(begun.number(), queue, begun.target())));
    }

    @ParameterizedTest
    @EnumSource(names = {"OFFERED", "ENDED"})
    void theOtherSubscriberGoesOn(Stage stage) {
        loseTargetAt(stage);

        publish();

        assertThat(stored(users.queues.get(1).id())).isEqualTo(PUBLISHED);
    }

    @Test
    void whoeverWouldAbandonTheTargetIsToldThatItHasTheQueue() {
        loseTargetAt(Stage.ENDED);

        cluster.await(cluster.pause(1_000));

        assertThat(((CatalogReply.Names) cluster.catalog().ask(new CatalogQuery.ListHeld(begun.target()))).names())
                .containsExactly(begun.name());
    }

    @Test
    void aQueueThatFellBehindGoesOnWhenItsRelocationIsCancelled() {
        long before = stored(queue);
        loseTargetAt(Stage.COPYING);
        cluster.isCutOff = (_, command) -> command instanceof TabletCommand.Deliver;
        publish();
        cluster.isCutOff = (_, _) -> false;

        cluster.await(cluster.send(TabletId.CATALOG, new CatalogCommand.CancelRelocation(begun.number(), "")));
        cluster.await(cluster.pause(5_000));

        assertThat(stored(queue)).isEqualTo(before + PUBLISHED);
    }

    private void loseTargetAt(Stage stage) {
        RelocationTablet source = cluster.tablet(begun.source());
        assertThat(cluster.tasks.runUntil(
                        () -> source.read(RelocationTables::last).orElseThrow().stage() == stage, 10_000))
                .isTrue();
        cluster.tablet(begun.target()).crash();
        cluster.repeat(
                100,
                () -> cluster.activeRelocation().isPresent(),
                () -> new RelocationDuty(cluster, _ -> Optional.empty())
                        .step(cluster.activeRelocation().orElseThrow(), 0));
    }

    /** One leader delivers throughout, because a new one would forget who is behind. */
    private void publish() {
        cluster.repeat(60, () -> true, users.newDelivery()::step);
        for (int i = 0; i < PUBLISHED; i++) {
            cluster.await(users.publish());
            cluster.await(cluster.pause(500));
        }
        cluster.await(cluster.pause(5_000));
    }

    private long stored(ResourceId id) {
        TabletId first = users.queues.stream()
                .filter(one -> one.id().equals(id))
                .findFirst()
                .orElseThrow()
                .addresses()
                .getFirst();
        var described =
                (QueueReply.QueueDescribed) cluster.await(cluster.query(first, new QueueQuery.DescribeQueue(id), 0));
        return described.visible() + described.delayed();
    }
}
