package io.sluice.node.cluster.replica;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.MoreExecutors;
import io.sluice.node.model.TabletId;
import io.sluice.node.raft.api.FileVerdict;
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
    private FileVerdict found = FileVerdict.WHOLE;
    private boolean damagedFile;

    private FileVerdict pass() throws IOException {
        passes++;
        if (damagedFile) {
            throw new IOException("000012.sst is damaged");
        }
        return found;
    }

    private boolean isWholeAfter(Duration time) {
        nowNanos += time.toNanos();
        return verifier.verify(TABLET, CHANGE) == FileVerdict.WHOLE;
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
        assertThat(verifier.verify(TABLET, "two to one")).isEqualTo(FileVerdict.PENDING);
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
    void aRepairThatMakesNoProgressIsWaitedFor() {
        found = FileVerdict.PENDING;
        for (int i = 0; i < 100; i++) {
            assertThat(isWholeAfter(ReplicaVerifier.REPAIR_PAUSE)).isFalse();
        }
    }

    @Test
    void eachPassAsksForANewTermOnce() {
        found = FileVerdict.NEEDS_NEW_TERM;
        for (int i = 0; i < 2; i++) {
            nowNanos += ReplicaVerifier.REPAIR_PAUSE.toNanos();
            assertThat(verifier.verify(TABLET, CHANGE)).isEqualTo(FileVerdict.NEEDS_NEW_TERM);
            assertThat(verifier.verify(TABLET, CHANGE)).isEqualTo(FileVerdict.PENDING);
        }
    }
}
