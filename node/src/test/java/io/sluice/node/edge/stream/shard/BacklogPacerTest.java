package io.sluice.node.edge.stream.shard;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Who waits for busy processors, and for how many ticks. */
final class BacklogPacerTest {
    @Test
    void oldRecordsTakeTurnsUntilThereIsRoom() {
        AtomicBoolean room = new AtomicBoolean();
        BacklogPacer pacer = new BacklogPacer(room::get);
        assertThat(pacer.holds(BacklogPacer.OLD_MILLIS)).isFalse();
        pacer.tick();
        assertThat(pacer.holds(BacklogPacer.OLD_MILLIS)).isTrue();
        assertThat(pacer.holds(BacklogPacer.OLD_MILLIS - 1)).isFalse();

        var turns =
                Stream.generate(() -> pacer.turn(512 << 10, 3_600_000)).limit(3).toList();
        pacer.tick();
        assertThat(turns).map(CompletableFuture::isDone).containsExactly(true, false, false);
        room.set(true);
        pacer.tick();
        assertThat(turns).allMatch(CompletableFuture::isDone);
        assertThat(pacer.holds(BacklogPacer.OLD_MILLIS)).isFalse();
    }

    @Test
    void aReaderThatWasAtAnotherNodeForASecondIsStillHeld() {
        BacklogPacer pacer = new BacklogPacer(() -> false);
        pacer.holds(BacklogPacer.OLD_MILLIS);
        for (long millis = 0; millis < BacklogPacer.HELD_MILLIS_MAX; millis += BacklogPacer.TICK_MILLIS) {
            pacer.tick();
        }

        assertThat(pacer.holds(BacklogPacer.OLD_MILLIS)).isTrue();
    }

    @Test
    void aResponseOfTwiceTheSizeUsesTwoTicks() {
        BacklogPacer pacer = new BacklogPacer(() -> false);
        var turns = Stream.of(1 << 20, 1, 1)
                .map(bytes -> pacer.turn(bytes, 3_600_000))
                .toList();

        for (int released : new int[] {1, 1, 2, 3}) {
            pacer.tick();
            assertThat(turns).filteredOn(CompletableFuture::isDone).hasSize(released);
        }
    }
}
