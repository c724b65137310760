package io.sluice.cluster.harness;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("verify")
final class DeliveredFilesTest {
    @Test
    void findsLostRepeatedAndInventedRecords() {
        assertThat(DeliveredFiles.faults(List.of("2", "0", "1"), 3)).isEmpty();
        assertThat(DeliveredFiles.faults(List.of("0", "0", "2", "3"), 3))
                .containsExactly("0 is there too often", "1 is missing", "3 is there too often");
    }
}
