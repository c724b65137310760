package io.sluice.client.cli.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SizesTest {
    @ParameterizedTest
    @CsvSource({
        "4096, 4096",
        "12B, 12",
        "1k, 1024",
        "500M, 524288000",
        "200G, 214748364800",
        "200GB, 214748364800",
        "200 GiB, 214748364800",
        "1.5T, 1649267441664",
        "0.0001K, 1",
        "010K, 10240"
    })
    void readsSizesAsPeopleWriteThem(String text, long bytes) {
        assertThat(Sizes.parse(text)).isEqualTo(bytes);
        assertThat(Sizes.parse(Sizes.exact(bytes))).isEqualTo(bytes);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "G", "-1G", "1,5G", "1,000", "1.000", "1e9", "0x10", "20Gbit", "1G 500M", "5iB", "8192P"})
    void refusesWhatItCouldMisread(String text) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Sizes.parse(text))
                .withMessageContaining("'" + text + "'");
    }

    @ParameterizedTest
    @CsvSource({
        "0, 0 B",
        "1023, 1023 B",
        "1024, 1 KiB",
        "-1536, -1.5 KiB",
        "214748364800, 200 GiB",
        "12939264, 12.3 MiB"
    })
    void roundsForPeople(long bytes, String text) {
        assertThat(Sizes.rounded(bytes)).isEqualTo(text);
    }

    @Test
    void onlyTheLimitsOfAQueueAreRewritten() {
        assertThat(QueueLimits.plain(
                        Map.of("MaximumBytes", "10G", "MaximumMessages", "none", "KmsMasterKeyId", "none")))
                .isEqualTo(Map.of("MaximumBytes", "10737418240", "MaximumMessages", "0", "KmsMasterKeyId", "none"));
    }
}
