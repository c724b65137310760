package io.sluice.node.leader.queue;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.command.Command;
import io.sluice.node.command.QueueCommand;
import io.sluice.node.command.QueueQuery;
import io.sluice.node.command.QueueReply;
import io.sluice.node.command.ScheduleCommand;
import io.sluice.node.command.TabletCommand;
import io.sluice.node.command.TabletQuery;
import io.sluice.node.command.TabletReply;
import io.sluice.node.leader.Duty;
import io.sluice.node.leader.OneTablet;
import io.sluice.node.machine.Effect;
import io.sluice.node.model.Bytes;
import io.sluice.node.model.Creator;
import io.sluice.node.model.Limits;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import io.sluice.node.model.queue.Outgoing;
import io.sluice.node.model.queue.Recurrence;
import io.sluice.node.model.queue.browse.MoveEntry;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Alarms over a tablet with the real rules. */
final class ScheduleRunnerTest {
    private static final TabletId HOME = new TabletId(1);
    private static final ResourceId ORDERS = new ResourceId(1);
    private static final Optional<Creator> PARTNER =
            Optional.of(new Creator("222222222222", "partner", "", "KEY", "10.0.0.1", "ScheduleMessage"));

    private final OneTablet tablet = new OneTablet();
    private final Deque<Runnable> work = new ArrayDeque<>();
    private final Policies policies = new Policies();
    private Duty schedules = newDuty();

    private static final class Policies implements QueuePermissions {
        boolean refusesPartner;
        boolean unreadable;

        @Override
        public CompletableFuture<Boolean> maySend(TabletId tablet, ResourceId queue, Optional<Creator> creator) {
            return unreadable
                    ? CompletableFuture.failedFuture(new IllegalStateException("no leader"))
                    : CompletableFuture.completedFuture(!(refusesPartner && creator.equals(PARTNER)));
        }

        @Override
        public CompletableFuture<Boolean> mayMove(TabletId tablet, ResourceId source, MoveEntry move) {
            throw new UnsupportedOperationException();
        }
    }

    private Duty newDuty() {
        return ScheduleRunner.duty(tablet.context(HOME, work::add), CompletableFuture.completedFuture(policies));
    }

    @BeforeEach
    void aQueue() {
        tablet.ear = this::hear;
        tablet.apply(new QueueCommand.Create(ORDERS, "orders", new TreeMap<>(), new TreeMap<>()));
    }

    private void schedule(String id, long dueMillis, Optional<Recurrence> recurrence) {
        Bytes body = new Bytes(id.getBytes(StandardCharsets.UTF_8));
        tablet.apply(new ScheduleCommand.Schedule(
                ORDERS, id, new Outgoing(body, body.size(), OptionalLong.empty()), dueMillis, recurrence));
    }

    private static Optional<Recurrence> by(String cron, String zone, long everyMillis) {
        return Optional.of(new Recurrence(
                cron, zone, everyMillis, OptionalLong.empty(), OptionalLong.empty(), Recurrence.Missed.RUN_ONCE));
    }

    /** The leader hears what the rules hint. */
    private void hear(Effect effect) {
        if (effect instanceof Effect.Scheduled scheduled) {
            schedules.notice(new Effect.Scheduled(scheduled.resource(), scheduled.nextMillis()));
        }
    }

    /** One look at the clock, and all the work that it makes. */
    private void read() {
        schedules.tick();
        while (!work.isEmpty()) {
            work.remove().run();
        }
    }

    private long visible() {
        return ((QueueReply.QueueDescribed) tablet.ask(new QueueQuery.DescribeQueue(ORDERS))).visible();
    }

    private long runs() {
        return tablet.proposed.stream()
                .filter(ScheduleCommand.Run.class::isInstance)
                .count();
    }

    private void scheduleForPartner(String id) {
        tablet.apply(new ScheduleCommand.Schedule(
                ORDERS,
                id,
                new Outgoing(Bytes.EMPTY, 1, OptionalLong.empty()),
                tablet.nowMillis(),
                Optional.empty(),
                false,
                PARTNER));
    }

    @Test
    void refusedSchedulesWaitWithoutAnEntryAndDelayNoOthers() {
        int many = 2 * Limits.SCHEDULED_PER_TURN_MAX + 1;
        policies.refusesPartner = true;
        for (int i = 0; i < many; i++) {
            scheduleForPartner("p" + i);
        }
        schedule("own", tablet.nowMillis(), Optional.empty());
        scheduleForPartner("last");
        for (int i = 0; i < 3; i++) {
            read();
            assertThat(visible()).isOne();
            tablet.pass(2_000);
        }
        assertThat(runs()).isOne();

        policies.refusesPartner = false;
        read();
        assertThat(visible()).isEqualTo(many + 2);
    }

    @Test
    void aLaterScheduleDoesNotOvertakeRefusedOnes() {
        policies.refusesPartner = true;
        scheduleForPartner("first");
        read();
        policies.refusesPartner = false;
        scheduleForPartner("second");
        read();
        assertThat(visible()).isZero();

        tablet.pass(2_000);
        read();
        assertThat(visible()).isEqualTo(2);
    }

    @Test
    void aScheduleInThePastIsFoundAmongRefusedOnes() {
        policies.refusesPartner = true;
        scheduleForPartner("refused");
        read();
        schedule("past", tablet.nowMillis() - 5_000, Optional.empty());
        tablet.pass(2_000);
        read();

        assertThat(visible()).isOne();
    }

    @Test
    void aScheduleThatBecomesDueAfterTheJudgementIsNotRun() {
        scheduleForPartner("unseen");
        var none = new ScheduleCommand.Permitted(0, 0, List.of());

        assertThat(tablet.apply(new ScheduleCommand.Run(ORDERS, tablet.nowMillis(), List.of(), Optional.of(none))))
                .isEqualTo(new QueueReply.Ran(0));
        read();
        assertThat(visible()).isOne();
    }

    @Test
    void aPolicyThatCannotBeReadMakesSchedulesWait() {
        policies.unreadable = true;
        scheduleForPartner("waits");
        read();
        assertThat(runs()).isZero();

        policies.unreadable = false;
        read();
        assertThat(visible()).isOne();
    }

    @Test
    void proposesNothingBeforeTheTime() {
        schedule("later", tablet.nowMillis() + 1_000, Optional.empty());

        tablet.pass(999);
        read();
        assertThat(runs()).isZero();

        tablet.pass(1);
        read();
        assertThat(runs()).isEqualTo(1);
        assertThat(visible()).isEqualTo(1);

        read();
        assertThat(runs()).isEqualTo(1);
    }

    @Test
    void saysWhenARateIsDueNext() {
        schedule("tick", tablet.nowMillis() + 1_000, by("", "", 1_000));

        for (int i = 0; i < 5; i++) {
            tablet.pass(1_000);
            read();
        }

        assertThat(visible()).isEqualTo(5);
        assertThat(runs()).isEqualTo(5);
    }

    @Test
    void makesUpForAMinuteRunByRunAndForMoreOnce() {
        schedule("tick", tablet.nowMillis() + 10_000, by("", "", 10_000));

        tablet.pass(600_000);
        read();
        read();

        // One for all from 10 s to 530 s, and those of 540 s to 600 s.
        assertThat(visible()).isEqualTo(8);
    }

    @Test
    void goesOnAtOnceWithWhatOneTurnLeavesOver() {
        int many = Limits.SCHEDULED_PER_TURN_MAX + 1;
        for (int i = 0; i < many; i++) {
            schedule("n" + i, tablet.nowMillis() + 1_000, Optional.empty());
        }

        tablet.pass(1_000);
        read();

        assertThat(visible()).isEqualTo(many);
        assertThat(runs()).isEqualTo(2);
    }

    @Test
    void leavesWhatItCannotReadToALeaderThatCan() {
        schedule("mars", tablet.nowMillis() + 1_000, by("* * * * *", "Mars/Olympus", 0));
        schedule("once", tablet.nowMillis() + 1_000, Optional.empty());

        tablet.pass(1_000);
        read();
        read();

        assertThat(visible()).isEqualTo(1);
        assertThat(runs()).isLessThanOrEqualTo(3);
        QueueReply.Schedules left = (QueueReply.Schedules) tablet.ask(new QueueQuery.ListSchedules(ORDERS, 0, 0, 10));
        assertThat(left.entries()).extracting("id").containsExactly("mars");
    }

    @Test
    void triesAgainWhatWasNotAnswered() {
        schedule("later", tablet.nowMillis() + 1_000, Optional.empty());
        tablet.pass(1_000);
        tablet.depose(true);
        read();
        assertThat(visible()).isZero();

        tablet.depose(false);
        read();

        assertThat(visible()).isEqualTo(1);
    }

    @Test
    void aNewLeaderFindsWhatIsDue() {
        schedule("later", tablet.nowMillis() + 1_000, Optional.empty());
        schedules = newDuty();
        TabletReply.Unfinished unfinished = (TabletReply.Unfinished) tablet.ask(new TabletQuery.Unfinished());
        unfinished
                .scheduled()
                .forEach(one -> schedules.recover(new Effect.Scheduled(one.resource(), one.nextMillis())));

        tablet.pass(1_000);
        read();

        assertThat(visible()).isEqualTo(1);
    }

    @Test
    void forgetsAQueueThatIsGone() {
        schedule("later", tablet.nowMillis() + 1_000, Optional.empty());
        tablet.apply(new TabletCommand.DropResource(ORDERS));

        tablet.pass(1_000);
        read();

        assertThat(tablet.proposed).isEqualTo(List.<Command>of());
    }

    @Test
    void proposesNothingOnceItIsOver() {
        schedule("later", tablet.nowMillis() + 1_000, Optional.empty());
        schedules.end();

        tablet.pass(1_000);
        read();

        assertThat(runs()).isZero();
    }
}
