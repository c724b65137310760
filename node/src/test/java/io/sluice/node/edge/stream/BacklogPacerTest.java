package io.sluice.node.edge.stream;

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

        var turns = Stream.generate(() -> pacer.turn(3_600_000)).limit(3).toList();
        pacer.tick();
        assertThat(turns).map(CompletableFuture::isDone).containsExactly(true, false, false);
        room.set(true);
        pacer.tick();
        assertThat(turns).allMatch(CompletableFuture::isDone);
        assertThat(pacer.holds(BacklogPacer.OLD_MILLIS)).isFalse();
    }
}
