package io.sluice.node.storage.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ScrubScheduleTest {
    @TempDir
    private Path folder;

    @Test
    void aPassGoesOnSoonAfterARestartAndTheNextWaitsAWeek() {
        ScrubSchedule first = open();
        first.advance("17", inMinutes(0));
        assertThat(first.isDue(inMinutes(2))).isTrue();

        ScrubSchedule restarted = open();
        assertThat(restarted.position()).isEqualTo("17");
        assertThat(restarted.isDue(inMinutes(2))).isTrue();
        restarted.complete(inMinutes(2));
        assertThat(restarted.isDue(inMinutes(4))).isFalse();

        assertThat(open().position()).isEmpty();
        assertThat(open().isDue(inMinutes(6 * 24 * 60))).isFalse();
        assertThat(open().isDue(inMinutes(8 * 24 * 60))).isTrue();
    }

    @Test
    void theAgeCountsFromTheStoredPassAndADamagedPositionIsIgnored() throws IOException {
        Files.writeString(folder.resolve("scrub"), "completed=1000\ndue=0\nposition=x\n");

        assertThat(open().ageMillis()).isGreaterThan(Duration.ofDays(365).toMillis());
        assertThat(open().position()).isEmpty();
    }

    private ScrubSchedule open() {
        return new ScrubSchedule(folder.resolve("scrub"), "[0-9]+");
    }

    private static long inMinutes(long minutes) {
        return System.nanoTime() + TimeUnit.MINUTES.toNanos(minutes);
    }
}
