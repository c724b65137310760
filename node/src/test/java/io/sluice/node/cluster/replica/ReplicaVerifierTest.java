package io.sluice.node.cluster.replica;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.MoreExecutors;
import io.sluice.node.model.TabletId;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class ReplicaVerifierTest {
    private static final TabletId TABLET = new TabletId(1);
    private static final String CHANGE = "three to two";

    private final ReplicaVerifier verifier =
            new ReplicaVerifier(tablet -> pass(), MoreExecutors.newDirectExecutorService(), () -> this.nowNanos);
    private long nowNanos;
    private int passes;
    private long damagedBatches;
    private boolean damagedFile;

    private long pass() throws IOException {
        passes++;
        if (damagedFile) {
            throw new IOException("000012.sst is damaged");
        }
        return damagedBatches;
    }

    private boolean isWholeAfter(Duration time) {
        nowNanos += time.toNanos();
        return verifier.isWhole(TABLET, CHANGE);
    }

    @Test
    void aResultIsKeptWhileItsLeaderAsks() {
        for (int i = 0; i < 10; i++) {
            assertThat(isWholeAfter(ReplicaVerifier.RESULT_KEPT)).isTrue();
        }
        assertThat(passes).isOne();
    }

    @Test
    void aResultCountsNeitherForAnotherChangeNorMuchLater() {
        assertThat(isWholeAfter(Duration.ZERO)).isTrue();
        damagedFile = true;
        assertThat(isWholeAfter(ReplicaVerifier.RESULT_KEPT.plusSeconds(1))).isFalse();

        damagedFile = false;
        assertThat(isWholeAfter(ReplicaVerifier.REPAIR_PAUSE)).isTrue();
        damagedFile = true;
        assertThat(verifier.isWhole(TABLET, "two to one")).isFalse();
    }

    @Test
    void aDamagedFileIsReadAgainAfterEachPauseUntilItIsRepaired() {
        damagedFile = true;
        for (int i = 0; i < 10; i++) {
            assertThat(isWholeAfter(ReplicaVerifier.REPAIR_PAUSE)).isFalse();
            assertThat(isWholeAfter(Duration.ZERO)).isFalse();
        }
        assertThat(passes).isEqualTo(10);

        damagedFile = false;
        assertThat(isWholeAfter(ReplicaVerifier.REPAIR_PAUSE)).isTrue();
    }

    @Test
    void damagedRecordsAreWaitedForWhileTheirRepairMakesProgress() {
        for (damagedBatches = 20; damagedBatches > 10; damagedBatches--) {
            assertThat(isWholeAfter(ReplicaVerifier.REPAIR_PAUSE)).isFalse();
        }
        for (int i = 0; i < ReplicaVerifier.FUTILE_REPAIRS_MAX; i++) {
            assertThat(isWholeAfter(ReplicaVerifier.REPAIR_PAUSE)).isFalse();
        }
        assertThat(isWholeAfter(ReplicaVerifier.REPAIR_PAUSE)).isTrue();
    }
}
