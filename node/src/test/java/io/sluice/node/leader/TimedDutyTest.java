package io.sluice.node.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.machine.Effect;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What a duty proposes when more resources are due than it runs at a time. */
final class TimedDutyTest implements TimedDuty.Step {
    private final Duty duty = new TimedDuty(new OneTablet().context(new TabletId(1), Runnable::run), 1, this);
    private final List<Long> started = new ArrayList<>();
    private final Deque<CompletableFuture<Boolean>> running = new ArrayDeque<>();
    private boolean completesAtOnce;

    @Override
    public void dueTime(Effect effect, BiConsumer<ResourceId, Long> due) {
        if (effect instanceof Effect.Due sweep) {
            due.accept(sweep.resource(), sweep.millis());
        }
    }

    @Override
    public CompletableFuture<Boolean> run(ResourceId resource) {
        started.add(resource.value());
        if (completesAtOnce) {
            return CompletableFuture.completedFuture(false);
        }
        running.add(new CompletableFuture<>());
        return running.getLast();
    }

    private void makeDue(int resources) {
        for (int number = 1; number <= resources; number++) {
            duty.notice(new Effect.Due(new ResourceId(number), 0));
        }
        duty.tick();
    }

    @Test
    void everyResourceGetsATurnBeforeAnyGetsASecond() {
        makeDue(3 * TimedDuty.RUNNING_MAX);

        while (started.size() < 3 * TimedDuty.RUNNING_MAX) {
            assertThat(running).hasSize(TimedDuty.RUNNING_MAX);
            running.removeFirst().complete(true);
            duty.tick();
        }

        assertThat(started).doesNotHaveDuplicates();
    }

    @Test
    void aFailedStepLeavesItsPlaceToTheNextTick() {
        makeDue(TimedDuty.RUNNING_MAX + 1);

        running.removeFirst().completeExceptionally(new IllegalStateException("the lead was lost"));
        assertThat(started).hasSize(TimedDuty.RUNNING_MAX);
        duty.tick();

        assertThat(started).hasSize(TimedDuty.RUNNING_MAX + 1).doesNotHaveDuplicates();
    }

    @Test
    void aWaitingResourceThatIsDeletedGetsNoStep() {
        makeDue(2 * TimedDuty.RUNNING_MAX);
        LongStream.rangeClosed(1, 2L * TimedDuty.RUNNING_MAX)
                .forEach(number -> duty.notice(new Effect.Gone(new ResourceId(number))));

        running.removeFirst().complete(true);

        assertThat(started).hasSize(TimedDuty.RUNNING_MAX);
    }

    @Test
    void stepsThatCompleteAtOnceDoNotOverflowTheStack() {
        completesAtOnce = true;

        makeDue(50_000);

        assertThat(started).hasSize(50_000);
    }
}
