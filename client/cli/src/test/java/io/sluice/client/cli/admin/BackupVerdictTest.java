package io.sluice.client.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.client.backup.RestoreChoice;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** One finding of {@code backup verify} never hides another. */
final class BackupVerdictTest {
    private static final RestoreChoice COMPLETE = new RestoreChoice("b1", Instant.EPOCH, List.of());
    private static final RestoreChoice INCOMPLETE = new RestoreChoice("b1", Instant.EPOCH, List.of(2));
    private static final List<String> KEY = List.of("the key k1");
    private static final List<String> OBJECTS = List.of("3 objects of the tier");

    @Test
    void anIncompletePointAlsoNamesWhatIsMissingAndWhatWasNotChecked() {
        assertThat(BackupCommands.Verify.verdict(INCOMPLETE, KEY, OBJECTS, 0))
                .contains("is incomplete", "lacks the key k1", "a restore also needs 3 objects of the tier")
                .doesNotContain("is whole", "has all its files");
    }

    @Test
    void aMissingKeyDoesNotHideAnUncheckedTier() {
        assertThat(BackupCommands.Verify.verdict(COMPLETE, KEY, OBJECTS, 0))
                .contains("lacks the key k1", "a restore also needs 3 objects of the tier");
    }

    @Test
    void aBackupIsWholeOnlyIfEverythingWasChecked() {
        assertThat(BackupCommands.Verify.verdict(COMPLETE, List.of(), List.of(), 1 << 20))
                .isEqualTo("backup b1 is whole: 1.0 MiB");
        assertThat(BackupCommands.Verify.verdict(COMPLETE, List.of(), KEY, 1 << 20))
                .startsWith("backup b1 has all its files: 1.0 MiB. Not checked");
    }
}
