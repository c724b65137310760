package io.sluice.node.leader;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.node.machine.Effect;
import io.sluice.node.model.ResourceId;
import io.sluice.node.model.TabletId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    private void completeRunning() {
        for (int left = running.size(); left > 0; left--) {
            running.removeFirst().complete(true);
        }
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
            completeRunning();
        }

        assertThat(started).doesNotHaveDuplicates();
    }

    /** The first commands of an entry get most of its budget. */
    @ParameterizedTest
    @ValueSource(ints = {2, 5, 8})
    void everyBacklogIsFirstInAboutItsShareOfTheEntries(int resources) {
        int entries = 100 * resources;
        Map<Long, Integer> timesFirst = new HashMap<>();
        makeDue(resources);

        for (int entry = 0; entry < entries; entry++) {
            timesFirst.merge(started.get(0), 1, Integer::sum);
            started.clear();
            completeRunning();
        }

        assertThat(timesFirst.values()).hasSize(resources).allMatch(times -> times > 50);
    }

    @Test
    void aSlowStepDelaysTheOthersOnlyUntilTheNextTick() {
        makeDue(2);
        running.removeFirst();
        completeRunning();

        duty.tick();
        completeRunning();
        completeRunning();

        assertThat(started).hasSize(5);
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

        completeRunning();

        assertThat(started).hasSize(TimedDuty.RUNNING_MAX);
    }

    @Test
    void stepsThatCompleteAtOnceDoNotOverflowTheStack() {
        completesAtOnce = true;

        makeDue(50_000);

        assertThat(started).hasSize(50_000);
    }
}
