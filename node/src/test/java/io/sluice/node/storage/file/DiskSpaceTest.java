package io.sluice.node.storage.file;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DiskSpaceTest {
    private static final long GIB = 1L << 30;

    @Test
    void aDiskIsLowWhenItsAlertFiresAndBeforeSendsAreRefused() {
        assertLowBelow(GIB, 10 * GIB, GIB / 4);
        assertLowBelow(50 * GIB, 1_000 * GIB, GIB / 4);
        assertLowBelow(20 * GIB, 100 * GIB, 10 * GIB);
    }

    @Test
    void aStepDoesNotRefuseSendsThatHaveJustResumed() {
        DiskSpace resumed = DiskSpace.of(GIB / 4 * 5, 10 * GIB, GIB);

        assertThat(resumed.freeBytes() - resumed.blobBytesMax() - resumed.tableBytesMax())
                .isGreaterThan(GIB);
    }

    private static void assertLowBelow(long freeBytes, long totalBytes, long freeBytesMin) {
        assertThat(DiskSpace.of(freeBytes, totalBytes, freeBytesMin).low()).isFalse();
        assertThat(DiskSpace.of(freeBytes - 1, totalBytes, freeBytesMin).low()).isTrue();
    }
}
